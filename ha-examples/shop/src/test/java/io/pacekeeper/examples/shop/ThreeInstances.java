package io.pacekeeper.examples.shop;

import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.h2.tools.Server;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/**
 * Runs three instances on this host, with ZooKeeper and H2, or with PostgreSQL alone. It is not
 * part of the jar.
 */
public final class ThreeInstances {
  /** The tokens in H2 come from this ZooKeeper, so both keep their data. */
  private static final Path FOLDER =
      Path.of(System.getenv().getOrDefault("SHOP_FOLDER", ".shop")).toAbsolutePath();

  private ThreeInstances() {}

  public static void main(String[] args) throws Exception {
    LoggingSystem.get(ThreeInstances.class.getClassLoader()).setLogLevel(null, LogLevel.ERROR);
    int status = 0;
    try {
      run();
    } catch (IOException | SQLException | RuntimeException e) {
      System.err.println("The shop cannot run: " + e.getMessage());
      status = 1;
    }
    System.exit(status); // The threads of the servers would keep the JVM alive.
  }

  private static void run() throws IOException, SQLException, InterruptedException {
    List<Integer> ports = ports();
    Files.createDirectories(FOLDER);
    String given = System.getenv("SHOP_DATABASE");
    String database = given == null ? startH2() : given;
    // The instances do this, too, but three at once would collide.
    try (Connection connection = DriverManager.getConnection(database)) {
      ScriptUtils.executeSqlScript(connection, new ClassPathResource("schema.sql"));
    }
    EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(FOLDER.resolve("zookeeper"));
    String store = Instance.IN_THE_DATABASE;
    if (given == null) {
      zooKeeper.start();
      store = "--pacekeeper.servers=" + zooKeeper.connectString();
    }

    List<Instance> instances = new CopyOnWriteArrayList<>();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              instances.forEach(Instance::stop);
              zooKeeper.close();
            }));
    System.out.println("Three instances start, with their logs in " + FOLDER);
    for (int port : ports) {
      instances.add(Instance.start("shop" + (instances.size() + 1), port, FOLDER, store, database));
    }
    for (Instance one : instances) {
      one.awaitJoined();
      System.out.println(one.name() + ": " + one.url() + ", process " + one.process().pid());
    }
    System.out.println(
        given == null
            ? "ZooKeeper: " + zooKeeper.connectString()
            : "The cluster is in PostgreSQL.");
    System.out.println("The page: " + instances.get(0).url() + "/actuator/pacekeeper-page/");
    System.out.println("The shop is open. Ctrl-C ends it.");
    for (Instance one : instances) {
      one.process().waitFor();
    }
  }

  private static List<Integer> ports() throws IOException {
    String first = System.getenv().getOrDefault("SHOP_PORT", "8081");
    List<Integer> ports = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      try {
        int port = Integer.parseInt(first);
        ports.add(free(port == 0 ? 0 : port + i));
      } catch (IOException | IllegalArgumentException e) {
        throw new IOException(
            "there are no three free ports from "
                + first
                + " on: set SHOP_PORT to another, or to 0",
            e);
      }
    }
    return ports;
  }

  /** Returns the port if it is free, and any free one for 0. */
  static int free(int port) throws IOException {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** Serves one database under a random name, which keeps other users of the host out. */
  private static String startH2() throws SQLException {
    System.setProperty("h2.bindAddress", "127.0.0.1");
    String file = FOLDER.resolve("shop").toString();
    DriverManager.getConnection(
            "jdbc:h2:" + file + ";USER=sa;WRITE_DELAY=0;DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE")
        .close();
    String name = UUID.randomUUID().toString();
    Server server = Server.createTcpServer("-tcpPort", "0", "-key", name, file).start();
    return "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + name + ";USER=sa";
  }
}
