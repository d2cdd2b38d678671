package io.pacekeeper.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.testkit.junit.VirtualCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code pk history} tells of one resource. */
@Tag("slow")
class HistoryCommandTest {
  private final VirtualCluster virtual = new VirtualCluster();
  @AutoClose private final TestCluster cluster = virtual.cluster();

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {}).prefers("node1", 100);
  }

  private void start(List<Resource.Builder> services) {
    cluster.start(node -> services.forEach(one -> node.resource(one.build())));
    cluster.advance(Duration.ofSeconds(3));
  }

  private void startMany(int count) {
    start(IntStream.range(0, count).mapToObj(i -> service("service" + (100 + i))).toList());
  }

  private String pk(String line) {
    PkCall call = virtual.pk(line.split(" "));
    assertThat(call.err()).isEmpty();
    cluster.advance(Duration.ofSeconds(3));
    return call.out();
  }

  @ParameterizedTest(name = "of {0}")
  @ValueSource(ints = {20, 100})
  void aResourceIsFoundInEventsThatOnlyCountIt(int count) {
    startMany(count);
    pk("node standby node1");
    pk("property set stop-all-resources=true");

    assertThat(pk("history --resource service" + (99 + count)))
        .containsPattern("stop .* more on node1")
        .contains("more resources move")
        .containsPattern("stop .* more on node2");
    assertThat(virtual.pk("history", "--resource", "servise100").err()).contains("servise100");
  }

  @Test
  void theMovesOfOtherResourcesInTheSameTransitionAreLeftOut() {
    startMany(30);
    pk("node standby node1");

    assertThat(pk("history --resource service127"))
        .contains("more resources move")
        .doesNotContainPattern("service10. moves");
  }

  @Test
  void anEventThatCountsOnlyOtherResourcesIsLeftOut() {
    startMany(8);
    pk("resource disable service107");
    pk("node standby node1");

    assertThat(pk("history --resource service106")).contains("put node1 in standby");
    assertThat(pk("history --resource service107")).doesNotContain("put node1 in standby");
  }

  @Test
  void anInstanceIsFoundInTheTextOfATransition() {
    start(List.of(service("tenant").shards(4)));
    pk("resource disable tenant");

    assertThat(pk("history --resource tenant:1")).containsPattern("stop [^;]*tenant:1");
  }

  @ParameterizedTest
  @CsvSource({
    "resource disable ledger, resource enable ledger, \\S+ enabled ledger",
    "property set stop-all-resources=true, property set stop-all-resources=false, it starts again after a stop \\(stop-all-resources is on"
  })
  void theReasonOfAStopThatWasTakenBackIsNotThatOfTheMove(String stop, String resume, String why) {
    start(List.of(service("ledger")));
    pk(stop);
    pk("node standby node1");
    pk(resume);

    assertThat(pk("history --resource ledger"))
        .containsPattern("ledger moves from node1 to node2 in transition [\\d.]+: " + why);
  }
}
