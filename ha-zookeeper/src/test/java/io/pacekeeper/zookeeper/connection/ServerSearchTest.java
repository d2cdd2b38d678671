package io.pacekeeper.zookeeper.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.LayerUser;
import io.pacekeeper.zookeeper.fixture.TcpProxy;
import io.pacekeeper.zookeeper.fixture.TlsServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerSearchTest {

  @TempDir Path folder;

  @Test
  void aClientGoesStraightToTheServerThatServes() {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      assertThat(reconnects(server.connectString(), Map.of(), 2)).hasSize(2);
    }
  }

  @Test
  @Tag("thorough")
  void aWriteFollowsSoonAfterAServerIsBack() throws Exception {
    try (EmbeddedZooKeeper plain = new EmbeddedZooKeeper(folder.resolve("plain"));
        TlsServer tls = TlsServer.start(folder)) {
      plain.start();
      for (List<Long> millis :
          List.of(
              reconnects(plain.connectString(), Map.of(), 11),
              reconnects(tls.connectString(), tls.clientProperties(), 11))) {
        System.out.println("milliseconds until a write: " + millis);
        assertThat(millis.get(5)).isLessThan(500);
      }
    }
  }

  @Test
  void theClientStillHasTheFieldThatSkipsItsSleep() throws Exception {
    assertThat(
            Class.forName("org.apache.zookeeper.ClientCnxn$SendThread")
                .getDeclaredField("isFirstConnect")
                .getType())
        .isEqualTo(boolean.class);
  }

  /** One address works at times, one is silent, and one refuses. Returns sorted milliseconds. */
  private static List<Long> reconnects(String server, Map<String, String> properties, int count) {
    try (TcpProxy good = new TcpProxy(server);
        TcpProxy silent = new TcpProxy(server);
        TcpProxy dead = new TcpProxy(server)) {
      silent.freeze();
      dead.refuse();
      String all =
          String.join(",", good.connectString(), silent.connectString(), dead.connectString());
      ZooKeeperOptions options = ZooKeeperOptions.of(all, "shop").withPeers(Duration.ofSeconds(3));
      for (Map.Entry<String, String> property : properties.entrySet()) {
        options = options.withProperty(property.getKey(), property.getValue());
      }
      List<Long> millis = new ArrayList<>();
      try (LayerUser user = new LayerUser(options).connect()) {
        long session = user.session();
        for (int i = 0; i < count; i++) {
          good.refuse();
          user.awaitDisconnected();
          long begun = System.nanoTime();
          good.heal();
          assertThat(user.awaitConnected()).isEqualTo(session);
          user.committed(new Transaction.Create(DocumentKey.node("n" + i), NodeDocument.EMPTY));
          millis.add(Duration.ofNanos(System.nanoTime() - begun).toMillis());
        }
      }
      if (properties.isEmpty()) {
        assertThat(silent.isUsed()).as("the client has tried the silent server").isFalse();
      }
      return millis.stream().sorted().toList();
    }
  }
}
