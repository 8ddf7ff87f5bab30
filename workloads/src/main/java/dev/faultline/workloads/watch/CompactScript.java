package dev.faultline.workloads.watch;

import dev.faultline.harness.gen.Generator;
import dev.faultline.history.Outcome;

/**
 * A writer compacts again and again, each time up to the revision that was the last one the time
 * before: a watch that keeps up loses nothing, and one that was held up does.
 *
 * @param gap time between two compactions, nanoseconds
 * @param due when the next one is, nanoseconds since the run's start
 * @param last the highest revision that a put or delete returned
 * @param before what that was at the last compaction
 */
record CompactScript(String duty, long gap, long due, long last, long before) implements Generator {
  CompactScript(String duty, long gap) {
    this(duty, gap, gap, 0, 0);
  }

  @Override
  public Step next(Context context) {
    if (context.now() < due) {
      return new Step.Wait(due, this);
    }
    if (before == 0) {
      // Nothing was put when it was last time.
      return new Step.Wait(context.now() + gap, after(context));
    }
    for (Free client : context.free()) {
      if (client.duty().equals(duty)) {
        return new Step.Do(new Ask(client.client(), "compact", null, before), after(context));
      }
    }
    return new Step.Wait(Long.MAX_VALUE, this);
  }

  private CompactScript after(Context context) {
    return new CompactScript(duty, gap, context.now() + gap, last, last);
  }

  @Override
  public Generator update(Context context, Completed done) {
    boolean wrote =
        (done.f().equals("put") || done.f().equals("delete")) && done.outcome() == Outcome.OK;
    return wrote && done.output() instanceof Number revision && revision.longValue() > last
        ? new CompactScript(duty, gap, due, revision.longValue(), before)
        : this;
  }
}
