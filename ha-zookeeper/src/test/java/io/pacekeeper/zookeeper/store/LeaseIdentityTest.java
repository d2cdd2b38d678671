package io.pacekeeper.zookeeper.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.document.Transaction.Create;
import io.pacekeeper.core.document.Transaction.Delete;
import io.pacekeeper.core.document.Transaction.Set;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.LayerUser;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How ZooKeeper tells a lease from an earlier one of the same name. */
class LeaseIdentityTest {
  private static final DocumentKey LEASE = DocumentKey.lease("node1");

  private static EmbeddedZooKeeper server;

  private final ZooKeeperOptions options =
      ZooKeeperOptions.of(server.connectString(), UUID.randomUUID().toString());
  private final String path = options.paths().of(LEASE);
  private final LayerUser paused = new LayerUser(options).connect();
  private final LayerUser others = new LayerUser(options).connect();

  @BeforeAll
  static void startServer(@TempDir Path directory) {
    server = new EmbeddedZooKeeper(directory);
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @AfterEach
  void close() {
    paused.close();
    others.close();
  }

  private static LeaseDocument lease(State state, String incarnation) {
    return new LeaseDocument(state, incarnation, Duration.ofSeconds(20), Duration.ofSeconds(2));
  }

  private static Stored read(LayerUser user) {
    return user.readAll().stream().filter(one -> one.key().equals(LEASE)).findFirst().orElseThrow();
  }

  private static Input write(LayerUser user, Stored read, LeaseDocument lease) {
    return user.answer(
        user.send(Transaction.of(new Set(LEASE, read.version(), lease)).restingOn(read)));
  }

  private List<String> marks() throws Exception {
    return others.handle().getChildren(path, false);
  }

  /** Stores a lease without a mark, as releases up to 0.2.0 do. */
  private Stored joinBeforeTheUpgrade() throws Exception {
    byte[] held = DocumentFormat.bytes(DocumentFormat.write(lease(State.HELD, "i1")));
    paused.handle().create(path, held, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    return read(paused);
  }

  @Test
  void aLateWriteForALeaseWithoutAMarkMakesTheNewOneUnreadableUntilItIsRevoked() throws Exception {
    Stored former = joinBeforeTheUpgrade();
    others.readAll();
    others.committed(new Delete(LEASE, 0));

    others.committed(new Create(LEASE, lease(State.HELD, "i2")));

    assertThat(write(paused, former, lease(State.RELEASED, "i1")))
        .isInstanceOf(Input.Uncertain.class);

    Stored damaged = read(others);
    assertThat(damaged.problem()).isEqualTo("it was written for an earlier lease of that name");
    write(others, damaged, lease(State.REVOKED, "i2"));
    assertThat(read(paused).document()).isEqualTo(lease(State.REVOKED, "i2"));
  }

  @Test
  void aLeaseWhoseMarkWasDeletedByHandIsRenewedOnceItHasBeenRead() throws Exception {
    LeaseDocument held = lease(State.HELD, "i1");
    Stored taken = paused.committed(new Create(LEASE, held)).get(0);
    others.handle().delete(path + "/" + marks().get(0), -1);

    assertThat(write(paused, taken, held)).isInstanceOf(Input.Conflicted.class);
    assertThat(write(paused, read(paused), held)).isInstanceOf(Input.Committed.class);
    assertThat(read(others).document()).isEqualTo(held);
  }

  @Test
  void aMarkBelongsToItsLeaseForAccessListsAndWatches() throws Exception {
    paused.committed(new Create(LEASE, lease(State.HELD, "i1")));
    assertThat(options.paths().keyOf(path + "/" + marks().get(0))).isEqualTo(LEASE);
  }
}
