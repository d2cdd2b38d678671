package io.pacekeeper.compatibility.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;

/** The application of the recorded cluster: a resource of every kind, and its fencing devices. */
public final class Shop {
  static final String CLUSTER = "shop";
  static final String CHROOT = "/pacekeeper";
  static final String USER = "shop";
  static final String PASSWORD = "a-password-for-tests-only";

  static final int MANY = 1_001;
  static final int MANY_STARTED = 20;
  static final int MANY_DISABLED = 300;

  /** Who has disabled each of those since 0.3.0. */
  static final List<String> MANY_OWNERS = List.of("ann", "bob", "eve");

  /** Their reason, "stocktaking". Each of its characters takes three bytes. */
  static final String LONG_REASON = "棚卸し".repeat(66);

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);

  private Shop() {}

  /** Connects to ZooKeeper as a node does. */
  static ZooKeeper connect(String servers) throws IOException {
    ZooKeeper client = new ZooKeeper(servers, 10_000, event -> {});
    client.addAuthInfo("digest", (USER + ":" + PASSWORD).getBytes(UTF_8));
    return client;
  }

  /** Builds a node that has the code of everything and waits to be told to take part. */
  static ZooKeeperNode.Builder node(Release release, String zooKeeper, String chroot, String name) {
    ZooKeeperNode.Builder node = firstShop(plainNode(zooKeeper, chroot, name));
    if (release.isAtLeast(Release.V0_2_0)) {
      node.clusterProperty("batch-limit", "40")
          .resource(service("till").ticket("site", LossPolicy.FREEZE).build())
          .resource(service("branch").ticket("other-site", LossPolicy.STOP).build())
          .resource(
              service("basket")
                  .migratable(SECOND, SECOND)
                  .multipleActive(MultipleActive.BLOCK)
                  .build())
          .resource(service("peers").cloned(clone -> clone.max(2)).notifications(SECOND).build());
    }
    return node;
  }

  /** Builds a node with so many services that its documents need chunks and a code list. */
  static ZooKeeperNode.Builder largeNode(String zooKeeper, String chroot, String name) {
    ZooKeeperNode.Builder node = plainNode(zooKeeper, chroot, name);
    for (int i = 0; i < MANY; i++) {
      String id = "shelf-" + i;
      node.resource(
          Resource.of(id, () -> new Service(id))
              .prefers("node1", 10)
              .prefersWhere("rack eq east", 5)
              .avoids("warehouse")
              .priority(1)
              .migrationThreshold(3)
              .failureTimeout(Duration.ofHours(1))
              .monitor(Duration.ofMinutes(1), Duration.ofSeconds(5))
              .targetRole(i < MANY_STARTED ? TargetRole.STARTED : TargetRole.STOPPED)
              .build());
    }
    return node;
  }

  /** Builds a node of an open cluster, in which each new JVM has a new name. */
  static ZooKeeperNode.Builder pod(String zooKeeper, String chroot, String name) {
    return plainNode(zooKeeper, chroot, name)
        .resource(service("till").build())
        .resource(service("cache").cloned(clone -> clone.interleave(true)).build())
        .resource(service("broken").build());
  }

  static ZooKeeperNode.Builder plainNode(String zooKeeper, String chroot, String name) {
    return named(ZooKeeperNode.builder(zooKeeper), name)
        .chroot(chroot)
        .credentials(USER, PASSWORD.toCharArray())
        .sessionTimeout(SESSION_TIMEOUT);
  }

  static PostgresNode.Builder nodeInDatabase(String url, String name) {
    return named(PostgresNode.builder(url), name).sessionTimeout(SESSION_TIMEOUT);
  }

  private static <B extends NodeBuilder<B>> B named(B node, String name) {
    return node.cluster(CLUSTER)
        .node(name)
        .application("shop", 7)
        .attribute("rack", name.equals("node1") ? "east" : "west")
        .capacity("memory", 64)
        .lease(Duration.ofSeconds(8))
        .startupDelay(Duration.ZERO)
        .drainTimeout(Duration.ofSeconds(2))
        .companion(Companion.OFF)
        .shutdownHook(false);
  }

  private static ZooKeeperNode.Builder firstShop(ZooKeeperNode.Builder node) {
    FencingDevice device =
        target ->
            target.node().equals("node3")
                ? FencingResult.succeeded("outlet " + target.port())
                : FencingResult.failed("no such outlet");
    return node.awaitSetup(true)
        .fencingDevice(
            FencingDeviceDefinition.builder("pdu")
                .host("node3", "7")
                .timeout(Duration.ofSeconds(3))
                .build(),
            device)
        .fencingDevice(
            FencingDeviceDefinition.builder("spare").hosts("node1", "node2", "node3").build(),
            device)
        .fencingTopology(FencingTopology.forNode("node3").level("pdu").level("spare"))
        .resource(new Ledger())
        .resource(service("mail").after("ledger").colocate("ledger", -50).build())
        .resource(service("fragile").migrationThreshold(2).prefers("node1", 10).build())
        .resource(service("web").group("front", 1).build())
        .resource(service("proxy").group("front", 2).build())
        .resource(service("cache").cloned(clone -> clone.interleave(true)).build())
        .resource(service("store").promotable(clone -> clone.max(2)).build())
        .resource(service("search").prefersWhere("rack eq east", 20).avoids("node3").build())
        .resource(service("old").managed(false).priority(2).build());
  }

  static Resource.Builder service(String name) {
    return Resource.of(name, () -> new Service(name))
        .monitor(SECOND, Duration.ofSeconds(5))
        .utilization("memory", 1);
  }

  /** Made by annotations. */
  @HaResource(value = "ledger", priority = 10, stickiness = 5, failureTimeout = "10h")
  @Location(node = "node1", score = 100)
  public static final class Ledger {
    @Start(timeout = "15s")
    public void start() {
      // There is nothing to open in this shop.
    }

    @Stop
    public void stop() {
      // There is nothing to close.
    }

    @Monitor(interval = "2s")
    public boolean healthy() {
      return true;
    }
  }

  /** Does nothing; the broken one never starts, and the fragile one fails its monitor. */
  private record Service(String name) implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      if (name.equals("store")) {
        activation.promotionScore(5);
      } else if (name.equals("till")) {
        activation.publish("address", "till.example.com:8080");
      } else if (name.equals("broken")) {
        throw new IllegalStateException("the database is away");
      }
    }

    @Override
    public void stop() {
      // There is nothing to close.
    }

    @Override
    public void promote(Activation activation) {
      activation.requireValid();
    }

    @Override
    public void demote() {
      // It follows again.
    }

    @Override
    public boolean monitor() {
      return !name.equals("fragile");
    }
  }
}
