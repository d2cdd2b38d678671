package io.pacekeeper.zookeeper.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.pacekeeper.api.HaException;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A name with two addresses. The client runs in a JVM that has a hosts file of its own. */
@Tag("slow")
class OneNameTest {
  private static final String FIRST = "127.0.0.1";
  private static final String SECOND = "127.0.0.2";

  @TempDir Path folder;
  private final List<ServerCnxnFactory> servers = new ArrayList<>();
  private ServerSocket second;
  private int port;

  @BeforeEach
  void startFirstServer() throws Exception {
    port = startServer(FIRST, 0);
    try {
      second = new ServerSocket(port, 50, InetAddress.getByName(SECOND));
    } catch (BindException e) {
      abort("this machine has only one loopback address");
    }
  }

  @AfterEach
  void stopServers() throws IOException {
    servers.forEach(ServerCnxnFactory::shutdown);
    if (second != null) {
      second.close();
    }
  }

  @Test
  void aSilentAddressIsNamedAndNeverTriedTwiceInARow() throws Exception {
    assertThat(client())
        .contains(
            "zk:%s (%s): no answer, so start this server or take its address out of the name"
                .formatted(port, SECOND),
            "repeated addresses: 0",
            "first addresses: 2",
            "clusters: []");
  }

  @Test
  void separateServersAreRefused() throws Exception {
    second.close();
    startServer(SECOND, port);

    assertThat(client()).contains("form no ensemble", "(" + FIRST + ")", "(" + SECOND + ")");
  }

  private int startServer(String address, int wanted) throws Exception {
    ServerCnxnFactory server =
        ServerCnxnFactory.createFactory(new InetSocketAddress(address, wanted), 0);
    servers.add(server);
    Path data = Files.createDirectory(folder.resolve(address));
    server.startup(new ZooKeeperServer(data.toFile(), data.toFile(), 2_000));
    return server.getLocalPort();
  }

  private String client() throws Exception {
    Path hosts = Files.write(folder.resolve("hosts"), List.of(FIRST + " zk", SECOND + " zk"));
    List<String> flags = List.of("-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts);
    return ChildJvm.run(
            folder.resolve("client.log"),
            new ProcessBuilder(ChildJvm.command(flags, Client.class.getName(), "zk:" + port)))
        .output();
  }

  /** Prints what a client finds behind the name. */
  public static final class Client {
    private Client() {}

    public static void main(String[] arguments) {
      try {
        System.out.println("clusters: " + ZooKeeperClusterClient.builder(arguments[0]).clusters());
      } catch (HaException e) {
        System.out.println(e.getMessage());
      }
      ZooKeeperOptions options = ZooKeeperOptions.of(arguments[0], "shop");
      System.out.println(ConnectionTrial.explain(options));
      EnsembleServers order = options.servers();
      InetSocketAddress last = order.next(0);
      int repeated = 0;
      for (int attempt = 0; attempt < 20; attempt++) {
        InetSocketAddress next = order.next(0);
        repeated += next.equals(last) ? 1 : 0;
        last = next;
      }
      System.out.println("repeated addresses: " + repeated);
      long first = Stream.generate(() -> options.servers().next(0)).limit(40).distinct().count();
      System.out.println("first addresses: " + first);
    }
  }
}
