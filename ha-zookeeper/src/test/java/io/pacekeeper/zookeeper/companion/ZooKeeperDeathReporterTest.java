package io.pacekeeper.zookeeper.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ElectedDocument;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.runtime.companion.DeathReporter;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.LayerUser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deaths that are written to a real server. */
@Tag("slow")
class ZooKeeperDeathReporterTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final DocumentKey LEASE = DocumentKey.lease("node1");
  private static final DocumentKey PLAN = DocumentKey.plan("node1");
  private static final DocumentKey ORDERS = DocumentKey.orders("node2");
  private static final TermDocument TERM = new TermDocument(1, "node2", "i2");
  private static final DocumentKey FENCING = DocumentKey.fencing("node1");

  @TempDir static Path folder;
  private static EmbeddedZooKeeper server;

  private final List<String> words = Collections.synchronizedList(new ArrayList<>());
  private volatile String obstacle = "nothing was said";
  private final DeathReporter.Log log =
      new DeathReporter.Log() {
        @Override
        public void obstacle(String reason) {
          obstacle = reason;
        }

        @Override
        public void say(String sentence) {
          words.add(sentence);
        }

        @Override
        public void warn(String sentence) {
          words.add("WARN " + sentence);
        }
      };

  @BeforeAll
  static void startServer() {
    server = new EmbeddedZooKeeper(folder, Ports.reserve());
    server.start();
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  private static ZooKeeperOptions options(String cluster) {
    return ZooKeeperOptions.of(server.connectString(), cluster);
  }

  /**
   * Creates a reporter from settings that were converted to text and back, as on their way to a
   * real companion.
   */
  private static ZooKeeperDeathReporter record(ZooKeeperOptions options) {
    return new ZooKeeperDeathReporter(
        CompanionSettings.of(new CompanionSettings("node1", options).toMap()));
  }

  private static long soon() {
    return System.nanoTime() + TIMEOUT.toNanos();
  }

  private static LeaseDocument lease(State state, String incarnation) {
    return new LeaseDocument(state, incarnation, Duration.ofSeconds(20), Duration.ofSeconds(2));
  }

  private static @Nullable Stored read(LayerUser user, DocumentKey key) {
    return user.readAll().stream().filter(one -> one.key().equals(key)).findFirst().orElse(null);
  }

  private static void assertConfirmed(LayerUser user, State state, int version) {
    Stored lease = read(user, LEASE);
    assertThat(lease.document()).isEqualTo(lease(state, "i1"));
    assertThat(lease.version()).isEqualTo(version);
    assertEvidence(user);
  }

  private static void assertEvidence(LayerUser user) {
    assertThat(read(user, FENCING).as(FencingDocument.class).confirmations())
        .singleElement()
        .satisfies(one -> {
          assertThat(one.incarnation()).isEqualTo("i1");
          assertThat(one.means()).isEqualTo(Means.COMPANION);
        });
  }

  @Test
  void theEvidenceSaysWhyTheJvmWasKilled() {
    try (LayerUser user = new LayerUser(options("killed")).connect();
        ZooKeeperDeathReporter record = record(options("killed"))) {
      user.committed(new Transaction.Create(LEASE, lease(State.HELD, "i1")));

      record.explain("its companion has killed the JVM: it was paused");
      record.confirm("i1", soon());

      assertThat(read(user, FENCING).as(FencingDocument.class).confirmations())
          .extracting(FencingDocument.Confirmation::detail)
          .containsExactly("its companion has killed the JVM: it was paused");
    }
  }

  @Test
  void aLeaseThatIsHeldIsEndedAndTheEvidenceWritten() {
    try (LayerUser user = new LayerUser(options("held")).connect();
        ZooKeeperDeathReporter record = record(options("held"))) {
      user.committed(new Transaction.Create(LEASE, lease(State.HELD, "i1")));
      record.open(log);
      await().atMost(TIMEOUT).until(() -> !words.isEmpty());
      assertThat(words).singleElement().asString().startsWith("ready to write to ");
      assertThat(record.confirm("i1", soon()))
          .contains("is confirmed dead, and its lease has ended");
      assertConfirmed(user, State.DEAD, 1);
      assertThat(record.confirm("i1", soon())).contains("needs no confirmation");
      assertConfirmed(user, State.DEAD, 1);
    }
  }

  @Test
  void anotherIncarnationsLeaseIsLeftAlone() {
    try (LayerUser user = new LayerUser(options("another")).connect();
        ZooKeeperDeathReporter record = record(options("another"))) {
      user.committed(new Transaction.Create(LEASE, lease(State.HELD, "i2")));
      record.confirm("i1", soon());
      assertThat(read(user, LEASE).document()).isEqualTo(lease(State.HELD, "i2"));
      assertThat(read(user, LEASE).version()).isZero();
      assertEvidence(user);
    }
  }

  /**
   * A renewal of the lease that the JVM has sent may still reach ZooKeeper after the JVM is gone.
   */
  @Test
  void aLeaseThatMovesMeanwhileIsReadAgain() {
    try (LayerUser user = new LayerUser(options("moves")).connect();
        ZooKeeperDeathReporter record = record(options("moves"))) {
      user.committed(new Transaction.Create(LEASE, lease(State.HELD, "i1")));
      CompletableFuture<String> confirming =
          CompletableFuture.supplyAsync(() -> record.confirm("i1", soon()));
      int version = 0;
      while (version < 300
          && user.commit(new Transaction.Set(LEASE, version, lease(State.HELD, "i1")))
              instanceof Input.Committed) {
        version++;
      }
      assertThat(confirming.orTimeout(30, TimeUnit.SECONDS).join()).contains("confirmed dead");
      assertThat(read(user, LEASE).document()).isEqualTo(lease(State.DEAD, "i1"));
      assertEvidence(user);
    }
  }

  @Test
  void anOutageIsWaitedForUntilTheTimeout() {
    try (LayerUser user = new LayerUser(options("outage")).connect()) {
      user.committed(new Transaction.Create(LEASE, lease(State.HELD, "i1")));
    }
    try (ZooKeeperDeathReporter record = record(options("outage"))) {
      server.stop();
      assertThat(record.confirm("i1", System.nanoTime() + Duration.ofMillis(300).toNanos()))
          .contains("could not be written: ZooKeeper could not be reached");
      CompletableFuture<String> confirming =
          CompletableFuture.supplyAsync(() -> record.confirm("i1", soon()));
      server.start();
      assertThat(confirming.orTimeout(30, TimeUnit.SECONDS).join()).contains("confirmed dead");
    }
    try (LayerUser user = new LayerUser(options("outage")).connect()) {
      assertConfirmed(user, State.DEAD, 1);
    }
  }

  @Test
  void credentialsAreHandedOnAndWithoutThemNothingIsWritten() {
    ZooKeeperOptions known =
        options("secret").withCredentials(Credentials.of("ann", "s e\u00e7ret".toCharArray()));
    try (LayerUser user = new LayerUser(known).connect()) {
      user.committed(new Transaction.Create(LEASE, lease(State.HELD, "i1")));
      try (ZooKeeperDeathReporter stranger = record(options("secret"))) {
        assertThat(stranger.confirm("i1", soon()))
            .contains("could not be written: permission denied");
      }
      try (ZooKeeperDeathReporter record = record(known)) {
        record.confirm("i1", soon());
      }
      assertConfirmed(user, State.DEAD, 1);
    }
  }

  @Test
  void itSaysWhyItHasNoSession() {
    try (ZooKeeperDeathReporter record =
        record(ZooKeeperOptions.of("127.0.0.1:" + Ports.reserve(), "away"))) {
      record.open(log);

      await().atMost(TIMEOUT).until(() -> obstacle.contains("no session"));
      assertThat(obstacle).containsIgnoringCase("refused");
    }
  }

  @Test
  void itSaysWheneverItHasNoSession() {
    try (LayerUser user = new LayerUser(options("cut")).connect();
        TcpProxy network = new TcpProxy(server.connectString());
        ZooKeeperDeathReporter record =
            record(ZooKeeperOptions.of(network.connectString(), "cut"))) {
      network.loseAnswers();
      record.open(log);
      assertThat(obstacle).isEqualTo(DeathReporter.CONNECTING);
      await().atMost(TIMEOUT).until(() -> obstacle.contains("no session"));
      network.heal();
      await().atMost(TIMEOUT).until(() -> obstacle.isEmpty());

      await().atMost(TIMEOUT).until(() -> String.valueOf(words).contains("ready to write"));
      network.refuse();
      await().atMost(TIMEOUT).until(() -> !obstacle.isEmpty());

      network.heal();
      await().atMost(TIMEOUT).until(() -> obstacle.isEmpty());
      assertThat(user.readAll()).isEmpty();
    }
  }

  @Test
  void theRightToReadIsNotEnough() throws Exception {
    ZooKeeperOptions known =
        options("reader").withCredentials(Credentials.of("ann", "secret".toCharArray()));
    try (LayerUser user = new LayerUser(known).connect();
        ZooKeeperDeathReporter record = record(known)) {
      String root = known.paths().root();
      List<ACL> list = user.handle().getACL(root, new Stat());
      list.get(0).setPerms(Perms.READ | Perms.ADMIN);
      user.handle().setACL(root, list, -1);

      record.open(log);
      await().atMost(TIMEOUT).until(() -> obstacle.equals("it needs the role node"));

      list.get(0).setPerms(Perms.ALL);
      user.handle().setACL(root, list, -1);
      await().atMost(TIMEOUT).until(() -> obstacle.isEmpty());
      assertThat(user.handle().exists(root, false).getVersion()).isZero();
    }
  }

  private static OrdersDocument orders(int number, int starts) {
    OrderNumber order = new OrderNumber(1, number);
    return new OrdersDocument(
        "i2",
        order,
        IntStream.range(0, starts)
            .mapToObj(i ->
                new OrderedAction(
                    order.token(),
                    Operation.START,
                    "orders-shard-" + i,
                    List.of(),
                    "inactive",
                    /* locks= */ false,
                    /* migrates= */ false,
                    /* state= */ null,
                    /* whenIdle= */ false))
            .toList(),
        new TreeSet<>(),
        false);
  }

  private static PlanDocument plan(String incarnation, int starts) {
    return new PlanDocument(
        incarnation,
        TERM,
        new OrderNumber(1, 2),
        new TreeMap<>(Map.of(DocumentKey.TERM, 0, DocumentKey.elected("node2"), 0, ORDERS, 0)),
        new TreeMap<>(Map.of("node2", orders(2, starts))),
        null,
        false);
  }

  /**
   * Stores a cluster of two nodes. The surviving node's orders are so large that they are stored in
   * several parts.
   */
  private static void storeCluster(LayerUser user, String incarnation) {
    user.committed(
        new Transaction.Create(LEASE, lease(State.HELD, incarnation)),
        new Transaction.Create(DocumentKey.TERM, TERM),
        new Transaction.Create(DocumentKey.elected("node2"), new ElectedDocument(1, "i2")),
        new Transaction.Create(ORDERS, orders(1, 2_000)));
  }

  private void storePlan(LayerUser user, ZooKeeperDeathReporter record) {
    storeCluster(user, "i1");
    record.open(log);
    user.committed(new Transaction.Create(PLAN, plan("i1", 1_000)));
    await().atMost(TIMEOUT).until(() -> record.hasPlan("i1"));
  }

  @Test
  void aPlanIsCopiedInTheTransactionThatEndsTheLease() {
    try (LayerUser user = new LayerUser(options("plan")).connect();
        ZooKeeperDeathReporter record = record(options("plan"))) {
      storePlan(user, record);
      assertThat(record.hasPlan("another")).isFalse();

      assertThat(record.confirm("i1", soon())).endsWith("its succession plan is in use");

      assertConfirmed(user, State.DEAD, 1);
      assertThat(read(user, ORDERS))
          .extracting(Stored::document, Stored::modified)
          .containsExactly(orders(2, 1_000), read(user, LEASE).modified());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("thorough")
  void aDeathIsConfirmedAfterTheStoreWentBack(boolean planned, @TempDir Path data)
      throws IOException {
    try (EmbeddedZooKeeper own = new EmbeddedZooKeeper(data, Ports.reserve())) {
      own.start();
      ZooKeeperOptions options =
          ZooKeeperOptions.of(own.connectString(), "back")
              .withSessionTimeout(Duration.ofSeconds(4));
      try (ZooKeeperDeathReporter record = record(options)) {
        try (LayerUser user = new LayerUser(options).connect()) {
          // Raise ZooKeeper's transaction id, so that the restored server does not reach the same
          // id again during the test.
          for (int i = 0; i < 100; i++) {
            user.commit(new Transaction.Check(LEASE, 0));
          }
          storePlan(user, record);
        }
        own.stop();
        await().atMost(TIMEOUT).until(() -> !obstacle.isEmpty());
        MoreFiles.deleteDirectoryContents(data, RecursiveDeleteOption.ALLOW_INSECURE);
        own.start();
        try (LayerUser user = new LayerUser(options).connect()) {
          storeCluster(user, "i3");
          if (planned) {
            user.committed(new Transaction.Create(PLAN, plan("i3", 1)));
            await().atMost(TIMEOUT).until(() -> record.hasPlan("i3"));
          }

          assertThat(record.confirm("i3", soon()))
              .contains(planned ? "its succession plan is in use" : "its lease has ended");
        }
      }
    }
  }

  @Test
  void withAVoidPlanOnlyTheEvidenceIsWritten() {
    try (LayerUser user = new LayerUser(options("void")).connect();
        ZooKeeperDeathReporter record = record(options("void"))) {
      storePlan(user, record);
      user.committed(new Transaction.Set(DocumentKey.TERM, 0, new TermDocument(2, "node3", "i3")));

      record.confirm("i1", soon());

      assertConfirmed(user, State.DEAD, 1);
      assertThat(read(user, ORDERS).version()).isZero();
    }
  }

  @Test
  void aPlanThatIsTooLargeForTheCompanionIsNotUsed() {
    try (LayerUser user = new LayerUser(options("large")).connect();
        ZooKeeperDeathReporter record = record(options("large"))) {
      storePlan(user, record);
      user.committed(new Transaction.Set(PLAN, 0, plan("i1", 6_000)));

      await().during(Duration.ofMillis(500)).atMost(TIMEOUT).until(() -> !record.hasPlan("i1"));
      record.confirm("i1", soon());

      assertConfirmed(user, State.DEAD, 1);
    }
  }
}
