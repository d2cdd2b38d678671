package io.pacekeeper.benchmarks.outages;

import io.pacekeeper.benchmarks.failover.ChildJvm;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The three JVMs of one library. */
final class Application {
  static final List<String> NODES = List.of("n1", "n2", "n3");

  private final Hosts hosts;
  private final PlainNode.Library library;
  private final String cluster;
  private final Path evidence;
  private final Map<String, ChildJvm> jvms = new HashMap<>();
  private final List<EvidenceLine> deaths = new ArrayList<>();
  private int endedUnasked;

  /** Starts the JVMs one by one, so that the first is the DC. */
  Application(Hosts hosts, PlainNode.Library library, String cluster, Path folder)
      throws Exception {
    this.hosts = hosts;
    this.library = library;
    this.cluster = cluster;
    this.evidence = Files.createFile(folder.resolve(cluster + "-" + library));
    for (String node : NODES) {
      start(node).hear("ready");
    }
    Waits.await("all services", () -> damage(0).running() == PlainNode.SERVICES);
    jvms.values().forEach(jvm -> jvm.say(""));
  }

  ChildJvm start(String node) throws IOException {
    ChildJvm jvm =
        hosts.start(
            node,
            cluster + "-" + library,
            PlainNode.class,
            List.of(library.name(), Hosts.SERVERS, cluster, node, evidence.toString()));
    jvms.put(node, jvm);
    return jvm;
  }

  void leave(String node) {
    Objects.requireNonNull(jvms.remove(node)).say("");
  }

  void kill(String node, boolean withCompanion) throws InterruptedException {
    ChildJvm jvm = jvms.remove(node);
    if (jvm != null) {
      died(node);
      if (withCompanion) {
        jvm.killWithChildren();
      } else {
        jvm.close();
      }
    }
  }

  private void died(String node) {
    for (int i = 0; i < PlainNode.SERVICES; i++) {
      deaths.add(new EvidenceLine(System.nanoTime(), node, "s" + i, Event.STOP, 0));
    }
  }

  /** Notes the JVMs that have ended by themselves, and returns how many these are so far. */
  int countEnded() {
    Map.copyOf(jvms)
        .forEach(
            (node, jvm) -> {
              if (!jvm.isAlive()) {
                jvms.remove(node);
                died(node);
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
