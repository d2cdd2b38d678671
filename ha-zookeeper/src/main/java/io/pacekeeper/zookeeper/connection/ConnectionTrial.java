package io.pacekeeper.zookeeper.connection;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.common.X509Exception.SSLContextException;

/** Finds out why no server grants a session: ZooKeeper's client tells that to its log alone. */
public final class ConnectionTrial {
  private static final int TIMEOUT_MILLIS = 1_000;

  /** A command that every server answers unless it was told otherwise. */
  private static final String COMMAND = "srvr";

  private ConnectionTrial() {}

  /** Connects to every server at once, and returns what came of it; takes two seconds at most. */
  public static String explain(ZooKeeperOptions options) {
    List<InetSocketAddress> servers =
        new ConnectStringParser(options.connectString()).getServerAddresses().stream().toList();
    List<CompletableFuture<String>> trials =
        servers.stream()
            .map(
                server ->
                    CompletableFuture.supplyAsync(
                            () -> tryOut(server, options), ConnectionTrial::run)
                        .completeOnTimeout("no answer", 2 * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
            .toList();
    if (servers.size() == 1) {
      return trials.get(0).join();
    }
    StringBuilder result = new StringBuilder();
    for (int i = 0; i < servers.size(); i++) {
      InetSocketAddress server = servers.get(i);
      result.append(i == 0 ? "" : "; ").append(server.getHostString()).append(':');
      result.append(server.getPort()).append(": ").append(trials.get(i).join());
    }
    return result.toString();
  }

  private static void run(Runnable trial) {
    Thread thread = new Thread(trial, "ha-zookeeper-trial");
    thread.setDaemon(true);
    thread.start();
  }

  private static String tryOut(InetSocketAddress server, ZooKeeperOptions options) {
    try {
      String answer =
          FourLetterWordMain.send4LetterWord(
              server.getHostString(),
              server.getPort(),
              COMMAND,
              options.clientConfig(),
              TIMEOUT_MILLIS);
      if (answer.contains("not currently serving requests")) {
        return "the server has no quorum";
      } else if (answer.isEmpty()) {
        return "the server closes the connection: check whether it expects TLS, and its"
            + " maxClientCnxns";
      }
      return answer.startsWith("Zookeeper version") || answer.startsWith(COMMAND)
          ? "the server answers, but grants no session"
          : "what answers there is not ZooKeeper";
    } catch (UnknownHostException e) {
      return "unknown host";
    } catch (IOException e) {
      return e.getCause() instanceof SocketTimeoutException ? "no answer" : sentence(e);
    } catch (SSLContextException | RuntimeException e) {
      return sentence(e);
    }
  }

  /** Returns what an exception says, as a part of a sentence. */
  static String sentence(Throwable e) {
    String message = e.getMessage();
    return message == null || message.isEmpty()
        ? e.toString()
        : message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
  }
}
