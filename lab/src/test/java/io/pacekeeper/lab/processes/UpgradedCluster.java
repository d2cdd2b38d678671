package io.pacekeeper.lab.processes;

import static io.pacekeeper.lab.processes.EvidenceCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.HaException;
import io.pacekeeper.lab.evidence.EvidenceCheck;
import io.pacekeeper.lab.evidence.EvidenceCheck.Activation;
import io.pacekeeper.lab.evidence.EvidenceCheck.Death;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** JVMs of {@link UpgradedNode} with any release, on any store, and what they have recorded. */
final class UpgradedCluster implements AutoCloseable {
  /** An attempt of the job. */
  record Run(Instant due, int attempt, String node) {}

  private final Class<?> main;
  private final String store;
  private final Path folder;
  private final Map<String, ChildJvm> living = new TreeMap<>();
  private final List<Death> deaths = new ArrayList<>();
  private int lives;

  UpgradedCluster(String store, Path folder) throws IOException {
    this(UpgradedNode.class, store, folder);
  }

  /** Takes a main class that calls {@link UpgradedNode#run}. */
  UpgradedCluster(Class<?> main, String store, Path folder) throws IOException {
    this.main = main;
    this.store = store;
    this.folder = folder;
    for (String file : List.of(UpgradedNode.EVIDENCE, UpgradedNode.STARTS, UpgradedNode.RUNS)) {
      Files.createFile(folder.resolve(file));
    }
    System.out.println("the logs are in " + folder);
  }

  ClusterClient client() {
    return new StoreSettings(store, null, UpgradedNode.CLUSTER, null, null, Map.of()).connect();
  }

  ChildJvm start(String node, String classPath) throws IOException {
    Path log = folder.resolve(node + "-" + ++lives + ".log");
    ChildJvm jvm = ChildJvm.startOn(classPath, log, main, store, node, folder.toString());
    living.put(node, jvm);
    return jvm;
  }

  /** Returns when the node is online and everything works. */
  void join(String node, String classPath) throws IOException {
    start(node, classPath);
    try (ClusterClient client =
        patiently()
            .ignoreExceptionsInstanceOf(HaException.class)
            .until(this::client, Objects::nonNull)) {
      patiently()
          .ignoreExceptionsInstanceOf(HaException.class)
          .untilAsserted(() ->
              assertThat(client.status().nodes())
                  .anyMatch(
                      one -> one.name().equals(node) && one.membership() == Membership.ONLINE));
    }
    awaitWork();
  }

  /** Returns when the node's JVM has ended and the others do its work. */
  void leave(String node) throws IOException, InterruptedException {
    Process process = Objects.requireNonNull(living.get(node)).process();
    process.getOutputStream().close();
    assertThat(ChildJvm.awaitEnd(process)).as("the exit status of " + node).isZero();
    living.remove(node);
    awaitWork();
  }

  /** Restarts these nodes one after the other. */
  void restart(String classPath, List<String> nodes) throws IOException, InterruptedException {
    for (String node : nodes) {
      leave(node);
      join(node, classPath);
    }
  }

  void kill(String node) throws InterruptedException {
    Process process = Objects.requireNonNull(living.remove(node)).process();
    process.destroyForcibly();
    // Its companion may see it gone, and others act on that, before this JVM does.
    deaths.add(new Death(node, System.nanoTime()));
    ChildJvm.awaitEnd(process);
  }

  /** Waits until all shards are active, and the job has caught up. */
  void awaitWork() {
    Instant now = Instant.now();
    patiently()
        .untilAsserted(() -> {
          assertThat(active())
              .hasSize(UpgradedNode.SHARDS)
              .allMatch(one -> living.containsKey(one.node()));
          assertThat(runs()).anyMatch(run -> run.due().isAfter(now));
        });
  }

  /** Returns the active shards. Fails if one was ever active twice, or its token did not grow. */
  List<Activation> active() throws IOException {
    EvidenceCheck check =
        EvidenceCheck.of(EvidenceFile.read(folder.resolve(UpgradedNode.EVIDENCE)), deaths);
    assertThat(check.violations()).isEmpty();
    return check.activations().stream().filter(one -> !one.hasEnded()).toList();
  }

  List<Run> runs() throws IOException {
    return words(UpgradedNode.RUNS).stream()
        .map(line -> new Run(Instant.parse(line[0]), Integer.parseInt(line[1]), line[2]))
        .toList();
  }

  /** Asserts that each due time has run, and each shard has found its predecessor's checkpoint. */
  void assertThatNothingWasLost() throws IOException {
    List<Instant> due = runs().stream().map(Run::due).distinct().toList();
    for (int i = 1; i < due.size(); i++) {
      assertThat(due.get(i)).isEqualTo(due.get(i - 1).plus(UpgradedNode.RATE));
    }
    Map<String, String> saved = new HashMap<>();
    for (String[] start : words(UpgradedNode.STARTS)) {
      assertThat(start[2])
          .as("the checkpoint of " + start[0])
          .isEqualTo(saved.getOrDefault(start[0], "0"));
      saved.put(start[0], start[1]);
    }
  }

  private List<String[]> words(String file) throws IOException {
    return Files.readAllLines(folder.resolve(file)).stream()
        .map(line -> line.split(" ", -1))
        .toList();
  }

  @Override
  public void close() {
    living.values().forEach(ChildJvm::close);
  }
}
