package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application's device is called for node1, which is the DC, as it is for node3. */
@Tag("slow")
class FencedDcTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  private final List<String> events = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node3"})
  void theDeviceShortensTheFailoverFromALostHost(String home) {
    start(home);
    cluster.crash(home);
    cluster.advance(ofSeconds(14));
    assertThat(events).containsExactly("fence " + home, "start");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node3"})
  void theDeviceShortensTheFailoverFromAFrozenHost(String home) {
    start(home);
    cluster.pause(home);
    cluster.advance(ofSeconds(14));
    assertThat(events).containsExactly("fence " + home, "start");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node3"})
  void aNodeThatIsLostRightAfterTheStartGetsNoTimeToReturn(String home) {
    join(home);
    cluster.awaitActive("ledger");

    cluster.crash(home);
    cluster.advance(ofSeconds(14));

    assertThat(events).containsExactly("start", "fence " + home, "start");
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 20})
  void afterAPowerCutTheFirstNodeThatIsBackSwitchesNobodyOff(int lead) {
    start("node1");
    cluster.nodes().forEach(cluster::crash);

    bringBack(node -> cluster.node(node).start(), lead);

    assertThat(events).containsOnly("start");
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 20})
  void afterAnOutageTheFirstNodeThatIsBackSwitchesNobodyOff(int lead) {
    start("node1");
    cluster.nodes().forEach(cluster::cutOff);

    bringBack(cluster::reconnect, lead);

    assertThat(events).containsOnly("start");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node3"})
  void aStoreThatKeepsStallingDoesNotSpareALostHostForEver(String home) {
    start(home);
    cluster.admin().setProperty("fencing", "companion").apply();
    List<String> others = cluster.nodes().stream().filter(node -> !node.equals(home)).toList();

    cluster.crash(home);
    for (int i = 0; i < 4; i++) {
      others.forEach(cluster::cutOffFromStore);
      cluster.advance(ofSeconds(5));
      others.forEach(cluster::reconnect);
      cluster.advance(ofSeconds(25));
    }

    assertThat(events).containsExactly("fence " + home, "start");
  }

  private void bringBack(Consumer<String> back, int lead) {
    cluster.advance(Duration.ofMinutes(2));
    back.accept("node2");
    cluster.advance(ofSeconds(lead));
    List.of("node1", "node3").forEach(back);
    cluster.advance(ofSeconds(90));
  }

  private void start(String home) {
    join(home);
    cluster.advance(ofSeconds(5));
    events.clear();
  }

  private void join(String home) {
    Resource ledger =
        Resource.whileOpen(
                "ledger",
                activation -> {
                  events.add("start");
                  return () -> {};
                })
            .prefers(home, 1000)
            .build();
    cluster.start(node ->
        node.resource(ledger)
            .fencingDevice(
                FencingDeviceDefinition.builder("power").build(),
                target -> {
                  events.add("fence " + target.node());
                  return FencingResult.succeeded();
                }));
  }
}
