package io.pacekeeper.zookeeper.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.connection.EnsembleAnswers.Answer;
import io.pacekeeper.zookeeper.fixture.TlsServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Four-letter words to servers that misbehave, and through TLS. */
@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EnsembleAnswersTest {
  private static final Duration AMPLE = Duration.ofSeconds(10);

  private interface Reply {
    void write(OutputStream out) throws IOException;
  }

  @Test
  void anAnswerWithoutEndIsCutOff() throws IOException {
    Reply endless =
        out -> {
          while (true) {
            out.write(new byte[65_536]);
          }
        };
    assertThat(ask(endless, AMPLE)).isEqualTo(new Answer("", "the answer is larger than 1 MB"));
  }

  @Test
  void theTimeoutIsForTheWholeAnswer() throws IOException {
    Reply dripping =
        out -> {
          while (true) {
            out.write('x');
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
          }
        };
    assertThat(ask(dripping, Duration.ofMillis(100)))
        .isEqualTo(new Answer("", "no answer within 100ms"));
  }

  @Test
  void aServerThatHasNothingToSayHasFailed() throws IOException {
    byte[] noQuorum = "This ZooKeeper instance is not currently serving requests\n".getBytes(UTF_8);

    assertThat(ask(out -> out.write(noQuorum), AMPLE).failure()).endsWith("has no quorum");
    assertThat(ask(out -> {}, AMPLE).failure()).endsWith("without an answer");
  }

  @Test
  @Tag("thorough")
  @Timeout(120)
  void aServerThatTakesOnlyTlsIsAskedWithTheClientsCertificate(@TempDir Path folder)
      throws Exception {
    try (TlsServer server = TlsServer.start(folder)) {
      StoreSettings settings =
          new StoreSettings(
              server.connectString(), null, null, null, null, server.clientProperties());

      EnsembleAnswers answers =
          EnsembleAnswers.ask(settings, List.of("srvr"), Duration.ofSeconds(60));

      assertThat(answers.tls()).isTrue();
      assertThat(answers.servers().get(0).answer("srvr").text()).contains("Mode: standalone");
      assertThat(answers.membership()).isEqualTo(new Answer("", null));
    }
  }

  private static Answer ask(Reply reply, Duration timeout) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread answering =
          new Thread(() -> {
            try (Socket client = server.accept()) {
              client.getInputStream().readNBytes(4);
              reply.write(client.getOutputStream());
            } catch (IOException e) {
              // The client has had enough.
            }
          });
      answering.setDaemon(true);
      answering.start();
      return EnsembleAnswers.send(
          "conf",
          (InetSocketAddress) server.getLocalSocketAddress(),
          new ZKClientConfig(),
          timeout);
    }
  }
}
