package io.pacekeeper.benchmarks.jobs;

import io.pacekeeper.benchmarks.failover.DrivenJvm;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.benchmarks.jobs.JobNode.Setup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Three JVMs with the same jobs. */
final class Fleet implements AutoCloseable {
  static final List<String> NAMES = List.of("node1", "node2", "node3");

  final Journal journal;
  private final Setup setup;
  private final Path folder;
  private final UnaryOperator<String> storeOfNode;
  private final Map<String, DrivenJvm> jvms = new HashMap<>();

  Fleet(Setup setup, Path folder, UnaryOperator<String> storeOfNode) throws IOException {
    this.setup = setup;
    this.folder = folder;
    this.storeOfNode = storeOfNode;
    journal = new Journal(Files.createFile(folder.resolve(setup + ".journal")));
  }

  /** Starts the JVMs that do not run, and waits until all JVMs are idle. */
  void complete() throws Exception {
    startMissing();
    Waits.awaitIdleJvms();
  }

  /** Starts the JVMs that do not run, as a supervisor does. */
  void startMissing() throws Exception {
    List<String> missing =
        NAMES.stream().filter(name -> !jvms.containsKey(name) || !jvm(name).isAlive()).toList();
    for (String name : missing) {
      jvms.put(
          name,
          DrivenJvm.start(
              name,
              folder.resolve(setup + "-" + name + ".log"),
              JobNode.class,
              List.of(setup.name(), name, journal.file().toString(), storeOfNode.apply(name))));
    }
    for (String name : missing) {
      jvm(name).hear("ready");
    }
  }

  DrivenJvm jvm(String name) {
    return Objects.requireNonNull(jvms.get(name));
  }

  void leave(String name) throws Exception {
    jvm(name).say("leave");
    Waits.await("the end of " + name, () -> !jvm(name).isAlive());
  }

  @Override
  public void close() throws InterruptedException {
    for (DrivenJvm jvm : jvms.values()) {
      jvm.close();
    }
  }
}
