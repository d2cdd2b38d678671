package io.pacekeeper.benchmarks.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.benchmarks.failover.DrivenJvm;
import io.pacekeeper.benchmarks.failover.EnsembleServer;
import io.pacekeeper.benchmarks.failover.Waits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The hosts that {@code lab/net} has made. Three of them run ZooKeeper with its sample
 * configuration.
 */
final class Hosts {
  static final String SERVERS = "10.213.0.11:2181,10.213.0.12:2181,10.213.0.13:2181";
  private static final int ANSWER_MILLIS = 1000;

  private final String prefix;
  private final Path folder;
  private final Map<String, DrivenJvm> servers = new TreeMap<>();
  private final Set<String> cut = new TreeSet<>();

  Hosts(String prefix, Path folder) {
    this.prefix = prefix;
    this.folder = folder;
  }

  static String addressOfNode(String node) {
    return "10.213.0.10" + node.substring(1);
  }

  DrivenJvm start(String host, String name, Class<?> main, List<String> arguments)
      throws IOException {
    // Each host has its own temporary folder, and so its own proofs of deaths.
    Path temporary = Files.createDirectories(folder.resolve(host));
    return DrivenJvm.startBy(
        List.of("nsenter", "--net=/run/netns/" + prefix + "-" + host),
        name,
        temporary.resolve(name + ".log"),
        List.of("-Djava.io.tmpdir=" + temporary),
        main,
        arguments);
  }

  /** Plugs in all cables, starts the servers that do not run, and waits until all three serve. */
  void repair() throws Exception {
    for (String host : cut) {
      net("join", host);
    }
    cut.clear();
    for (int id = 1; id <= 3; id++) {
      String host = "z" + id;
      if (!servers.containsKey(host)) {
        servers.put(
            host,
            start(host, "zookeeper", EnsembleServer.class, List.of(configure(id).toString())));
      }
    }
    Waits.await(
        "three servers",
        () -> servers.keySet().stream().allMatch(host -> status(host).contains("Mode: ")));
  }

  private Path configure(int id) throws IOException {
    Path data = Files.createDirectories(folder.resolve("z" + id));
    Files.writeString(data.resolve("myid"), Integer.toString(id));
    return Files.writeString(
        data.resolve("zoo.cfg"),
        """
        tickTime=2000
        initLimit=10
        syncLimit=5
        clientPort=2181
        admin.enableServer=false
        dataDir=%s
        server.1=10.213.0.11:2888:3888
        server.2=10.213.0.12:2888:3888
        server.3=10.213.0.13:2888:3888
        """
            .formatted(data));
  }

  private static String status(String host) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress("10.213.0.1" + host.substring(1), 2181), ANSWER_MILLIS);
      socket.setSoTimeout(ANSWER_MILLIS);
      socket.getOutputStream().write("srvr".getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  /** Returns the server that takes writes. It calls itself the leader once a majority follows. */
  Optional<String> leader() {
    return servers.keySet().stream()
        .filter(host -> !cut.contains(host))
        .filter(host -> status(host).contains("Mode: leader"))
        .findFirst();
  }

  void killServer(String host) throws InterruptedException {
    Objects.requireNonNull(servers.remove(host)).close();
  }

  void killServers() throws InterruptedException {
    for (String host : List.copyOf(servers.keySet())) {
      killServer(host);
    }
  }

  void cut(String host) throws IOException, InterruptedException {
    cut.add(host);
    net("cut", host);
  }

  private void net(String verb, String host) throws IOException, InterruptedException {
    ProgramExecution execution =
        ProgramExecution.of(
            new ProcessBuilder("lab/net", verb, prefix, host), "", Duration.ofMinutes(1));
    if (execution.status() != 0) {
      throw new IOException("lab/net " + verb + " failed: " + execution.err());
    }
  }
}
