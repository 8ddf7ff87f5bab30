package dev.faultline.targets.pbft;

import dev.faultline.node.Env;
import dev.faultline.node.Message;
import dev.faultline.node.Misbehavior;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * What a replica does while a Byzantine fault lasts. It stands between the unchanged protocol and
 * the network, and signs with the key of this replica only. Without a fault it passes all on.
 */
final class Adversary {
  private static final int REMEMBERED = 256;

  /** No workload writes this value. */
  private static final long INVENTED = -1;

  private final Env env;
  private final Signer signer;
  private final Misbehavior misbehavior;
  private final List<String> others;
  private final RandomGenerator random;
  private final List<Statement> remembered = new ArrayList<>();

  Adversary(Env env, Settings settings, Signer signer) {
    this.env = env;
    this.signer = signer;
    misbehavior = new Misbehavior(env);
    others = settings.replicas().stream().filter(r -> !r.equals(env.self())).toList();
    random = env.random("adversary");
  }

  /** Takes a message of the harness that begins or ends a fault. */
  boolean isInstruction(String from, Message message) {
    return misbehavior.handle(from, message);
  }

  void onReceived(String from, Statement statement) {
    if (misbehavior.is(Misbehavior.Kind.LIE) && statement.kind() == Kind.REQUEST) {
      // It answers before any correct replica can, and once more in the name of another.
      Statement reply =
          signer.reply(statement, "read".equals(statement.member(1)) ? INVENTED : (Object) true);
      act(Misbehavior.Kind.LIE, statement.signer(), reply);
      act(
          Misbehavior.Kind.LIE,
          statement.signer(),
          forged(reply, others.getFirst(), reply.content()));
    }
    // Only what comes from its signer goes back, so that two such replicas come to an end.
    if (misbehavior.is(Misbehavior.Kind.REPLAY) && from.equals(statement.signer())) {
      replay(from, statement);
    }
  }

  /** Sends what the protocol wants to send, or something else. */
  void send(String to, Statement statement) {
    if (misbehavior.is(Misbehavior.Kind.WITHHOLD) && !to.equals(others.getFirst())) {
      misbehavior.count(Misbehavior.Kind.WITHHOLD);
    } else if (misbehavior.is(Misbehavior.Kind.EQUIVOCATE) && isDeceived(to, statement)) {
      equivocate(to, statement);
    } else if (misbehavior.is(Misbehavior.Kind.LIE)) {
      act(Misbehavior.Kind.LIE, to, falsified(statement));
    } else {
      env.network().send(to, statement.toMessage());
    }
    if (misbehavior.is(Misbehavior.Kind.REPLAY)) {
      replay(to, statement);
      if (statement.kind() == Kind.STATUS || statement.kind() == Kind.CHECKPOINT) {
        act(Misbehavior.Kind.REPLAY, to, remembered.get(random.nextInt(remembered.size())));
      }
    }
  }

  /** The last replica always, and the one before it in every other view. */
  private boolean isDeceived(String to, Statement statement) {
    long deceived = 1 + statement.view() % 2;
    return statement.signer().equals(env.self()) && others.indexOf(to) >= others.size() - deceived;
  }

  /**
   * Says about sequence number n - 1 what the others hear about n. So two genuine requests compete
   * for each number, and two faulty replicas support each other without talking.
   */
  private void equivocate(String to, Statement told) {
    Statement other =
        signer.sign(told.kind(), told.view(), told.sequence() - 1, told.content(), told.parts());
    act(Misbehavior.Kind.EQUIVOCATE, to, other);
    if (other.kind() == Kind.PRE_PREPARE) {
      act(Misbehavior.Kind.EQUIVOCATE, to, signer.vote(Kind.COMMIT, other));
    }
  }

  private Statement falsified(Statement truth) {
    return switch (truth.kind()) {
      case REQUEST ->
          forged(
              truth,
              truth.signer(),
              Arrays.asList(truth.session(), "write", truth.member(2), INVENTED));
      case REPLY ->
          signer.reply(truth, truth.member(1) instanceof Boolean set ? !set : (Object) INVENTED);
      case PRE_PREPARE ->
          signer.prePrepare(
              truth.view(), truth.sequence(), truth.parts().stream().map(this::falsified).toList());
      case PREPARE, COMMIT, CHECKPOINT ->
          forged(truth, env.self(), signer.digest("not " + truth.content()));
      case STATUS ->
          signer.sign(
              Kind.STATUS, truth.view() + 1, truth.sequence() + 1, truth.content(), List.of());
      // Both deny that anything was prepared.
      case VIEW_CHANGE -> keeping(truth, Kind.STABLE);
      case NEW_VIEW -> keeping(truth, Kind.VIEW_CHANGE);
      // Genuine votes, offered as proof of the null request or of an empty state.
      case PREPARED, COMMITTED ->
          Statement.certificate(
              truth.kind(),
              signer.prePrepare(truth.view(), truth.sequence(), List.of()),
              truth.parts().subList(1, truth.parts().size()));
      case STABLE -> Statement.stable(truth.sequence(), new Registers().snapshot(), truth.parts());
    };
  }

  private Statement keeping(Statement truth, Kind parts) {
    return signer.sign(
        truth.kind(), truth.view(), truth.sequence(), truth.content(), truth.partsOf(parts));
  }

  private Statement forged(Statement like, String name, Object content) {
    return signer.sign(
        new Statement(like.kind(), name, like.view(), like.sequence(), content, like.parts(), ""));
  }

  /** Sends it twice more, enough for a quorum of one signer, and keeps it for later. */
  private void replay(String to, Statement statement) {
    act(Misbehavior.Kind.REPLAY, to, statement);
    act(Misbehavior.Kind.REPLAY, to, statement);
    if (remembered.size() < REMEMBERED) {
      remembered.add(statement);
    } else {
      remembered.set(random.nextInt(REMEMBERED), statement);
    }
  }

  private void act(Misbehavior.Kind behavior, String to, Statement statement) {
    misbehavior.count(behavior);
    env.network().send(to, statement.toMessage());
  }
}
