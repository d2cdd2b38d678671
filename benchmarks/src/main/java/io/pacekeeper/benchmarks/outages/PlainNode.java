package io.pacekeeper.benchmarks.outages;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.leader.LeaderLatchListener;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** A JVM with six services. It prefers two of them, and leaves at its second line of input. */
public final class PlainNode {
  static final int SERVICES = 6;

  private final String name;
  private final EvidenceFile evidence;

  private PlainNode(String name, EvidenceFile evidence) {
    this.name = name;
    this.evidence = evidence;
  }

  /** Takes the setting, the servers, the cluster, the node's name and the file for the evidence. */
  public static void main(String[] args) throws Exception {
    PlainNode node = new PlainNode(args[3], EvidenceFile.append(Path.of(args[4])));
    Setting setting = Setting.valueOf(args[0]);
    AutoCloseable running =
        setting == Setting.LATCH
            ? node.latches(args[1], args[2])
            : node.pacekeeper(setting, args[1], args[2]);
    System.in.read();
    running.close();
    System.exit(0);
  }

  private static String owner(int service) {
    return "n" + (1 + service % 3);
  }

  /** Waits until the other JVMs have taken their own services. */
  private static void ready() throws IOException {
    System.out.println("ready");
    System.in.read();
  }

  private AutoCloseable pacekeeper(Setting setting, String servers, String cluster)
      throws IOException {
    NodeBuilder<?> builder =
        servers.startsWith("jdbc:")
            ? PostgresNode.builder(servers)
            : ZooKeeperNode.builder(servers).noCredentials(true);
    builder.cluster(cluster).node(name);
    if (setting.hasPeers()) {
      // The settings share their hosts, so each has its own port.
      builder
          .peerPort(setting == Setting.PEERS ? 7400 : 7401)
          .peerAddress(Hosts.addressOfNode(name));
    }
    if (setting == Setting.PEERS_3S) {
      builder.lease(Duration.ofSeconds(3));
    }
    for (int i = 0; i < SERVICES; i++) {
      String id = "s" + i;
      builder.resource(
          Resource.whileOpen(
                  id,
                  activation -> {
                    note(id, Event.START);
                    return () -> note(id, Event.STOP);
                  })
              .prefers(owner(i), 10)
              .build());
    }
    HaNode node = builder.join();
    ready();
    return node;
  }

  private AutoCloseable latches(String servers, String cluster) throws Exception {
    CuratorFramework client =
        CuratorFrameworkFactory.newClient(
            servers, 30_000, 15_000, new ExponentialBackoffRetry(100, 5));
    client.start();
    List<LeaderLatch> latches = new ArrayList<>();
    for (boolean own : List.of(true, false)) {
      for (int i = 0; i < SERVICES; i++) {
        if (owner(i).equals(name) == own) {
          latches.add(latch(client, cluster, "s" + i));
        }
      }
      if (own) {
        ready();
      }
    }
    return () -> {
      for (LeaderLatch latch : latches) {
        latch.close();
      }
      client.close();
    };
  }

  private LeaderLatch latch(CuratorFramework client, String cluster, String id) throws Exception {
    LeaderLatch latch =
        new LeaderLatch(
            client, "/latches/" + cluster + "/" + id, name, LeaderLatch.CloseMode.NOTIFY_LEADER);
    latch.addListener(
        new LeaderLatchListener() {
          @Override
          public void isLeader() {
            note(id, Event.START);
          }

          @Override
          public void notLeader() {
            note(id, Event.STOP);
          }
        });
    latch.start();
    return latch;
  }

  private void note(String service, Event event) {
    try {
      evidence.write(name, service, event, 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
