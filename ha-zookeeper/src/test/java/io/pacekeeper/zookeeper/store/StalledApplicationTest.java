package io.pacekeeper.zookeeper.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.LayerUser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** The application blocks what all code in a JVM shares. */
@Isolated
@Tag("slow")
class StalledApplicationTest {
  private final CompletableFuture<Void> flows = new CompletableFuture<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.pacekeeper");
  private final AppenderBase<ILoggingEvent> stalled =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          flows.join();
        }
      };

  @AfterEach
  void release() {
    flows.complete(null);
    logger.detachAppender(stalled);
  }

  @Test
  void aSilentServerIsLeftWhileTheLogAndTheTimerOfTheJdkAreBlocked(@TempDir Path directory) {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(directory)) {
      server.start();
      try (TcpProxy one = new TcpProxy(server.connectString());
          TcpProxy two = new TcpProxy(server.connectString());
          LayerUser user = new LayerUser(options(one, two)).connect()) {
        stalled.start();
        logger.addAppender(stalled);
        CompletableFuture.delayedExecutor(0, TimeUnit.SECONDS, Runnable::run).execute(flows::join);

        (one.isUsed() ? one : two).freeze();
        user.read();

        await().atMost(Duration.ofSeconds(30)).until(user::wasDisconnected);
        user.awaitConnected();
        assertThat(user.readAll()).isEmpty();
      }
    }
  }

  /** With this session, ZooKeeper's client would leave the server only after 40 s. */
  private static ZooKeeperOptions options(TcpProxy one, TcpProxy two) {
    return ZooKeeperOptions.of(one.connectString() + "," + two.connectString(), "shop")
        .withSessionTimeout(Duration.ofMinutes(1))
        .withServerTimeout(Duration.ofSeconds(2));
  }
}
