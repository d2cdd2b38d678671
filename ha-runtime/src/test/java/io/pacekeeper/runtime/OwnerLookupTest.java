package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.runtime.operation.ActiveResources;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OwnerLookupTest {
  private final ServiceLocator locator =
      new ServiceLocator(
          "node1", new ActiveResources(() -> {}), Duration.ZERO, Clock.system()::nanoTime);
  private final Map<String, Map<String, ResourceState>> states = new TreeMap<>();

  private void report(String node, String name, Phase phase, long token) {
    states
        .computeIfAbsent(node, any -> new HashMap<>())
        .put(name, new ResourceState(phase, token, 0, null));
  }

  private void tell(int shards, boolean followed) {
    Map<String, ReportDocument> reports = new TreeMap<>();
    Map<String, MemberDocument> members = new HashMap<>();
    states.forEach((node, own) -> {
      reports.put(node, new ReportDocument(node, OrderNumber.NONE, false, new TreeMap<>(own)));
      members.put(
          node,
          new MemberDocument(node, node, 1, "0", Instant.EPOCH, new TreeSet<>(), new TreeMap<>()));
    });
    long until = System.nanoTime() + Duration.ofHours(1).toNanos();
    Map<String, ResourceKind> kinds =
        Map.of("tenants", new ResourceKind(true, false, shards, false));
    locator.update(
        new Effect.Located(List.of(), reports, Map.of(), followed, until, members, kinds));
  }

  @Test
  void amongTenThousandShardsOnFiftyNodesALookupAllocatesNothing() {
    for (int shard = 0; shard < 10_000; shard++) {
      report("node" + shard % 50, "tenants:" + shard, Phase.STARTED, 1);
    }
    tell(10_000, true);
    List<String> keys = IntStream.range(0, 50_000).mapToObj(i -> "Zürich-" + i).toList();
    assertThat(keys)
        .allMatch(key ->
            locator
                .ownerOf("tenants", key)
                .orElseThrow()
                .node()
                .equals("node" + ShardOwner.shardOf(key, 10_000) % 50));

    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (String key : keys) {
      locator.ownerOf("tenants", key);
    }
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(keys.size());
  }

  @Test
  void ofSeveralReportsThatNameAShardTheNewestStartCounts() {
    report("node2", "tenants:0", Phase.STARTED, 5);
    report("node3", "tenants:0", Phase.STARTED, 7);
    report("node4", "tenants:0", Phase.STARTED, 6);
    tell(1, true);

    assertThat(locator.ownerOf("tenants", "acme"))
        .contains(new ShardOwner(0, "node3", null, 7, false));
  }

  @Test
  void whatMovesOrIsOfAnotherKindOwnsNothing() {
    report("node2", "tenants:0", Phase.STOPPING, 5);
    report("node3", "tenants:0", Phase.STARTING, 6);
    for (String other : List.of("tenants", "tenants:1", "tenants2:0")) {
      report("node4", other, Phase.STARTED, 7);
    }
    tell(1, true);

    assertThat(locator.ownerOf("tenants", "acme")).isEmpty();
  }

  @Test
  void aNodeThatIsCutOffDoesNotNameItselfForWhatItHasStopped() {
    report("node1", "tenants:0", Phase.STARTED, 5);
    tell(1, false);

    assertThat(locator.ownerOf("tenants", "acme")).isEmpty();
  }
}
