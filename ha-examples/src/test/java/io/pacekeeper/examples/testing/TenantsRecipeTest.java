package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The recipe for work for each tenant. A new tenant is served on the loop's next pass, without a
 * deployment. The work is a service and not a job, so it has no schedule and no history.
 */
@HaCluster(nodes = 3)
@Tag("slow")
class TenantsRecipeTest {
  static Resource sync(Supplier<List<String>> tenants, BiConsumer<String, Activation> work) {
    return Resource.whileRunning(
            "sync",
            shard -> {
              while (shard.isValid()) {
                for (String tenant : tenants.get()) {
                  if (shard.owns(tenant)) {
                    work.accept(tenant, shard);
                  }
                }
                shard.timer().pause(Duration.ofSeconds(10));
              }
            })
        .shards(16)
        .build();
  }

  private final List<String> tenants =
      new CopyOnWriteArrayList<>(List.of("acme", "globex", "initech"));

  /** The nodes that have worked for each tenant. */
  private final Map<String, Set<String>> workers = new ConcurrentHashMap<>();

  @Test
  void eachTenantHasOneNodeWhileTenantsComeAndGoAndANodeCrashes(TestCluster cluster) {
    cluster.start(node -> {});
    cluster.nodes().forEach(node -> cluster.node(node).add(sync(() -> tenants, workOn(node))));
    assertThatOnlyTheOwnersWork(cluster, "node1");

    tenants.add("umbrella");
    tenants.remove("globex");
    assertThatOnlyTheOwnersWork(cluster, "node1");

    String lost = owner(cluster.node("node1"), "acme");
    cluster.crash(lost);
    tenants.add("hooli");
    assertThatOnlyTheOwnersWork(cluster, lost.equals("node1") ? "node2" : "node1");

    assertThat(workers.get("acme")).doesNotContain(lost);
  }

  private BiConsumer<String, Activation> workOn(String node) {
    return (tenant, shard) ->
        workers.computeIfAbsent(tenant, first -> ConcurrentHashMap.newKeySet()).add(node);
  }

  private void assertThatOnlyTheOwnersWork(TestCluster cluster, String askedNode) {
    cluster.advance(Duration.ofMinutes(1));
    workers.clear();
    cluster.await(() -> workers.keySet().containsAll(tenants));
    cluster.advance(Duration.ofSeconds(20));

    assertThat(workers)
        .containsOnlyKeys(tenants)
        .allSatisfy((tenant, nodes) ->
            assertThat(nodes).containsExactly(owner(cluster.node(askedNode), tenant)));
  }

  private static String owner(HaNode asked, String tenant) {
    return asked.ownerOf("sync", tenant).map(ShardOwner::node).orElseThrow();
  }
}
