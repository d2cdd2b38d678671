package io.pacekeeper.benchmarks.days;

import io.pacekeeper.benchmarks.failover.DrivenJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The two JVMs of the application, and their supervisor. */
final class Instances implements AutoCloseable {
  private static final List<String> NAMES = List.of("one", "two");

  /** The optimizing compiler would take the processors from the other trials. */
  private static final List<String> FLAGS = List.of("-XX:TieredStopAtLevel=1");

  private final Path folder;
  private final List<String> arguments;
  private final Map<String, DrivenJvm> jvms = new LinkedHashMap<>();
  private int halts;

  Instances(Path folder, List<String> arguments) {
    this.folder = folder;
    this.arguments = arguments;
  }

  void start() throws IOException, InterruptedException {
    for (String name : NAMES) {
      start(name);
    }
    for (DrivenJvm jvm : jvms.values()) {
      jvm.hear("ready");
    }
  }

  private void start(String name) throws IOException {
    List<String> all = new ArrayList<>(arguments);
    all.addAll(
        List.of(
            "--days.instance=" + name,
            "--pacekeeper.node=" + name,
            "--db-scheduler.scheduler-name=" + name,
            // The standard output is for answers.
            "--spring.main.banner-mode=off",
            "--logging.console.enabled=false",
            "--logging.structured.format.file=logstash",
            "--logging.logback.rollingpolicy.max-file-size=1GB",
            "--logging.file.name=" + log(name)));
    Path errors = folder.resolve(name + ".err");
    jvms.put(name, DrivenJvm.startBy(List.of(), name, errors, FLAGS, Application.class, all));
  }

  private Path log(String name) {
    return folder.resolve(name + ".json");
  }

  List<Path> logs() {
    return NAMES.stream().map(this::log).toList();
  }

  /** Has each instance that lives carry out a line, and waits for that. */
  void tell(String line) throws InterruptedException {
    List<DrivenJvm> living = jvms.values().stream().filter(DrivenJvm::isAlive).toList();
    living.forEach(jvm -> jvm.say(line));
    for (DrivenJvm jvm : living) {
      jvm.hear(line);
    }
  }

  /** Counts each JVM that has ended, and starts another in its place. */
  void replaceEnded() throws IOException {
    for (String name : NAMES) {
      if (!Objects.requireNonNull(jvms.get(name)).isAlive()) {
        halts++;
        start(name);
      }
    }
  }

  int halts() {
    return halts;
  }

  @Override
  public void close() throws InterruptedException {
    for (DrivenJvm jvm : jvms.values()) {
      jvm.killWithChildren();
    }
  }
}
