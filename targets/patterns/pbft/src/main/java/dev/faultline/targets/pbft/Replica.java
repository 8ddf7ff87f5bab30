package dev.faultline.targets.pbft;

import dev.faultline.node.Env;
import dev.faultline.node.Message;
import dev.faultline.node.Node;
import java.util.List;

/**
 * One of 3f + 1 replicas of PBFT, in the form with signatures.
 *
 * <ol>
 *   <li>A {@link Gateway} sends a signed request to all replicas, where it waits ({@link
 *       Requests}).
 *   <li>The primary proposes a sequence number. With 2f matching prepares the request is prepared,
 *       with 2f + 1 commits it is committed ({@link Ordering}).
 *   <li>Each replica executes it and replies ({@link Execution}). From time to time they agree on
 *       their state and drop what led to it ({@link Checkpoints}).
 *   <li>If a request waits too long, the next replica becomes primary ({@link ViewChanges}).
 * </ol>
 *
 * <p>Messages get lost, so a replica that has executed nothing for a beat says how far it is, and
 * the others send what it lacks. It believes only what the {@link Validator} accepts, and keeps its
 * promises in a {@link Log}.
 *
 * @see "Castro, Liskov: Practical Byzantine Fault Tolerance, OSDI 1999, section 4"
 */
public final class Replica implements Node {
  private Context context;
  private Log log;
  private Adversary adversary;
  private Validator validator;
  private Checkpoints checkpoints;
  private Execution execution;
  private Requests requests;
  private Ordering ordering;
  private ViewChanges views;
  private long beats;
  private long executedAtLastBeat;

  @Override
  public void start(Env env) {
    Settings settings = Settings.of(env.config());
    Signer signer = new Signer(env.self(), env.config());
    log = new Log(env, settings);
    adversary = new Adversary(env, settings, signer);
    context = new Context(env, settings, signer, log, adversary::send);
    validator = new Validator(settings, signer);
    checkpoints = new Checkpoints(context);
    execution = new Execution(context, checkpoints);
    requests = new Requests(context, execution);
    ordering = new Ordering(context, this::advance);
    views = new ViewChanges(context, ordering, requests);
    if (env.incarnation() == 1 && context.isPrimaryOf(0)) {
      env.event("primary", "view", 0L, "reproposed", 0L);
    }
    executedAtLastBeat = execution.executed();
    ordering.resume();
    beat();
  }

  @Override
  public void onMessage(String from, Message message) {
    if (adversary.isInstruction(from, message)) {
      return;
    }
    Statement statement = Statement.in(message);
    if (statement == null) {
      return;
    }
    adversary.onReceived(from, statement);
    if (needs(statement) && validator.isValid(statement)) {
      handle(statement);
      advance();
    }
  }

  /** Asked first, because signatures cost more. */
  private boolean needs(Statement statement) {
    return switch (statement.kind()) {
      case REQUEST -> true;
      case PRE_PREPARE, PREPARE, COMMIT, COMMITTED -> ordering.needs(statement);
      case CHECKPOINT -> log.isInWindow(statement.sequence());
      case STABLE -> statement.sequence() > log.stable().sequence();
      case VIEW_CHANGE, NEW_VIEW -> views.needs(statement);
      case STATUS -> !statement.signer().equals(context.env().self());
      case REPLY, PREPARED -> false;
    };
  }

  private void handle(Statement statement) {
    switch (statement.kind()) {
      case REQUEST -> requests.add(statement);
      case PRE_PREPARE -> ordering.onPrePrepare(statement);
      case PREPARE, COMMIT -> ordering.onVote(statement);
      case COMMITTED -> ordering.onCommitted(statement);
      case CHECKPOINT -> checkpoints.onVote(statement);
      case STABLE -> log.append(statement);
      case VIEW_CHANGE -> views.onViewChange(statement);
      case NEW_VIEW -> views.onNewView(statement);
      case STATUS -> {
        checkpoints.resend(statement.signer(), (Long) statement.content());
        views.resend(statement.signer(), statement.view());
        ordering.resend(statement.signer(), statement.sequence());
      }
      case REPLY, PREPARED -> {}
    }
  }

  private void advance() {
    long before = execution.executed();
    execution.advance();
    if (execution.executed() > before && requests.removeExecuted()) {
      views.onProgress();
    }
    if (log.viewChange() == null && context.isPrimaryOf(log.view())) {
      requests.propose(ordering);
    }
  }

  private void beat() {
    views.beat();
    advance();
    // Without requests it asks less often.
    boolean due = beats++ % Settings.PATIENCE == 0 || !requests.isEmpty();
    if (due && execution.executed() == executedAtLastBeat) {
      long stable = log.stable().sequence();
      context.multicast(
          context
              .signer()
              .sign(Kind.STATUS, log.enteredView(), execution.executed(), stable, List.of()));
    }
    executedAtLastBeat = execution.executed();
    context.env().timers().after(context.settings().beat(), this::beat);
  }
}
