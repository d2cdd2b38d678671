package io.pacekeeper.lab.audit;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.application.Release;
import io.pacekeeper.lab.audit.Cause.Effect;
import io.pacekeeper.lab.evidence.EvidenceCheck.Gap;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds halts, fencings and stops that no fault explains.
 *
 * <p>The effects are the stop of one of the four ordered services, the end of a JVM, a fencing, and
 * a call of the device. A step in which the machine stood still for an eighth of the lease is
 * excused, and the report names such steps.
 */
record CauseCheck(History history, Audit audit) {
  void run() {
    for (History.Exit exit : history.exits()) {
      if (!history.explains(Effect.DEATH, exit.node(), exit.nanos()) && !wasSwitchedOff(exit)) {
        audit.violated("a JVM ended without a cause: " + exit);
      }
    }
    Set<String> incarnations = new HashSet<>();
    for (Fact fenced : history.facts(Kind.FENCED)) {
      if (incarnations.add(fenced.text())
          && !history.explains(Effect.FENCING, fenced.subject(), fenced.nanos())) {
        audit.violated("a node was fenced without a cause: " + fenced);
      }
    }
    List<Fact> calls = history.facts(Kind.DEVICE_CALLED);
    for (Fact call : calls) {
      if (!history.explains(Effect.DEVICE, call.subject(), call.nanos())) {
        audit.violated("the device was called without a cause: " + call);
      }
    }
    // Shards are left out, because they also move for balance.
    for (Gap gap : history.services().gaps()) {
      if (Release.ORDERED.contains(gap.resource())
          && !history.explains(Effect.STOP, gap.from(), gap.since())) {
        audit.violated("a service stopped without a cause: " + gap);
      }
    }
    audit.counted(
        "JVMs that were killed or halted: %s; fencings: %s; calls of the device: %s, of which killed a JVM: %s"
            .formatted(
                history.exits().size(),
                incarnations.size(),
                calls.size(),
                history.facts(Kind.SWITCHED_OFF).size()));
  }

  /** The call is judged instead. */
  private boolean wasSwitchedOff(History.Exit exit) {
    return history.facts(Kind.SWITCHED_OFF, exit.node()).stream()
        .anyMatch(off -> Math.abs(exit.nanos() - off.nanos()) < Duration.ofSeconds(3).toNanos());
  }
}
