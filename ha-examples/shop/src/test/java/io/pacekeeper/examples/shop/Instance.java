package io.pacekeeper.examples.shop;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The shop in a JVM of its own, which only this host can reach. */
record Instance(String name, int port, Path log, Process process) {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  static final String IN_THE_DATABASE = "--pacekeeper.store=datasource";

  /** Starts an instance, whose {@code store} is the argument that says where its cluster is. */
  static Instance start(
      String name, int port, Path folder, String store, String database, String... options)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                ShopApplication.class.getName(),
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--pacekeeper.node=" + name,
                store));
    command.addAll(List.of(options));
    Path log = folder.resolve(name + ".log");
    ProcessBuilder jvm =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    jvm.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    // Not an argument, because every user of the host could read a password there.
    jvm.environment().put("SPRING_DATASOURCE_URL", database);
    return new Instance(name, port, log, jvm.start());
  }

  String url() {
    return "http://127.0.0.1:" + port;
  }

  static HttpResponse<String> send(String method, String url)
      throws IOException, InterruptedException {
    return HTTP.send(
        HttpRequest.newBuilder(URI.create(url))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(Duration.ofSeconds(10))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  void awaitJoined() throws InterruptedException {
    long until = System.nanoTime() + TIMEOUT.toNanos();
    while (!hasJoined()) {
      if (process.waitFor(200, TimeUnit.MILLISECONDS) || System.nanoTime() - until > 0) {
        throw new IllegalStateException(name + " has not joined: see " + log);
      }
    }
  }

  private boolean hasJoined() throws InterruptedException {
    try {
      return send("GET", url() + "/actuator/health/joined").statusCode() == 200;
    } catch (IOException notYet) {
      return false;
    }
  }

  /** Asks the JVM to end, which first moves its services away. */
  void stop() {
    process.destroy();
    process.onExit().completeOnTimeout(process, TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    process.destroyForcibly();
  }
}
