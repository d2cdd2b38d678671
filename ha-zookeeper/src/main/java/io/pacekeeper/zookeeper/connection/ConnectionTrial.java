package io.pacekeeper.zookeeper.connection;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.apache.zookeeper.common.X509Exception.SSLContextException;
import org.jspecify.annotations.Nullable;

/** Finds out why no server grants a session. ZooKeeper's client only logs the reason. */
public final class ConnectionTrial {
  private static final int TIMEOUT_MILLIS = 1_000;

  /** The four-letter command that servers allow by default. */
  private static final String COMMAND = "srvr";

  private static final Pattern RESET =
      Pattern.compile("(?i)broken pipe|connection reset|not connected");

  private static final String NO_SESSION = "the server answers, but grants no session";

  /** The server only logs the reason, so this message lists the likely ones. */
  private static final String CLOSES =
      "the server closes the connection at once: this host has probably used up the server's"
          + " maxClientCnxns, or only one side uses TLS";

  /** A server that refuses a certificate may close the connection before its alert is read. */
  private static final String CLOSES_TLS =
      "the server closes the connection at once: it refuses this client's certificate, or does not"
          + " use TLS on this port, or this host has used up the server's maxClientCnxns";

  /**
   * The result of a trial.
   *
   * @param text the outcome for each server
   * @param serving whether a server works
   */
  public record Finding(String text, boolean serving) {}

  private ConnectionTrial() {}

  /** Tries all servers in parallel, and describes the outcome. Takes at most two seconds. */
  public static String explain(ZooKeeperOptions options) {
    return find(options).text();
  }

  /** Like {@link #explain}, but runs in the background. */
  public static CompletableFuture<Finding> begin(ZooKeeperOptions options) {
    return CompletableFuture.supplyAsync(() -> find(options), ConnectionTrial::run);
  }

  private static Finding find(ZooKeeperOptions options) {
    List<InetSocketAddress> servers =
        new ConnectStringParser(options.connectString()).getServerAddresses().stream().toList();
    Duration timeout = Duration.ofMillis(2L * TIMEOUT_MILLIS);
    return finding(servers, askAll(servers, server -> tryOut(server, options), timeout));
  }

  /** Asks servers in parallel, and returns their answers in order, "no answer" for late ones. */
  static List<String> askAll(
      List<InetSocketAddress> servers,
      Function<InetSocketAddress, String> question,
      Duration timeout) {
    long until = System.nanoTime() + timeout.toNanos();
    List<FutureTask<String>> asked =
        servers.stream().map(server -> new FutureTask<>(() -> question.apply(server))).toList();
    asked.forEach(ConnectionTrial::run);
    return asked.stream().map(one -> answer(one, until)).toList();
  }

  private static String answer(FutureTask<String> asked, long untilNanos) {
    try {
      return asked.get(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      return "no answer";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "no answer";
    }
  }

  private static Finding finding(List<InetSocketAddress> servers, List<String> results) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < servers.size(); i++) {
      if (servers.size() > 1) {
        InetSocketAddress server = servers.get(i);
        text.append(i == 0 ? "" : "; ").append(server.getHostString()).append(':');
        text.append(server.getPort()).append(": ");
      }
      text.append(results.get(i));
    }
    return new Finding(text.toString(), results.contains(NO_SESSION));
  }

  private static void run(Runnable trial) {
    Thread thread = new Thread(trial, "ha-zookeeper-trial");
    thread.setDaemon(true);
    thread.start();
  }

  private static String tryOut(InetSocketAddress server, ZooKeeperOptions options) {
    String closes = options.usesTls() ? CLOSES_TLS : CLOSES;
    try {
      String host = server.getHostString();
      // Older clients lack the method that takes the settings, which only TLS needs.
      String answer =
          options.usesTls()
              ? FourLetterWordMain.send4LetterWord(
                  host, server.getPort(), COMMAND, options.clientConfig(), TIMEOUT_MILLIS)
              : FourLetterWordMain.send4LetterWord(
                  host, server.getPort(), COMMAND, false, TIMEOUT_MILLIS);
      if (answer.contains("not currently serving requests")) {
        return "the server has no quorum";
      } else if (answer.isEmpty()) {
        return closes;
      }
      return answer.startsWith("Zookeeper version") || answer.startsWith(COMMAND)
          ? NO_SESSION
          : "the server at this address is not ZooKeeper";
    } catch (UnknownHostException e) {
      return "unknown host";
    } catch (IOException e) {
      if (e.getCause() instanceof SocketTimeoutException) {
        return "no answer";
      }
      return wasClosed(e) || wasClosed(e.getCause()) ? closes : sentence(e);
    } catch (SSLContextException | RuntimeException e) {
      return sentence(e);
    } catch (NoSuchMethodError e) {
      return "the cause is unknown, because this ZooKeeper client is too old to ask a server with TLS";
    }
  }

  /** Returns whether the server closed the connection. The message depends on when it did. */
  private static boolean wasClosed(@Nullable Throwable e) {
    return e instanceof EOFException
        || (e instanceof SocketException && RESET.matcher(String.valueOf(e.getMessage())).find());
  }

  /** Returns an exception's message in a form that can continue a sentence. */
  static String sentence(Throwable e) {
    String message = e.getMessage();
    return message == null || message.isEmpty()
        ? e.toString()
        : message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
  }
}
