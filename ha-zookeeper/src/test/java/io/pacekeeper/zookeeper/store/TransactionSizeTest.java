package io.pacekeeper.zookeeper.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.document.Transaction.Create;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.connection.Identity;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.LayerUser;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to a transaction that is nearly, or just, too large for the server. */
class TransactionSizeTest {
  private static final Credentials ANN = Credentials.of("ann", "secret".toCharArray());
  private static final int CREATED = 10;

  /** To a server that gets more than it takes the connection is lost, and nobody is told why. */
  @Test
  void aTransactionIsRefusedFromTheFirstByteOnThatTheServerWouldNotTake(@TempDir Path directory) {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(directory)) {
      server.start();
      ZooKeeperOptions options =
          ZooKeeperOptions.of(server.connectString(), "shop")
              .withCredentials(ANN)
              .withIdentities(manyNodes());
      try (LayerUser user = new LayerUser(options).connect()) {
        // The transaction compares the access document as soon as it is known.
        await().until(() -> user.access().from() != null);
        int room = (int) (options.largestRequest() - size(options, user, transaction(0)));
        assertThat(user.answer(user.send(transaction(room + 1))))
            .isInstanceOfSatisfying(
                Input.Refused.class,
                refused ->
                    assertThat(refused.reason())
                        .contains("has 1048576 bytes, and ZooKeeper accepts 1048575")
                        .contains("jute.maxbuffer"));
        assertThat(user.answer(user.send(transaction(room)))).isInstanceOf(Input.Committed.class);
        assertThat(user.wasDisconnected()).isFalse();
      }
    }
  }

  /** Every document that is created names all of them. */
  private static List<String> manyNodes() {
    List<String> nodes = new ArrayList<>(List.of(Identity.of(ANN).text()));
    for (int node = 0; node < 50; node++) {
      nodes.add("digest:node-" + node + "-of-the-operations-department:" + "h".repeat(28));
    }
    return nodes;
  }

  private static long size(ZooKeeperOptions options, LayerUser user, Transaction transaction) {
    return new MultiRequest(options.paths(), new LastReadings(), user.access(), transaction).size();
  }

  private static Transaction transaction(int padding) {
    List<Transaction.Step> steps = new ArrayList<>();
    for (int node = 0; node < CREATED; node++) {
      steps.add(new Create(DocumentKey.node("node" + node), NodeDocument.EMPTY));
    }
    // A member is never split.
    String host = "x".repeat(padding);
    steps.add(
        new Create(
            DocumentKey.member("node0"),
            new MemberDocument(
                "i1", host, 1, "0.1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>())));
    return new Transaction(steps);
  }
}
