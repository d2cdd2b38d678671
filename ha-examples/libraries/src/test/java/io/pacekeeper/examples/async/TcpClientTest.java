package io.pacekeeper.examples.async;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.testkit.junit.TestCluster;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The feed with the real client of Vert.x, whose server is down at first. */
@Tag("slow")
class TcpClientTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void closeVertx() {
    vertx.close().await();
  }

  @Test
  void anOutageOfTheServerHaltsNoJvmAndTheFeedConnectsAfterwards() {
    NetServer former = vertx.createNetServer().connectHandler(socket -> {});
    int port = former.listen(0, "127.0.0.1").await().actualPort();
    SocketAddress address = SocketAddress.inetSocketAddress(port, "127.0.0.1");
    former.close().await();

    try (TestCluster cluster = TestCluster.inMemory(3)) {
      cluster.start(node -> node.resource(new Feed(() -> new TcpClient(vertx, address))));
      cluster.advance(ofMinutes(3));
      assertThat(cluster.activeOn("feed")).isEmpty();

      List<NetSocket> sockets = new CopyOnWriteArrayList<>();
      vertx.createNetServer().connectHandler(sockets::add).listen(address).await();
      cluster.awaitActive("feed");
      await().until(() -> sockets.size() == 1);

      sockets.get(0).close().await();
      cluster.await(() -> sockets.size() == 2);
    }
  }
}
