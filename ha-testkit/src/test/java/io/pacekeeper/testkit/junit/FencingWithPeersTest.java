package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer port takes nothing away from fencing. node1 is the DC, and node3 is not. */
@Tag("slow")
class FencingWithPeersTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  private final List<String> events = new CopyOnWriteArrayList<>();

  private void start(String home, LossPolicy policy, FencingResult answer) {
    Resource ledger =
        Resource.whileOpen(
                "ledger",
                activation -> {
                  events.add("start");
                  return () -> {};
                })
            .prefers(home, 1000)
            .ticket("site", policy)
            .build();
    cluster.start(node ->
        node.peerPort(7400)
            .resource(ledger)
            .fencingDevice(
                FencingDeviceDefinition.builder("power").build(),
                target -> {
                  events.add("fence " + target.node());
                  return answer;
                }));
    cluster.admin().grantTicket("site").apply();
    cluster.advance(ofSeconds(15));
    events.clear();
  }

  @Test
  void aRevokedTicketFencesANodeThatRunsOnPromises() {
    start("node3", LossPolicy.FENCE, FencingResult.failed("it only counts"));
    cluster.cutOffFromStore("node3");
    cluster.advance(ofSeconds(7));

    cluster.admin().revokeTicket("site").forced().apply();

    assertThat(events).contains("fence node3");
    assertThat(cluster.activeOn("ledger")).containsExactly("node3");
  }

  @Test
  void aCommandSaysWhereServicesMayGoOnWithoutHearingOfIt() {
    start("node3", LossPolicy.STOP, FencingResult.succeeded());
    cluster.nodes().forEach(cluster::cutOffFromStore);

    assertThat(cluster.admin().revokeTicket("site").apply().messages())
        .anyMatch(line ->
            line.contains("node3 did not confirm")
                && line.contains("may still run on the promises"));
    assertThat(cluster.activeOn("ledger")).containsExactly("node3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node3"})
  void aFrozenHostIsSwitchedOffBeforeItsServiceStartsElsewhere(String home) {
    start(home, LossPolicy.STOP, FencingResult.succeeded());
    cluster.pause(home);
    cluster.advance(ofSeconds(23));
    assertThat(events).containsExactly("fence " + home, "start");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node3"})
  void noDeviceIsCalledForANodeThatRunsOnPromises(String home) {
    start(home, LossPolicy.STOP, FencingResult.succeeded());
    cluster.cutOffFromStore(home);
    cluster.advance(ofSeconds(13));
    assertThat(events).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node3"})
  void aDeviceThatFailsCostsOneMoreLease(String home) {
    start(home, LossPolicy.STOP, FencingResult.failed("it has no power"));
    cluster.crash(home);
    cluster.advance(ofSeconds(45));
    assertThat(events).startsWith("fence " + home).contains("start");
  }
}
