package io.pacekeeper.benchmarks.outages;

import io.pacekeeper.benchmarks.failover.DrivenJvm;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The three JVMs of one setting. */
final class Application {
  static final List<String> NODES = List.of("n1", "n2", "n3");

  private final Hosts hosts;
  private final Setting setting;
  private final String store;
  private final String cluster;
  private final Path evidence;
  private final Map<String, DrivenJvm> jvms = new HashMap<>();
  private final List<EvidenceLine> deaths = new ArrayList<>();
  private int endedUnasked;

  /** Starts the JVMs one by one, so that the first is the DC. */
  Application(Hosts hosts, Setting setting, String store, String cluster, Path folder)
      throws Exception {
    this.store = store;
    this.hosts = hosts;
    this.setting = setting;
    this.cluster = cluster;
    this.evidence = Files.createFile(folder.resolve(cluster));
    for (String node : NODES) {
      start(node).hear("ready");
    }
    Waits.await("all services", () -> damage(0).running() == PlainNode.SERVICES);
    jvms.values().forEach(jvm -> jvm.say(""));
  }

  /** With peers, waits until each lease lists both other nodes. */
  void awaitWitnesses() throws Exception {
    if (setting.hasPeers()) {
      try (ClusterClient client = connect()) {
        for (String node : NODES) {
          Waits.await(
              "the witnesses of " + node,
              () -> {
                LeaseDocument lease =
                    client.view().document(DocumentKey.lease(node), LeaseDocument.class);
                return lease != null && lease.witnesses().listed().size() == NODES.size() - 1;
              });
        }
      }
    }
  }

  private ClusterClient connect() {
    return store.equals(PostgresServers.URL)
        ? PostgresClient.connect(Database.of(store), cluster, false, Duration.ofSeconds(10))
        : ZooKeeperClusterClient.builder(store).cluster(cluster).connect();
  }

  DrivenJvm start(String node) throws IOException {
    DrivenJvm jvm =
        hosts.start(
            node,
            cluster,
            PlainNode.class,
            List.of(setting.name(), store, cluster, node, evidence.toString()));
    jvms.put(node, jvm);
    return jvm;
  }

  void leave(String node) {
    Objects.requireNonNull(jvms.remove(node)).say("");
  }

  void kill(String node, boolean withCompanion) throws InterruptedException {
    DrivenJvm jvm = jvms.remove(node);
    if (jvm != null) {
      died(node, System.nanoTime());
      if (withCompanion) {
        jvm.killWithChildren();
      } else {
        jvm.close();
      }
    }
  }

  /** Notes that the services of a node serve nobody from this time on. */
  void died(String node, long nanos) {
    for (int i = 0; i < PlainNode.SERVICES; i++) {
      deaths.add(new EvidenceLine(nanos, node, "s" + i, Event.STOP, 0));
    }
  }

  /** Notes the JVMs that have ended by themselves, and returns how many these are so far. */
  int countEnded() {
    Map.copyOf(jvms)
        .forEach((node, jvm) -> {
          if (!jvm.isAlive()) {
            jvms.remove(node);
            died(node, System.nanoTime());
            endedUnasked++;
          }
        });
    return endedUnasked;
  }

  Damage damage(long since) throws IOException {
    List<EvidenceLine> lines = new ArrayList<>(EvidenceFile.read(evidence));
    lines.addAll(deaths);
    return Damage.of(lines, since);
  }
}
