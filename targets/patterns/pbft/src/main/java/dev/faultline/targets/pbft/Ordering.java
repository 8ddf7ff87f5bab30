package dev.faultline.targets.pbft;

import java.util.List;

/** The three phases that bind a request to a sequence number: pre-prepare, prepare and commit. */
final class Ordering {
  private final Context context;
  private final Log log;
  private final Runnable afterOwnCommit;

  /**
   * @param afterOwnCommit called when a commit of this replica was counted, since a sync causes
   *     that and no message
   */
  Ordering(Context context, Runnable afterOwnCommit) {
    this.context = context;
    this.log = context.log();
    this.afterOwnCommit = afterOwnCommit;
  }

  /** The primary gives a request the next sequence number; false if none is free. */
  boolean propose(Statement request) {
    long sequence = log.stable().sequence() + 1;
    while (log.slot(sequence).isProposedIn(log.view())) {
      sequence++;
    }
    // Half of the window, so that backups that are a checkpoint behind still accept it.
    if (sequence > log.stable().sequence() + Settings.WINDOW / 2) {
      return false;
    }
    Statement proposal = context.signer().prePrepare(log.view(), sequence, List.of(request));
    log.append(proposal);
    context.multicast(proposal);
    return true;
  }

  /** Whether it can change its slot. In each view only the first pre-prepare can. */
  boolean needs(Statement statement) {
    if (!log.isInWindow(statement.sequence())) {
      return false;
    }
    Slot slot = log.slot(statement.sequence());
    long view = statement.view();
    return switch (statement.kind()) {
      case PRE_PREPARE -> log.isActiveIn(view) && !slot.isProposedIn(view);
      case PREPARE -> view >= log.view() && !slot.isPreparedIn(view);
      default -> slot.committed == null;
    };
  }

  void onPrePrepare(Statement proposal) {
    log.append(proposal);
    prepare(proposal);
  }

  /** Votes for what the log has accepted and prepared, after a restart or in a new view. */
  void resume() {
    for (Slot slot : log.slotsAfter(0)) {
      Statement proposal = slot.proposal;
      if (proposal != null && log.isActiveIn(proposal.view())) {
        if (slot.isPreparedIn(proposal.view())) {
          commit(proposal);
        }
        prepare(proposal);
      }
    }
  }

  private void prepare(Statement proposal) {
    if (!context.isPrimaryOf(proposal.view())) {
      Statement vote = context.signer().vote(Kind.PREPARE, proposal);
      context.multicast(vote);
      onVote(vote);
    }
  }

  /** Even here the commit counts only when its certificate would survive a kill. */
  private void commit(Statement proposal) {
    Statement vote = context.signer().vote(Kind.COMMIT, proposal);
    context.multicast(vote);
    log.whenDurable(() -> {
      onVote(vote);
      afterOwnCommit.run();
    });
  }

  void onVote(Statement vote) {
    if (!log.isInWindow(vote.sequence())) {
      return;
    }
    Slot slot = log.slot(vote.sequence());
    slot.add(vote);
    Statement proposal = slot.proposal;
    if (proposal == null) {
      return;
    }
    if (log.isActiveIn(proposal.view()) && !slot.isPreparedIn(proposal.view())) {
      List<Statement> prepares = slot.votesFor(proposal, Kind.PREPARE);
      if (prepares.size() >= Settings.QUORUM - 1) {
        log.append(Statement.certificate(Kind.PREPARED, proposal, prepares));
        commit(proposal);
      }
    }
    List<Statement> commits = slot.votesFor(proposal, Kind.COMMIT);
    if (slot.committed == null && commits.size() >= Settings.QUORUM) {
      onCommitted(Statement.certificate(Kind.COMMITTED, proposal, commits));
    }
  }

  void onCommitted(Statement certificate) {
    log.slot(certificate.sequence()).committed = certificate;
  }

  /** Sends what a replica lacks that has executed up to this number. */
  void resend(String to, long itsExecuted) {
    for (Slot slot : log.slotsAfter(itsExecuted)) {
      Statement proposal = slot.proposal;
      if (slot.committed != null) {
        context.send(to, slot.committed);
      } else if (proposal != null && log.isActiveIn(proposal.view())) {
        if (context.isPrimaryOf(proposal.view())) {
          context.send(to, proposal);
        }
        slot.votesBy(context.env().self()).forEach(vote -> context.send(to, vote));
      }
    }
  }
}
