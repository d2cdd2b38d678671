package io.pacekeeper.zookeeper.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.document.Transaction.Create;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.LayerUser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a server that says nothing is left for another one, and only then. */
class SilentServerTest {
  private final Queue<Runnable> looks = new ArrayDeque<>();
  private final AtomicInteger silences = new AtomicInteger();
  private final SilenceWatch watch = new SilenceWatch(looks::add, silences::incrementAndGet);

  @Test
  void aServerIsSilentAfterFiveLooksWithoutAnAnswer() {
    watch.asked();
    watch.asked();
    look(4);
    assertThat(silences).hasValue(0);
    look(1);
    assertThat(silences).hasValue(1);
    look(4);
    assertThat(silences).hasValue(1);
    look(1);
    assertThat(silences).as("again, if it did not help").hasValue(2);
  }

  @Test
  void anAttemptToLeaveThatHasNoThreadIsRepeated() {
    Runnable noThread =
        () -> {
          throw new OutOfMemoryError("planted by a test");
        };
    new SilenceWatch(looks::add, noThread).asked();

    assertThatThrownBy(() -> look(5)).isInstanceOf(OutOfMemoryError.class);
    assertThatThrownBy(() -> look(5)).isInstanceOf(OutOfMemoryError.class);
  }

  @Test
  void aServerThatAnswersSlowlyIsNotSilent() {
    watch.asked();
    for (int request = 0; request < 20; request++) {
      watch.asked();
      look(4);
      watch.answered();
    }
    assertThat(silences).hasValue(0);
  }

  @Test
  void nobodyLooksWhileNothingIsAsked() {
    watch.asked();
    watch.answered();
    look(1);
    assertThat(looks).isEmpty();
    watch.asked();
    assertThat(looks).hasSize(1);
  }

  /** The session timeout is far longer, and ZooKeeper's client would wait for two thirds of it. */
  @Test
  @Tag("slow")
  void aSilentServerIsLeftForTheNextWithTheSession(@TempDir Path directory) {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(directory)) {
      server.start();
      try (TcpProxy one = new TcpProxy(server.connectString());
          TcpProxy two = new TcpProxy(server.connectString());
          LayerUser user = new LayerUser(options(one, two)).connect()) {
        long session = user.session();
        TcpProxy used = one.isUsed() ? one : two;
        used.freeze();

        long request =
            user.send(Transaction.of(new Create(DocumentKey.node("a"), NodeDocument.EMPTY)));

        await().atMost(Duration.ofSeconds(10)).until(() -> user.answers(request) == 1);
        assertThat(user.awaitConnected()).isEqualTo(session);
        assertThat(user.committed(new Create(DocumentKey.node("b"), NodeDocument.EMPTY)))
            .hasSize(1);
        assertThat((used == one ? two : one).isUsed()).isTrue();
      }
    }
  }

  private static ZooKeeperOptions options(TcpProxy one, TcpProxy two) {
    return ZooKeeperOptions.of(one.connectString() + "," + two.connectString(), "shop")
        .withServerTimeout(Duration.ofSeconds(2));
  }

  private void look(int times) {
    for (int i = 0; i < times; i++) {
      looks.remove().run();
    }
  }
}
