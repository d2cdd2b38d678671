package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.controller.engine.TinyStore.Write;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.NodeDocument;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many writes it takes to move a thousand resources: as many as to move one. */
@Tag("slow")
class BudgetTest {
  private final TinyCluster cluster = new TinyCluster();

  private void threeNodes(int resources) {
    ResourceDefinition[] all =
        IntStream.range(0, resources)
            .mapToObj(i -> ResourceDefinition.ofDefaults("r" + i))
            .toArray(ResourceDefinition[]::new);
    for (String name : List.of("n1", "n2", "n3")) {
      Node node = cluster.add(name, all);
      node.connect();
    }
    cluster.pass(Duration.ofSeconds(3));
    assertThat(cluster.term().node()).isEqualTo("n1");
    assertThat(cluster.activeTimes()).hasSize(resources);
    cluster.writes.clear();
    cluster.resetConflicts();
  }

  private static boolean isReport(Write write) {
    return write.keys().size() == 1 && write.touches(Kind.REPORT);
  }

  private List<Write> reportsOf(String node) {
    return cluster.writes.stream()
        .filter(write -> isReport(write) && write.node().equals(node))
        .toList();
  }

  private void killed(String name) {
    cluster.node(name).kill();
    cluster.node(name).expireSession();
    cluster.pass(Duration.ofSeconds(12));
    assertThat(cluster.activeTimes()).hasSize(1000);
  }

  @Test
  void aNodeThatDiesCostsOneWriteOfTheDcAndTwoOfEachSurvivor() {
    threeNodes(1000);
    killed("n3");
    List<Write> writes = cluster.writesBesidesRenewals();
    assertThat(writes).filteredOn(write -> !isReport(write) && !write.plans()).hasSize(1);
    assertThat(reportsOf("n1")).hasSizeLessThanOrEqualTo(2);
    assertThat(reportsOf("n2")).hasSizeLessThanOrEqualTo(2);
    assertThat(cluster.conflicts()).isZero();
  }

  @Test
  void aDcThatDiesCostsOneWriteMoreAtTheMost() {
    threeNodes(1000);
    killed("n1");
    List<Write> writes = cluster.writesBesidesRenewals();
    assertThat(writes).filteredOn(write -> !isReport(write) && !write.plans()).hasSizeBetween(1, 2);
    assertThat(reportsOf("n2")).hasSizeLessThanOrEqualTo(2);
    assertThat(reportsOf("n3")).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void aNodeThatLeavesCostsFourWritesAtTheMost() {
    threeNodes(1000);
    cluster.node("n3").tell(new Input.LeaveRequested("test"));
    cluster.pass(Duration.ofSeconds(3));
    assertThat(cluster.node("n3").finished).isEqualTo("test");
    assertThat(cluster.activeTimes()).hasSize(1000);
    // It releases its lease with the plan, both survivors report, and the DC writes the history.
    assertThat(cluster.writesBesidesRenewals())
        .filteredOn(write -> !write.plans())
        .hasSizeLessThanOrEqualTo(4);
  }

  @Test
  void documentsDoNotGrowInNumberWithResources() {
    threeNodes(1);
    int documents = cluster.store.size();
    BudgetTest other = new BudgetTest();
    other.threeNodes(1000);
    // A node that runs nothing has no plan.
    assertThat(other.cluster.store).hasSizeLessThanOrEqualTo(documents + 2);
  }

  @Test
  void aStandbyOfAThousandResourcesIsTwoOrders() {
    threeNodes(1000);
    cluster.write(
        DocumentKey.node("n2"), new NodeDocument(true, false, ImmutableSortedMap.of(), null));
    cluster.pass(Duration.ofSeconds(2));
    assertThat(cluster.activeTimes()).hasSize(1000);
    assertThat(cluster.writesBesidesRenewals())
        .filteredOn(write -> write.touches(Kind.ORDERS))
        .hasSize(2);
  }
}
