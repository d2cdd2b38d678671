package io.pacekeeper.lab.audit;

import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.application.Release;
import io.pacekeeper.lab.audit.Cause.Effect;
import io.pacekeeper.lab.evidence.EvidenceCheck.Activation;

/**
 * Finds services that did not start in their order.
 *
 * <p>A service may start before the one that it needs only under two faults: a JVM dies after a
 * fault of the store has begun, and the service then restarts.
 */
record OrderCheck(History history, Audit audit) {
  void run() {
    int starts = 0;
    for (int i = 1; i < Release.ORDERED.size(); i++) {
      for (Activation dependent : history.activations(Release.ORDERED.get(i))) {
        check(Release.ORDERED.get(i - 1), dependent);
        starts++;
      }
    }
    audit.counted("Starts that had to wait for another service: " + starts);
  }

  /** The exit may follow the start, because a frozen JVM ends only when it is thawed. */
  private boolean mayStartEarly(Activation dependent) {
    return history.causes().stream()
        .filter(cause -> cause.effect() == Effect.EARLY_START && cause.covers(dependent.from()))
        .anyMatch(outage -> history.exits().stream().anyMatch(exit -> outage.covers(exit.nanos())));
  }

  private void check(String first, Activation dependent) {
    long readyUntil =
        history.facts(Kind.READY, first).stream()
            .filter(ready -> ready.nanos() < dependent.from())
            .flatMap(ready ->
                history.activations(first).stream().filter(it -> it.token() == ready.token()))
            .mapToLong(Activation::to)
            .max()
            .orElse(Long.MIN_VALUE);
    if (readyUntil < dependent.from() && !mayStartEarly(dependent)) {
      audit.violated("started before %s was ready: %s".formatted(first, dependent));
    } else if (history.rests().stream()
        .anyMatch(rest -> Math.max(readyUntil, dependent.from()) < rest && rest < dependent.to())) {
      audit.violated("did not restart after %s: %s".formatted(first, dependent));
    }
  }
}
