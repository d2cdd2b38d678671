package consumer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lettuce.core.RedisClient;
import io.lettuce.core.resource.EpollProvider;
import io.netty.util.Version;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.TreeMap;

/**
 * Pings a fake Redis server with Lettuce. The argument says whether the application has Netty's
 * epoll transport on its class path.
 */
public final class Ping {
  private Ping() {}

  /**
   * Throws if Netty's versions are mixed, if the ping fails, or if Lettuce's use of epoll does not
   * match the argument.
   */
  public static void main(String[] args) throws IOException {
    requireOneNetty();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        RedisClient client = RedisClient.create("redis://127.0.0.1:" + server.getLocalPort())) {
      Thread redis = new Thread(() -> serve(server));
      redis.setDaemon(true);
      redis.start();
      System.out.println("consumer: " + client.connect().sync().ping());
    }
    if (EpollProvider.isAvailable() != Boolean.parseBoolean(args[0])) {
      throw new AssertionError("Lettuce must use epoll only if the application has brought it");
    }
  }

  /** A ping without TLS can work with a mix, too. */
  private static void requireOneNetty() {
    Map<String, String> versions = new TreeMap<>();
    Version.identify().forEach((jar, version) -> versions.put(jar, version.artifactVersion()));
    System.out.println("consumer: " + versions);
    // Lettuce does not ask for these, so they may keep Pacekeeper's version.
    versions.keySet().removeIf(jar -> jar.endsWith("-epoll"));
    if (versions.values().stream().distinct().count() != 1) {
      throw new AssertionError("Netty's jars must have one version: " + versions);
    }
  }

  private static void serve(ServerSocket server) {
    try (Socket client = server.accept()) {
      BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
      for (String head = in.readLine(); head != null; head = in.readLine()) {
        // A Redis request consists of its number of words, then the length and text of each word.
        in.readLine();
        String command = in.readLine();
        for (int lines = 2 * (Integer.parseInt(head.substring(1)) - 1); lines > 0; lines--) {
          in.readLine();
        }
        String answer =
            switch (command) {
              case "HELLO" -> "-ERR unknown command 'HELLO'";
              case "PING" -> "+PONG";
              default -> "+OK";
            };
        client.getOutputStream().write((answer + "\r\n").getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
