package io.pacekeeper.core.controller.state;

import static io.pacekeeper.core.controller.state.NodeLifecycle.Phase.FINISHED;
import static io.pacekeeper.core.controller.state.NodeLifecycle.Phase.JOINED;
import static io.pacekeeper.core.controller.state.NodeLifecycle.Phase.JOINING;
import static io.pacekeeper.core.controller.state.NodeLifecycle.Phase.LEAVING;
import static io.pacekeeper.core.controller.state.NodeLifecycle.Phase.LOST;
import static io.pacekeeper.core.controller.state.NodeLifecycle.Phase.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.state.NodeLifecycle.Phase;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeLifecycleTest {
  private final List<String> reported = new ArrayList<>();
  private final DocumentCache cache = new DocumentCache();
  private final ControllerOptions options =
      new ControllerOptions(
          "n1",
          "host",
          1,
          "test",
          () -> "life",
          List.of(),
          FencingDefinition.NONE,
          NodeOptions.DEFAULTS);
  private final NodeLifecycle lifecycle =
      new NodeLifecycle(
          new NodeIdentity(options),
          new ClusterDocuments(cache),
          new ReadState("n1", cache),
          reported::add);

  private void enter(Phase... phases) {
    List.of(phases).forEach(lifecycle::enter);
  }

  @Test
  void aNodeMayWaitJoinLoseItsLeaseJoinAgainAndLeave() {
    enter(WAITING, JOINING, JOINED, LOST, JOINING, JOINED, LEAVING, FINISHED);

    assertThat(reported).isEmpty();
  }

  @Test
  void anIllegalTransitionIsReportedAndStillHappens() {
    enter(JOINED, LOST, JOINED);

    assertThat(reported).containsExactly("illegal transition of node n1 from LOST to JOINED");
    assertThat(lifecycle.phase()).isEqualTo(JOINED);
  }
}
