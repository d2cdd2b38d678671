package io.pacekeeper.zookeeper.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Exception;
import org.jspecify.annotations.Nullable;

/** Finds out why no server grants a session. ZooKeeper's client only logs the reason. */
public final class ConnectionTrial {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final Pattern RESET =
      Pattern.compile("(?i)broken pipe|connection reset|not connected");

  private static final String NO_SESSION = "the server answers, but grants no session";

  private static final String NO_ANSWER = "no answer";

  private static final String READ_ONLY =
      "the server is read-only, because it has no quorum: start or reconnect the other servers";

  private static final String BEHIND =
      "the server has older data than this client has seen: start the servers that have the newest"
          + " data, or after a restore wait a session timeout for a new session";

  private static final String SILENT_ADDRESS =
      "no answer, so start this server or take its address out of the name";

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

  /**
   * Tries all addresses in the background, for at most two seconds, and describes the outcome.
   *
   * @param seenZxid the last transaction that the client has seen
   */
  static CompletableFuture<Finding> begin(ZooKeeperOptions options, long seenZxid) {
    return CompletableFuture.supplyAsync(() -> find(options, seenZxid), ConnectionTrial::run);
  }

  /** Returns the outcome for a client that has never had a session. */
  public static String explain(ZooKeeperOptions options) {
    return find(options, 0).text();
  }

  private static Finding find(ZooKeeperOptions options, long seenZxid) {
    List<Map<InetSocketAddress, String>> entries =
        askAll(options, server -> tryOut(server, options, seenZxid), server -> NO_ANSWER, TIMEOUT);
    return new Finding(
        entries.stream().map(entry -> describe(entry, entries.size() > 1)).collect(joining("; ")),
        entries.stream().anyMatch(entry -> entry.containsValue(NO_SESSION)));
  }

  /** Names the addresses of an entry only if they differ in their outcome. */
  private static String describe(Map<InetSocketAddress, String> outcomes, boolean named) {
    if (Set.copyOf(outcomes.values()).size() == 1) {
      Map.Entry<InetSocketAddress, String> first = outcomes.entrySet().iterator().next();
      return (named ? Addresses.entry(first.getKey()) + ": " : "") + first.getValue();
    }
    StringJoiner text = new StringJoiner("; ");
    outcomes.forEach((server, outcome) ->
        text.add(
            Addresses.describe(server)
                + ": "
                + (outcome.equals(NO_ANSWER) ? SILENT_ADDRESS : outcome)));
    return text.toString();
  }

  /**
   * Asks all addresses in parallel, and returns the answers for each entry of the connect string.
   *
   * @param late gives the answer of an address that takes too long, or of such a name
   */
  static <T> List<Map<InetSocketAddress, T>> askAll(
      ZooKeeperOptions options,
      Function<InetSocketAddress, T> question,
      Function<InetSocketAddress, T> late,
      Duration timeout) {
    long until = System.nanoTime() + timeout.toNanos();
    List<InetSocketAddress> entries =
        new ConnectStringParser(options.connectString()).getServerAddresses();
    // The lookup of one name may hang, and must not hold up the questions to the others.
    List<Future<Map<InetSocketAddress, Future<T>>>> asked =
        entries.stream().map(entry -> submit(() -> askEach(entry, question))).toList();
    List<Map<InetSocketAddress, T>> all = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Map<InetSocketAddress, T> answers = new LinkedHashMap<>();
      answer(asked.get(i), until, Map.of())
          .forEach((server, one) -> answers.put(server, answer(one, until, late.apply(server))));
      all.add(answers.isEmpty() ? Map.of(entries.get(i), late.apply(entries.get(i))) : answers);
    }
    return all;
  }

  private static <T> Map<InetSocketAddress, Future<T>> askEach(
      InetSocketAddress entry, Function<InetSocketAddress, T> question) {
    Map<InetSocketAddress, Future<T>> asked = new LinkedHashMap<>();
    Addresses.of(entry).forEach(server -> asked.put(server, submit(() -> question.apply(server))));
    return asked;
  }

  private static <T> T answer(Future<T> asked, long untilNanos, T late) {
    try {
      return asked.get(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      return late;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return late;
    }
  }

  private static <T> Future<T> submit(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    run(task);
    return task;
  }

  static void run(Runnable trial) {
    Thread.ofPlatform().name("ha-zookeeper-trial").daemon().start(trial);
  }

  private static String tryOut(InetSocketAddress server, ZooKeeperOptions options, long seenZxid) {
    String closes = options.usesTls() ? CLOSES_TLS : CLOSES;
    try {
      String answer = ask(server, options);
      return answer.isEmpty() ? closes : judge(new ServerFacts(server, answer), seenZxid);
    } catch (UnknownHostException e) {
      return "unknown host";
    } catch (IOException e) {
      if (e instanceof SocketTimeoutException || e.getCause() instanceof SocketTimeoutException) {
        return NO_ANSWER;
      }
      String lacksName = new ServerNameCheck(options.clientConfig()).explain(e, server);
      if (lacksName != null) {
        return lacksName;
      }
      return wasClosed(e) || wasClosed(e.getCause()) ? closes : sentence(e);
    } catch (X509Exception | RuntimeException e) {
      return sentence(e);
    }
  }

  /**
   * A server with TLS waits for more than four bytes, and closes the connection only when the
   * client ends its output. That is the second attempt, because some proxies then drop the answer.
   */
  private static String ask(InetSocketAddress server, ZooKeeperOptions options)
      throws IOException, X509Exception {
    ZKClientConfig config = options.clientConfig();
    QuestionSockets sockets =
        new QuestionSockets(config, new ServerNameCheck(config).isLeftToTheJdk());
    try (DeadlineSocket socket =
        new DeadlineSocket(options.usesTls() ? TIMEOUT : TIMEOUT.dividedBy(2))) {
      return text(EnsembleAnswers.write(ServerFacts.COMMAND, server, sockets, socket));
    } catch (SocketTimeoutException e) {
      if (options.usesTls()) {
        throw e;
      }
    }
    try (DeadlineSocket socket = new DeadlineSocket(TIMEOUT.dividedBy(2))) {
      EnsembleAnswers.write(ServerFacts.COMMAND, server, sockets, socket).shutdownOutput();
      return text(socket);
    }
  }

  private static String text(Socket channel) throws IOException {
    return new String(EnsembleAnswers.receive(channel), UTF_8);
  }

  private static String judge(ServerFacts server, long seenZxid) {
    String answer = server.text();
    if (answer.contains("not currently serving requests")) {
      return EnsembleAnswers.NO_QUORUM;
    } else if (server.isReadOnly()) {
      return READ_ONLY;
    } else if (server.lacks(seenZxid)) {
      return BEHIND;
    }
    return answer.startsWith("Zookeeper version") || answer.startsWith(ServerFacts.COMMAND)
        ? NO_SESSION
        : "the server at this address is not ZooKeeper";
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
