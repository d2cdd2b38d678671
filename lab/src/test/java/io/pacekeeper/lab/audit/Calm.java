package io.pacekeeper.lab.audit;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.application.LabJob;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The time after the last fault, in which everything has to work again.
 *
 * <p>The lab first cleans up each failed resource and each job with a warning. Within three
 * minutes, each shard must then save a checkpoint, and {@code status()} and {@code recentStatus()}
 * must answer {@code HEALTHY} on every node. Each job must account for its due times up to one
 * period and 30 s ago.
 *
 * @param facts those of that time, oldest first
 */
public record Calm(List<Fact> facts, List<String> nodes, List<String> shards, Instant now) {
  /** By so much more than its period may a job's account lag behind the clock. */
  private static final Duration LAG = Duration.ofSeconds(30);

  /** Returns what does not work yet. */
  public List<String> defects() {
    List<String> defects = new ArrayList<>();
    for (String shard : shards) {
      if (last(Kind.SAVED, shard, any -> true).isEmpty()) {
        defects.add(shard + " has saved no checkpoint");
      }
    }
    for (LabJob job : LabJob.values()) {
      long recently = now.minus(job.period()).minus(LAG).toEpochMilli();
      if (last(Kind.ACCOUNT, job.id(), it -> it.value() >= recently).isEmpty()) {
        defects.add("the account of " + job.id() + " is behind the clock");
      }
    }
    for (String node : nodes) {
      for (String method : List.of("status", "recentStatus")) {
        String answer =
            last(Kind.STATUS, method, it -> it.node().equals(node))
                .map(Fact::text)
                .orElse("nothing");
        if (!answer.startsWith("HEALTHY")) {
          defects.add("%s() on %s answers %s".formatted(method, node, answer));
        }
      }
    }
    return defects;
  }

  private Optional<Fact> last(Kind kind, String subject, Predicate<Fact> wanted) {
    return facts.stream()
        .filter(fact -> fact.kind() == kind && fact.subject().equals(subject))
        .filter(wanted)
        .reduce((earlier, later) -> later);
  }
}
