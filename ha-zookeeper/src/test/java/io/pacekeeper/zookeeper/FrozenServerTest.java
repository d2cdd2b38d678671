package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.programs.Ensemble;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.fixture.RawClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.zookeeper.data.Stat;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A server of an ensemble stands still and its connections stay open, as when its host is
 * suspended: with the default lease and session timeout no service may stop. {@code
 * -Dpacekeeper.freezes=10} repeats it; {@code -Dpacekeeper.syncLimit=10} sets the seconds after
 * which followers give up a silent leader.
 */
@Isolated
@Tag("thorough")
class FrozenServerTest {
  private static final int FREEZES = Integer.getInteger("pacekeeper.freezes", 1);
  private static final int SYNC_LIMIT = Integer.getInteger("pacekeeper.syncLimit", 5);
  private static final Duration FROZEN = Duration.ofSeconds(60);
  private static final Duration LEASE =
      Duration.ofSeconds(Integer.getInteger("pacekeeper.lease", 20));

  /** What an activation has left when its lease has just been renewed. */
  private static final Duration LEFT = LEASE.minusSeconds(1);

  private static final String CLUSTER = "shop";
  private static final int MAX_NODES = 12;

  private final Map<String, HaNode> nodes = new TreeMap<>();
  private final Map<String, Activation> active = new ConcurrentHashMap<>();
  private final List<String> history = new CopyOnWriteArrayList<>();

  @Test
  void noServiceStopsWhileTheServerOfItsNodeIsFrozen(@TempDir Path directory) throws Exception {
    try (Ensemble ensemble = new Ensemble(directory, SYNC_LIMIT);
        AutoCloseable all = this::close) {
      join(ensemble);
      for (int freeze = 1; freeze <= FREEZES; freeze++) {
        freeze("follower", ensemble, usedFollower(ensemble));
      }
    }
  }

  @Test
  void noServiceStopsWhileTheLeaderIsFrozen(@TempDir Path directory) throws Exception {
    try (Ensemble ensemble = new Ensemble(directory, SYNC_LIMIT);
        AutoCloseable all = this::close) {
      join(ensemble);
      for (int freeze = 1; freeze <= FREEZES; freeze++) {
        freeze("leader", ensemble, ensemble.leader());
      }
    }
  }

  private void freeze(String what, Ensemble ensemble, Ensemble.Server server) {
    List<String> before = List.copyOf(history);
    long longest = 0;
    long begun = System.nanoTime();
    server.freeze();
    try {
      while (System.nanoTime() - begun < FROZEN.toNanos()) {
        longest = Math.max(longest, sinceRenewalMillis());
        patiently().pollDelay(Duration.ofMillis(50)).until(() -> true);
      }
    } finally {
      server.thaw();
    }
    System.out.printf("%s frozen: no renewal for up to %s ms%n", what, longest);
    assertThat(history).as("while the %s was frozen", what).isEqualTo(before);
    ensemble.awaitWhole();
  }

  /** Returns for how long the lease that was renewed first was not renewed. */
  private long sinceRenewalMillis() {
    return active.values().stream()
        .mapToLong(activation -> LEFT.minus(activation.remaining()).toMillis())
        .max()
        .orElse(0);
  }

  private void join(Ensemble ensemble) {
    for (int node = 1; node <= 3; node++) {
      join(node, ensemble);
    }
  }

  /** Has a node join, and waits until it has a service: one that has none could lose nothing. */
  private void join(int number, Ensemble ensemble) {
    String name = "node" + number;
    ZooKeeperNode.Builder builder =
        ZooKeeperNode.builder(ensemble.connectString())
            .cluster(CLUSTER)
            .node(name)
            .lease(LEASE)
            .companion(Companion.OFF)
            .shutdownHook(false)
            .listener(event -> note(name, event));
    for (int service = 1; service <= MAX_NODES; service++) {
      String id = "service" + service;
      builder.resource(
          Resource.of(id, () -> new Service(id, name)).prefers("node" + service, 100).build());
    }
    nodes.put(name, builder.join());
    patiently().until(() -> history.contains("start service" + number + " on " + name));
  }

  private void note(String node, ClusterEvent event) {
    if (event instanceof ClusterEvent.LeaseEnding) {
      history.add("the lease of " + node + " ends");
    }
  }

  /** Returns a follower that a node uses; has more nodes join until there is one. */
  private Ensemble.Server usedFollower(Ensemble ensemble) throws Exception {
    while (true) {
      for (Ensemble.Server server : ensemble.servers()) {
        if (server.mode().equals("follower") && isUsed(server, ensemble)) {
          return server;
        }
      }
      assertThat(nodes).hasSizeLessThan(MAX_NODES);
      join(nodes.size() + 1, ensemble);
    }
  }

  private boolean isUsed(Ensemble.Server server, Ensemble ensemble) throws Exception {
    List<Long> sessions = new ArrayList<>();
    try (RawClient admin = new RawClient(ensemble.connectString())) {
      for (String node : nodes.keySet()) {
        String member =
            ZooKeeperOptions.of(ensemble.connectString(), CLUSTER)
                .paths()
                .of(DocumentKey.member(node));
        Stat stat = admin.zooKeeper().exists(member, false);
        sessions.add(stat == null ? 0 : stat.getEphemeralOwner());
      }
    }
    return sessions.stream().anyMatch(server::has);
  }

  private void close() {
    nodes.values().parallelStream().forEach(HaNode::close);
  }

  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(50));
  }

  /** Writes down where it is active. */
  private final class Service implements ResourceAgent {
    private final String id;
    private final String node;

    Service(String id, String node) {
      this.id = id;
      this.node = node;
    }

    @Override
    public void start(Activation activation) {
      active.put(id, activation);
      history.add("start " + id + " on " + node);
    }

    @Override
    public void stop() {
      history.add("stop " + id + " on " + node);
    }
  }
}
