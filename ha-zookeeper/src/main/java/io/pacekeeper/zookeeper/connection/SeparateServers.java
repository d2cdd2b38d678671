package io.pacekeeper.zookeeper.connection;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ConnectStringParser;
import org.jspecify.annotations.Nullable;

/**
 * Proves that the servers of a connect string form no ensemble. Each would hold a cluster of its
 * own, and run every service. See {@code docs/decisions/0031-separate-servers.md}.
 */
final class SeparateServers {
  private static final Duration OWN_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration OTHERS_TIMEOUT = Duration.ofSeconds(1);
  private static final String STANDALONE = "Mode: standalone";
  private static final Pattern RECEIVED = Pattern.compile("(?m)^Received: (\\d{1,18})$");

  private SeparateServers() {}

  /**
   * Returns why a client must not use its server, or null if nothing is proved. Takes one request
   * if that server is in an ensemble, and at most five seconds.
   */
  static @Nullable String find(ZooKeeperOptions options, @Nullable InetSocketAddress own) {
    if (own == null || !options.hasSeveralServers()) {
      return null;
    }
    String before = ask(options, List.of(own), OWN_TIMEOUT).get(0);
    if (!before.contains(STANDALONE)) {
      return null;
    }
    List<InetSocketAddress> all =
        new ConnectStringParser(options.connectString()).getServerAddresses();
    List<String> answers = ask(options, all, OTHERS_TIMEOUT);
    String after = ask(options, List.of(own), OWN_TIMEOUT).get(0);
    for (int i = 0; i < all.size(); i++) {
      if (isAnother(before, answers.get(i), after)) {
        return ("the ZooKeeper servers form no ensemble, so services would run twice: %s is standalone,"
                + " and %s is another server; put the same server.N lines into each zoo.cfg")
            .formatted(name(own), name(all.get(i)));
      }
    }
    return null;
  }

  /**
   * Returns whether an answer is not from the standalone server that answered before and after it.
   * A server counts each request, so under any address its count lies between those two.
   */
  static boolean isAnother(String before, String answer, String after) {
    long first = received(before);
    long between = received(answer);
    long last = received(after);
    if (first < 0 || between < 0 || last <= first) {
      return false; // A server is away, or has begun to count anew.
    }
    return !answer.contains(STANDALONE) || between <= first || between >= last;
  }

  private static long received(String answer) {
    Matcher line = RECEIVED.matcher(answer);
    return line.find() ? Long.parseLong(line.group(1)) : -1;
  }

  private static List<String> ask(
      ZooKeeperOptions options, List<InetSocketAddress> servers, Duration timeout) {
    return ConnectionTrial.askAll(
        servers,
        server -> EnsembleAnswers.send("srvr", server, options.clientConfig(), timeout).text(),
        timeout);
  }

  private static String name(InetSocketAddress server) {
    return server.getHostString() + ":" + server.getPort();
  }
}
