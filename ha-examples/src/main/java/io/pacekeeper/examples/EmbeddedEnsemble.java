package io.pacekeeper.examples;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.zookeeper.server.embedded.ZooKeeperServerEmbedded;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster without separate ZooKeeper servers: each of three or five JVMs runs an embedded server
 * beside its node. {@code docs/zookeeper.md} describes the rules and drawbacks of this setup. While
 * one JVM restarts, the other servers log harmless errors.
 */
public final class EmbeddedEnsemble {
  private static final Logger log = LoggerFactory.getLogger(EmbeddedEnsemble.class);

  private EmbeddedEnsemble() {}

  /**
   * Runs one server and one node. The arguments are: all servers, in the same order for each JVM;
   * this JVM's position in that list, from 1; its folder on a persistent disk; and a file with the
   * nodes' {@code user:password}. For example: {@code app1:2181,app2:2181,app3:2181 1 /var/lib/shop
   * /etc/shop/shop.secret}.
   *
   * <p>A server also uses the two ports after its own, so on a single host use {@code
   * localhost:2181,localhost:2191,localhost:2201}.
   */
  public static void main(String[] args) throws Exception {
    String servers = args[0];
    int id = Integer.parseInt(args[1]);
    // The server ends after the node, which needs ZooKeeper to hand its services over.
    try (ZooKeeperServerEmbedded server =
            server(List.of(servers.split(",")), id, Path.of(args[2]));
        HaNode node =
            ZooKeeperNode.builder(servers)
                .cluster("shop")
                .node("node" + id)
                .credentialsFile(Path.of(args[3]))
                .resource(ledger())
                .build()) {
      start(server);
      node.start(); // join() would give up unless most of the JVMs start within its timeout.
      node.whenClosed().toCompletableFuture().join();
    }
  }

  /**
   * Starts the server, and restores the application's handler for uncaught exceptions, which
   * ZooKeeper replaces.
   */
  private static void start(ZooKeeperServerEmbedded server) throws Exception {
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    try {
      server.start(60_000);
    } finally {
      Thread.setDefaultUncaughtExceptionHandler(handler);
    }
  }

  static ZooKeeperServerEmbedded server(List<String> servers, int id, Path folder)
      throws Exception {
    if ((servers.size() != 3 && servers.size() != 5) || id < 1 || id > servers.size()) {
      throw new IllegalArgumentException(
          "give three or five servers and this JVM's place among them, not %s and %s"
              .formatted(servers, id));
    }
    Path data = Files.createDirectories(folder.resolve("data"));
    Files.writeString(data.resolve("myid"), Integer.toString(id));
    Properties settings = new Properties();
    settings.setProperty("dataDir", data.toAbsolutePath().toString());
    List<String> hosts = new ArrayList<>();
    for (int i = 1; i <= servers.size(); i++) {
      URI server = URI.create("//" + servers.get(i - 1));
      String host = server.getHost();
      int port = server.getPort();
      if (port < 0) {
        throw new IllegalArgumentException(
            "write each server as host:port, not " + servers.get(i - 1));
      }
      hosts.add(host);
      settings.setProperty("server." + i, host + ":" + (port + 1) + ":" + (port + 2));
      if (i == id) {
        settings.setProperty("clientPortAddress", host);
        settings.setProperty("clientPort", Integer.toString(port));
      }
    }
    requireReachable(hosts.get(id - 1), hosts);
    settings.setProperty("tickTime", "2000");
    settings.setProperty("initLimit", "10");
    settings.setProperty("syncLimit", "2");
    settings.setProperty("autopurge.purgeInterval", "24");
    settings.setProperty("autopurge.snapRetainCount", "3");
    settings.setProperty("4lw.commands.whitelist", "srvr,conf");
    settings.setProperty("admin.enableServer", "false");
    return ZooKeeperServerEmbedded.builder().baseDir(folder).configuration(settings).build();
  }

  /**
   * Throws if this server's host name resolves to a loopback address, but another server's name
   * does not. Debian's {@code /etc/hosts} causes that with 127.0.1.1. This server would then listen
   * only on loopback, where the other servers cannot reach it. Listening on all interfaces instead
   * would be unsafe, because ZooKeeper's quorum ports have no login.
   */
  private static void requireReachable(String own, List<String> hosts) {
    for (String other : hosts) {
      if (isLoopback(own) && !isLoopback(other)) {
        throw new IllegalArgumentException(
            "%s resolves to a loopback address here, so %s cannot reach this server: map %1$s to this host's network address in /etc/hosts, or list the servers by their IP addresses"
                .formatted(own, other));
      }
    }
  }

  private static boolean isLoopback(String host) {
    var resolved = new InetSocketAddress(host, 0);
    return !resolved.isUnresolved() && resolved.getAddress().isLoopbackAddress();
  }

  private static Resource ledger() {
    return Resource.whileOpen(
            "ledger",
            activation -> {
              log.info("ledger is open, token {}", activation.fencingToken());
              return () -> log.info("ledger is closed");
            })
        .build();
  }
}
