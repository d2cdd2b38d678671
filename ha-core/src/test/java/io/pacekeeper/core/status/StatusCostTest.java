package io.pacekeeper.core.status;

import static io.pacekeeper.core.status.SampleDocuments.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.sun.management.ThreadMXBean;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.admin.Activities;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.Scheduler;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The status of 1,000 resources. Allocated bytes stand for time, which depends on the load. */
class StatusCostTest {
  private static final List<String> IDS = IntStream.range(0, 1000).mapToObj(i -> "r" + i).toList();

  /** Returns a cluster whose nodes lack the code of so many resources. */
  static SampleDocuments lacking(int missing) {
    SampleDocuments documents = SampleDocuments.of(IDS.toArray(String[]::new));
    List<String> running = IDS.subList(missing, IDS.size());
    for (int n = 0; n < 3; n++) {
      String node = "node" + (n + 1);
      Map<String, ResourceState> states = new HashMap<>();
      for (int r = n; r < running.size(); r += 3) {
        states.put(running.get(r), SampleDocuments.state(Phase.STARTED));
      }
      documents
          .withNode(node, states)
          .with(
              DocumentKey.member(node),
              new MemberDocument(
                  "i-" + node,
                  node,
                  1,
                  "0.1.0",
                  NOW.minusSeconds(3600),
                  ImmutableSortedSet.copyOf(running),
                  ImmutableSortedMap.of()));
    }
    // A node that may have the code is away, so the resources are still wanted.
    return missing == 0
        ? documents
        : documents.withNode("node4").without(DocumentKey.member("node4"));
  }

  private static long bytes(Runnable work) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    work.run();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  private static Runnable status(SampleDocuments documents) {
    return () -> documents.view().status();
  }

  @Test
  void aViewMakesItsStatusOnlyOnDemandAndOnce() {
    SampleDocuments documents = lacking(1);
    ClusterView view = documents.view();

    assertThat(bytes(documents::view)).isLessThan(bytes(status(documents)) / 2);
    assertThat(view.status()).isSameAs(view.status());
  }

  private static SampleDocuments starting(int count) {
    OrderNumber next = SampleDocuments.CONSUMED.next();
    List<String> ids = IDS.subList(0, count);
    OrderedAction[] starts =
        ids.stream()
            .map(id -> Fixtures.orderedAction(next.token(), Operation.START, id, List.of(), ""))
            .toArray(OrderedAction[]::new);
    return SampleDocuments.of(ids.toArray(String[]::new))
        .withNode("node1")
        .with(DocumentKey.orders("node1"), SampleDocuments.orders("node1", next, starts));
  }

  @Test
  void followingEachOfManyStartsGrowsWithTheirNumber() {
    assertThat(bytes(followAll(1000))).isLessThan(15 * bytes(followAll(100)));
  }

  private static Runnable followAll(int count) {
    SampleDocuments documents = starting(count);
    return () -> {
      ClusterView view = documents.view();
      IDS.subList(0, count).forEach(id -> assertThat(Activities.of(view, id)).hasSize(1));
    };
  }

  @Test
  void theStatusOfUnreportedStartsGrowsWithTheirNumber() {
    assertThat(starting(100).resource("r7").state()).isEqualTo("Starting node1");
    assertThat(bytes(status(starting(1000)))).isLessThan(15 * bytes(status(starting(100))));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1000})
  void theCausesOfMissingResourcesCostOneDecision(int missing) {
    SampleDocuments documents = lacking(missing);
    Cib cib = documents.view().cib();
    long decision = bytes(() -> Scheduler.explain(cib, "r0", NOW));
    long healthy = bytes(status(lacking(0)));

    assertThat(documents.view().status().instances().get(0).cause()).startsWith("r0 is not active");
    assertThat(healthy).as("a healthy status, which decides nothing").isLessThan(decision);
    assertThat(bytes(status(documents)) - healthy).isLessThan(decision * 3 / 2);
  }
}
