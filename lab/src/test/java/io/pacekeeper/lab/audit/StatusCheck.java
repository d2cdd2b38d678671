package io.pacekeeper.lab.audit;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.application.LabJob;
import io.pacekeeper.lab.application.Release;
import io.pacekeeper.lab.audit.Cause.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds a status that stays healthy, or misses nothing, while something is down.
 *
 * <p>The status has 3 s to notice that a service is down. It has 1.1 leases more after a fault that
 * silences a node or the store, and 10 s more beyond three nodes. It must also not stay healthy
 * while {@code poll} is late.
 *
 * <p>The check omits {@code fax}, {@code mail}, the two shards that only one release has, the
 * replicas of {@code cache}, and the jobs {@code report} and {@code billing}. It judges a gap only
 * once the service is back. It does not check which service the status names, and accepts an
 * exception as an answer.
 */
record StatusCheck(History history, Audit audit) {
  /** The time that news needs to reach a node. */
  private static final Duration DELAY = Duration.ofSeconds(3);

  /** Beyond three nodes, some read their recent status only so often. */
  private static final Duration CACHED = Duration.ofSeconds(10);

  private record Down(String what, long from, long to) {}

  void run() {
    List<Fact> answers = history.facts(Kind.STATUS);
    Collection<List<Fact>> observers =
        answers.stream()
            .collect(Collectors.groupingBy(it -> List.of(it.node(), it.subject())))
            .values();
    boolean large = answers.stream().map(Fact::node).distinct().count() > 3;
    Duration delay = large ? DELAY.plus(CACHED) : DELAY;
    long longest = 0;
    for (List<Fact> own : observers) {
      for (Down down : services()) {
        // Otherwise one lasting warning would leave nothing to check.
        longest =
            Math.max(longest, check(down, own, delay, it -> isHealthy(it) || it.value() == 0));
      }
      for (Down down : frequentJob()) {
        longest = Math.max(longest, check(down, own, delay, StatusCheck::isHealthy));
      }
    }
    audit.counted(
        "Answers about the status: %s; healthy: %s; too good for at most %s ms"
            .formatted(
                answers.size(),
                answers.stream().filter(StatusCheck::isHealthy).count(),
                longest / 1_000_000));
  }

  private static boolean isHealthy(Fact answer) {
    return answer.text().startsWith("HEALTHY");
  }

  /** Returns for how long the answers were too good without a break. */
  private long check(Down down, List<Fact> answers, Duration delay, Predicate<Fact> tooGood) {
    boolean silent = history.explains(Effect.SILENCE, "", down.from());
    long allowed = delay.toNanos() + (silent ? history.lease().toNanos() * 11 / 10 : 0);
    long longest = 0;
    Fact first = null;
    for (Fact answer : answers) {
      if (answer.nanos() < down.from() || answer.nanos() > down.to() || !tooGood.test(answer)) {
        first = null;
        continue;
      }
      first = first == null || history.deathAfter(first) < answer.nanos() ? answer : first;
      longest = Math.max(longest, answer.nanos() - first.nanos());
    }
    if (longest > allowed) {
      audit.violated(
          "%s() has hidden that %s was down from %s"
              .formatted(answers.get(0).subject(), down.what(), down.from()));
    }
    return longest;
  }

  private List<Down> services() {
    return history.services().gaps().stream()
        .filter(gap -> !Release.comesAndGoes(gap.resource()))
        .map(gap -> new Down(gap.resource(), gap.since(), gap.since() + gap.nanos()))
        .toList();
  }

  /** It is down while a run is late. */
  private List<Down> frequentJob() {
    List<Fact> runs = history.facts(Kind.BEGAN, LabJob.POLL.id());
    List<Down> downs = new ArrayList<>();
    for (int i = 1; i < runs.size(); i++) {
      long due = runs.get(i - 1).nanos() + LabJob.POLL.period().toNanos();
      long began = runs.get(i).nanos();
      if (began - due > DELAY.toNanos() && !history.explains(Effect.WRONG_CLOCK, "", due, began)) {
        downs.add(new Down(LabJob.POLL.id(), due, began));
      }
    }
    return downs;
  }
}
