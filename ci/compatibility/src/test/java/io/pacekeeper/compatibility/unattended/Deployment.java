package io.pacekeeper.compatibility.unattended;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The JVMs of the {@link Bookshop}, run as a Kubernetes Deployment would: each has a new name. */
final class Deployment implements AutoCloseable {
  private static final int ENDED_BY_SIGTERM = 143;

  private final Path folder;
  private final List<String> settings;
  private final Prometheus prometheus;
  private final Map<String, Child> jvms = new LinkedHashMap<>();
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private String release = "first";
  private int names;

  Deployment(
      Path folder,
      String zooKeeper,
      PostgresServer database,
      Journal journal,
      Prometheus prometheus) {
    this.folder = folder;
    this.prometheus = prometheus;
    this.settings =
        List.of(
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Djava.io.tmpdir=" + folder,
            "-Dbookshop.database=" + database.url(),
            "-Dbookshop.journal=" + journal.file(),
            "-Dspring.application.name=bookshop",
            "-Dpacekeeper.servers=" + zooKeeper,
            "-Dserver.address=127.0.0.1",
            "-Dmanagement.endpoints.web.exposure.include=health,prometheus");
  }

  /** Returns the names of the nodes, the oldest first. */
  List<String> nodes() {
    return List.copyOf(jvms.keySet());
  }

  /** Starts the missing JVMs together, or ends the oldest ones together. */
  void scale(int wanted) throws IOException, InterruptedException {
    while (jvms.size() < wanted) {
      start();
    }
    nodes().forEach(this::awaitReady);
    List<String> surplus = nodes().subList(0, jvms.size() - wanted);
    for (String node : surplus) {
      jvms.get(node).signal();
    }
    for (String node : surplus) {
      assertThat(jvms.get(node).awaitEnd())
          .as("the status of %s", node)
          .isEqualTo(ENDED_BY_SIGTERM);
      jvms.remove(node);
      ports.remove(node);
    }
    prometheus.scrape(ports.values());
  }

  /** Replaces one JVM after the other. A new one is ready before an old one ends. */
  void rollOut(String next) throws IOException, InterruptedException {
    release = next;
    int replicas = jvms.size();
    for (int i = 0; i < replicas; i++) {
      scale(replicas + 1);
      scale(replicas);
    }
  }

  private void start() throws IOException {
    String node = release + "-" + ++names;
    int port = Ports.reserve();
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(settings);
    command.add("-Dpacekeeper.node=" + node);
    command.add("-Dspring.profiles.active=" + release);
    command.add("-Dserver.port=" + port);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Bookshop.class.getName()));
    jvms.put(node, new Child(command, "TERM", log(node)));
    ports.put(node, port);
  }

  /** An application is ready when Spring has started it, which is before its node has joined. */
  private void awaitReady(String node) {
    await()
        .atMost(Duration.ofMinutes(4))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> assertThat(Files.readString(log(node))).contains("Started Bookshop"));
  }

  private Path log(String node) {
    return folder.resolve(node + ".log");
  }

  @Override
  public void close() {
    jvms.values().forEach(Child::close);
  }
}
