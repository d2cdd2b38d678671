package io.pacekeeper.lab.audit;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.application.LabJob;
import io.pacekeeper.lab.audit.Cause.Effect;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds runs of a job that overlap, begin twice, or throw without a cause.
 *
 * <p>A run of {@code report} or {@code billing} may be repeated if it did not return, or if a fault
 * may have lost its result. A lost run of {@code poll} may begin again on a wrong clock.
 */
record RunCheck(History history, Audit audit, LabJob job) {
  private record Run(Fact began, long to, boolean returned, boolean threw) {}

  void run() {
    List<Run> runs = runs();
    Map<Long, Run> byDueTime = new HashMap<>();
    Run longest = null;
    for (Run run : runs) {
      if (longest != null && longest.to() >= run.began().nanos()) {
        audit.violated("two runs overlapped: %s, and %s".formatted(longest.began(), run.began()));
      }
      longest = longest == null || run.to() > longest.to() ? run : longest;
      if (run.threw() && !mayThrow(run)) {
        audit.violated("a run threw without a cause: " + run.began());
      }
      Run before = byDueTime.put(run.began().value(), run);
      if (before != null && !mayRepeat(before, run.began())) {
        audit.violated("a run began twice: %s, and %s".formatted(before.began(), run.began()));
      }
    }
    List<Fact> endings = history.facts(Kind.LEASE_ENDING);
    audit.counted(
        "Runs of %s: %s; cut short: %s; went on when their node's lease was ending: %s"
            .formatted(
                job.id(),
                runs.size(),
                runs.stream().filter(run -> !run.returned() && run.to() != Long.MAX_VALUE).count(),
                runs.stream()
                    .filter(run -> endings.stream().anyMatch(ending -> outlives(run, ending)))
                    .count()));
  }

  private boolean outlives(Run run, Fact ending) {
    return ending.node().equals(run.began().node())
        && run.began().nanos() < ending.nanos()
        && ending.nanos() + history.lease().toNanos() / 3 < run.to();
  }

  private boolean mayRepeat(Run run, Fact again) {
    Fact before = run.began();
    boolean forgotten = history.explains(Effect.LOST_COMMITS, "", before.nanos());
    if (job == LabJob.POLL) {
      // It withholds what may have run, and tells that by the wall clock.
      return forgotten && history.explains(Effect.WRONG_CLOCK, "", before.nanos());
    }
    // A node that dies or loses its lease may not get to store the success.
    boolean unfinished =
        !run.returned() || history.explains(Effect.FENCING, before.node(), run.to(), again.nanos());
    return forgotten
        || (unfinished && Integer.parseInt(again.text()) > Integer.parseInt(before.text()));
  }

  private boolean mayThrow(Run run) {
    // The billing's own connection breaks in the shortest outage, and may time out long after it.
    return history.explains(Effect.STOP, run.began().node(), run.to())
        || (job == LabJob.BILLING
            && history.explains(Effect.SILENCE, "", run.began().nanos(), run.to()));
  }

  private List<Run> runs() {
    List<Fact> ends = new ArrayList<>(history.facts(Kind.RETURNED, job.id()));
    ends.addAll(history.facts(Kind.THREW, job.id()));
    List<Run> runs = new ArrayList<>();
    for (Fact began : history.facts(Kind.BEGAN, job.id())) {
      long death = history.deathAfter(began);
      runs.add(
          ends.stream()
              .filter(end -> end.token() == began.token() && end.value() == began.value())
              .filter(end -> end.text().equals(began.text()))
              .filter(end -> began.nanos() <= end.nanos() && end.nanos() <= death)
              .findFirst()
              .map(end ->
                  new Run(
                      began, end.nanos(), end.kind() == Kind.RETURNED, end.kind() == Kind.THREW))
              .orElseGet(() -> new Run(began, death, false, false)));
    }
    return runs;
  }
}
