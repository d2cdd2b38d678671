package io.pacekeeper.core.whatif;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.Scenario;
import io.pacekeeper.core.scheduler.Scheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A look ahead goes on until the cluster rests, and decides no state twice. */
class PlayedDecisionTest {
  private final List<Cib> decided = new ArrayList<>();

  private Cib atRest(String resources) {
    Cib cib = Scenario.parse("node node1\nnode node2\n" + resources).cib(Comparator.naturalOrder());
    Iterable<PlayedDecision> decisions =
        PlayedDecision.sequence(
            cib,
            Scenario.NOW,
            (next, now) -> {
              decided.add(next);
              return Scheduler.schedule(next, now);
            });
    return Iterables.getLast(decisions).played().cib();
  }

  @Test
  void aClusterAtRestIsDecidedOnce() {
    atRest("resource a\nstate a node1 started");

    assertThat(decided).hasSize(1);
  }

  @Test
  void aMoveThatWaitsForAStartIsPlayedAfterIt() {
    Cib rest = atRest("resource a\nlocation a node2 1000\nstate a node1 starting");

    assertThat(Objects.requireNonNull(rest.nodes().get("node2")).resource("a").phase())
        .isEqualTo(Phase.STARTED);
    assertThat(decided).doesNotHaveDuplicates();
  }
}
