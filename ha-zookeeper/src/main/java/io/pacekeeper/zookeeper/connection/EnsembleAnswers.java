package io.pacekeeper.zookeeper.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.StoreSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.X509Exception;
import org.jspecify.annotations.Nullable;

/**
 * What the servers of a connect string say about themselves. No other server is asked, even if
 * these name it.
 *
 * @param tls whether they were asked through TLS
 * @param membership the content of {@code /zookeeper/config}
 */
@ToolApi
public record EnsembleAnswers(boolean tls, Answer membership, List<Server> servers) {
  static final String NO_QUORUM = "the server has no quorum";

  /** Room for the list of some 5,000 connections. */
  private static final int MAX_ANSWER = 1024 * 1024;

  /**
   * The answer to one question.
   *
   * @param text what the server has sent; empty after a failure
   * @param failure why there is no answer, as a part of a sentence; null if there is one
   */
  public record Answer(String text, @Nullable String failure) {
    private static Answer failed(String why) {
      return new Answer("", why);
    }
  }

  /**
   * One server.
   *
   * @param address its host and port, as in the connect string
   * @param answers its answers to four-letter words
   */
  public record Server(String address, Map<String, Answer> answers) {
    /** Returns the answer to a word. */
    public Answer answer(String word) {
      return answers.getOrDefault(word, Answer.failed("it was not sent"));
    }
  }

  /**
   * Reads the membership, and sends four-letter words to each server. A failure is an answer, too.
   *
   * @param timeout how long each answer may take
   */
  public static EnsembleAnswers ask(StoreSettings settings, List<String> words, Duration timeout) {
    ZooKeeperOptions options = options(settings);
    ZKClientConfig config = options.clientConfig();
    List<Server> servers = new ArrayList<>();
    for (InetSocketAddress server :
        new ConnectStringParser(options.connectString()).getServerAddresses()) {
      Map<String, Answer> answers = new HashMap<>();
      Answer last = null;
      for (String word : words) {
        // A server that is away costs one timeout, not one for each word.
        last = last != null && last.failure() != null ? last : send(word, server, config, timeout);
        answers.put(word, last);
      }
      servers.add(new Server(server.getHostString() + ":" + server.getPort(), answers));
    }
    return new EnsembleAnswers(
        config.getBoolean(ZKClientConfig.SECURE_CLIENT), membership(options, timeout), servers);
  }

  private static ZooKeeperOptions options(StoreSettings settings) {
    String servers = settings.address().replaceFirst("^zookeeper://", "");
    ZooKeeperOptions options = ZooKeeperOptions.of(servers, "unnamed");
    for (Map.Entry<String, String> property : settings.properties().entrySet()) {
      options = options.withProperty(property.getKey(), property.getValue());
    }
    Credentials credentials = settings.credentials();
    return credentials == null ? options : options.withCredentials(credentials);
  }

  private static Answer membership(ZooKeeperOptions options, Duration timeout) {
    // The client gives each server its share of the session timeout, and then tries the next.
    Duration usual = options.sessionTimeout();
    Duration connecting = timeout.compareTo(usual) < 0 ? timeout : usual;
    try (DedicatedSession session = new DedicatedSession(options.withSessionTimeout(connecting))) {
      ZooKeeper zooKeeper = session.await(System.nanoTime() + connecting.toNanos());
      if (zooKeeper == null) {
        return late(connecting);
      }
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      zooKeeper.getConfig(
          false,
          (code, path, context, data, stat) ->
              answer.complete(
                  Code.get(code) == Code.OK
                      ? new Answer(data == null ? "" : new String(data, UTF_8), null)
                      : Answer.failed("ZooKeeper answers " + Code.get(code))),
          null);
      return Uninterruptibles.getUninterruptibly(answer, timeout.toMillis(), MILLISECONDS);
    } catch (TimeoutException e) {
      return late(timeout);
    } catch (IOException | ExecutionException e) {
      return Answer.failed(ConnectionTrial.sentence(e));
    }
  }

  /** ZooKeeper's own {@code FourLetterWordMain} limits neither the size nor the whole time. */
  static Answer send(
      String word, InetSocketAddress server, ZKClientConfig config, Duration timeout) {
    return send(word, server, new QuestionSockets(config), timeout);
  }

  static Answer send(
      String word, InetSocketAddress server, QuestionSockets sockets, Duration timeout) {
    DeadlineSocket socket = new DeadlineSocket(timeout);
    try {
      byte[] bytes = receive(write(word, server, sockets, socket));
      String text = new String(bytes, UTF_8);
      if (bytes.length > MAX_ANSWER) {
        return Answer.failed("the answer is larger than 1 MB");
      } else if (text.isEmpty()) {
        sockets.rejected();
        return Answer.failed("the server closes the connection without an answer");
      }
      return text.contains("not currently serving requests")
          ? Answer.failed(NO_QUORUM)
          : new Answer(text, null);
    } catch (UnknownHostException e) {
      return Answer.failed("unknown host");
    } catch (SocketTimeoutException e) {
      return late(timeout);
    } catch (IOException | X509Exception e) {
      if (socket.isConnected() && !socket.isLate()) {
        sockets.rejected();
      }
      return socket.isLate() ? late(timeout) : Answer.failed(ConnectionTrial.sentence(e));
    } finally {
      close(socket);
    }
  }

  /** Connects and sends a word. Returns the socket from which to read the answer. */
  static Socket write(
      String word, InetSocketAddress server, QuestionSockets sockets, DeadlineSocket socket)
      throws IOException, X509Exception {
    socket.setTcpNoDelay(true);
    socket.connect(
        server.isUnresolved()
            ? new InetSocketAddress(server.getHostString(), server.getPort())
            : server,
        socket.millisLeft());
    Socket channel = sockets.secured(socket, server);
    channel.getOutputStream().write(word.getBytes(UTF_8));
    return channel;
  }

  /** Returns the answer, or one byte more than its limit. */
  static byte[] receive(Socket channel) throws IOException {
    return channel.getInputStream().readNBytes(MAX_ANSWER + 1);
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      // Nothing more is read from it.
    }
  }

  private static Answer late(Duration timeout) {
    return Answer.failed("no answer within " + Durations.format(timeout));
  }
}
