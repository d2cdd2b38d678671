package io.pacekeeper.simulator.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Wide histories under the three rules. A replay prints its history.
 *
 * <p>The cluster recovers lost services first, then retries failed ones, and balances shards last.
 * A service stops only for a cause that concerns it or its dependencies, or to make room for one
 * that has no other node. It waits for an unrelated stop only if it needs the capacity, and its
 * monitor begins at most a second late. The cluster never chooses a move that leaves fewer services
 * running.
 *
 * <p>The rules limit what one resource may cost the others, and are checked at each order,
 * operation and second. The clusters mix services, clones and up to 320 shards with chains of
 * ordering constraints, one-way constraints, a group, a colocation, priorities, preferences, tight
 * capacity and stops of minutes. A job has runs of seven minutes. Nodes join, crash, break and go
 * into standby, and rollouts change timeouts, all without waiting for rest.
 *
 * <p>The test knows only what the services did and what was done to the cluster. It allows 15 s
 * beyond the documented times. {@code Exemption} names the exceptions that it accepts, and the
 * output says how many histories needed each. The product has these exceptions:
 *
 * <ul>
 *   <li>If two JVMs have died during a service's start, it starts after its node's other services,
 *       and their retries wait for it. {@code pk resource cleanup} ends this.
 *   <li>A service that starts after a clone restarts when that clone first tries to start on its
 *       node. If both are clones without {@code interleave}, a start on any node does that.
 *   <li>A shard stays in a node's queue even if the starts ahead of it fail.
 *   <li>If more than {@code operationThreads} monitors are due, each waits up to one timeout for
 *       each batch ahead of it.
 *   <li>A service waits for a job's run if it needs that job's capacity, must avoid the job, or is
 *       ordered between two running jobs.
 *   <li>If a JVM dies just after an outage of the store, services can start too early, and then
 *       restart in order.
 * </ul>
 */
@Tag("slow")
class NeighboursTest {
  private final Seeds seeds = Seeds.startingAt(150, 3, 10);

  @Test
  void aMonitorThatIsDueDuringAnElectionIsNotSkipped() {
    WideHistory history = new WideHistory(1088);
    history.live();
    assertThat(history.verdicts.violations).isEmpty();
  }

  @Test
  void whatHappensToOneResourceCostsTheOthersNothing() {
    List<String> failures = new ArrayList<>();
    Map<Exemption, Integer> exceptions = new TreeMap<>();
    Map<Integer, Integer> sizes = new TreeMap<>();
    int runs = 0;
    for (long seed : seeds.stream().toArray()) {
      WideHistory history = new WideHistory(seed);
      if (seeds.isReplay()) {
        history.cluster.history().listen(System.out::println);
      }
      try {
        history.live();
      } catch (RuntimeException | AssertionError e) {
        history.verdicts.fail(e.getClass(), Throwables.getStackTraceAsString(e));
      }
      sizes.merge(history.workload.mostShards(), 1, Integer::sum);
      runs += history.jobs.calls();
      history.verdicts.used.forEach(one -> exceptions.merge(one, 1, Integer::sum));
      if (!history.verdicts.violations.isEmpty()) {
        failures.add(
            "%s%n%s%nreplay: mvn test -pl lab/simulator -am -Dtest=NeighboursTest -Dpacekeeper.seed=%s"
                .formatted(history.verdicts.violations, String.join("\n", history.story), seed));
      }
    }
    System.out.println("histories by their shards: " + sizes + ", runs of jobs: " + runs);
    System.out.println("histories that needed an exception: " + exceptions);
    assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();
  }
}
