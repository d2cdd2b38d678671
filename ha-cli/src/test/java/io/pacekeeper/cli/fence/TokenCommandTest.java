package io.pacekeeper.cli.fence;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.jdbc.FencedJdbc;
import io.pacekeeper.jdbc.StaleTokenException;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.store.ClusterClient.WriteResult;
import io.pacekeeper.store.ClusterFollower;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens after ZooKeeper was restored: {@code bank} has one service, that writes to a database. */
@Tag("slow")
class TokenCommandTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path folder;
  private final String database = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final List<Long> accepted = new CopyOnWriteArrayList<>();
  private final List<Long> refused = new CopyOnWriteArrayList<>();
  private EmbeddedZooKeeper zooKeeper;
  private HaNode node;

  @BeforeEach
  void startCluster() throws SQLException {
    try (Connection connection = DriverManager.getConnection(database)) {
      connection.createStatement().execute(FencedJdbc.ddl());
    }
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"), Ports.reserve());
    zooKeeper.start();
    startNode();
    await().atMost(TIMEOUT).until(() -> accepted.size() == 1);
  }

  @AfterEach
  void stopCluster() {
    node.close();
    zooKeeper.close();
  }

  private void startNode() {
    node =
        ZooKeeperNode.builder(zooKeeper.connectString())
            .cluster("bank")
            .node("node1")
            .lease(Duration.ofSeconds(20))
            .startupDelay(Duration.ZERO)
            .companion(Companion.OFF)
            .resource(
                Resource.whileOpen(
                        "ledger",
                        activation -> {
                          claim(activation.fencingToken());
                          return () -> {};
                        })
                    .failureTimeout(Duration.ofMillis(500))
                    .build())
            .join();
  }

  private void claim(long token) throws SQLException {
    try (Connection connection = DriverManager.getConnection(database)) {
      FencedJdbc.of("ledger", token).claim(connection);
      accepted.add(token);
    } catch (StaleTokenException e) {
      refused.add(token);
      throw e;
    }
  }

  /** Two elections are held after the backup; then it is restored, and no node runs. */
  private void restoreABackup() throws IOException {
    node.close();
    backUp();
    for (int election = 2; election <= 3; election++) {
      int expected = election;
      startNode();
      await().atMost(TIMEOUT).until(() -> accepted.size() == expected);
      node.close();
    }
    restore();
  }

  private void backUp() throws IOException {
    zooKeeper.stop();
    copy(folder.resolve("zookeeper"), folder.resolve("backup"));
    zooKeeper.start();
  }

  private void restore() throws IOException {
    Path data = folder.resolve("zookeeper");
    zooKeeper.stop();
    try (Stream<Path> paths = Files.walk(data)) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        Files.delete(path);
      }
    }
    copy(folder.resolve("backup"), data);
    zooKeeper.start();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Path target = to.resolve(from.relativize(path));
        if (Files.isDirectory(path)) {
          Files.createDirectories(target);
        } else {
          Files.copy(path, target, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  private PkCall pk(String... arguments) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString()), arguments);
  }

  private long term() {
    try (ZooKeeperClusterClient client = client()) {
      return client.documents().stream()
          .map(stored -> stored.as(TermDocument.class))
          .filter(document -> document != null)
          .findFirst()
          .orElseThrow()
          .term();
    }
  }

  private ZooKeeperClusterClient client() {
    return ZooKeeperClusterClient.builder(zooKeeper.connectString()).cluster("bank").connect();
  }

  @Test
  @Tag("thorough")
  void whatARestoredClusterWritesIsRefusedUntilTheBaseIsRaisedWhileItRuns() throws Exception {
    restoreABackup();
    long newest = accepted.get(2);
    startNode();
    await().atMost(TIMEOUT).until(() -> !refused.isEmpty());
    assertThat(refused.get(0)).as("a token of the restored cluster").isLessThan(newest);
    assertThat(accepted).hasSize(3);

    Throwable stale = catchThrowable(() -> claim(refused.get(0)));
    PkCall raised = pk(advised("pk token raise", stale.getMessage()));

    assertThat(raised.err()).isEmpty();
    assertThat(raised.out()).startsWith("every new token is larger than ");
    await().atMost(TIMEOUT).until(() -> accepted.size() == 4);
    assertThat(accepted).isSorted();
    assertThat(OrderNumber.ofToken(accepted.get(3)).term()).isEqualTo(term());
    assertThatThrownBy(() -> claim(newest)).isInstanceOf(StaleTokenException.class);
  }

  @Test
  @Tag("thorough")
  void aBaseThatIsRaisedBeforeTheNodesStartIsBelowTheirFirstToken() throws Exception {
    restoreABackup();
    long newest = accepted.get(2);

    PkCall raised = pk("token", "raise", "--above", Long.toString(newest));

    assertThat(raised.out()).hasLineCount(1);
    startNode();
    await().atMost(TIMEOUT).until(() -> accepted.size() == 4);
    assertThat(refused).isEmpty();
    assertThat(accepted.get(3)).isGreaterThan(newest);
  }

  @Test
  void theDcTakesATermAboveTheBaseAndWhatIsActiveIsNotTouched() {
    long term = term();

    PkCall raised = pk("token", "raise", "--above", term + ".4000000000");

    assertThat(raised.err()).isEmpty();
    assertThat(raised.out())
        .isEqualTo(
            """
            every new token is larger than %s (%s)
            if these resources still run, they keep their smaller token until they are restarted: ledger on node1
            """
                .formatted(
                    new OrderNumber(term + 1, 0xFFFF_FFFFL).token(),
                    new OrderNumber(term + 1, 0xFFFF_FFFFL)));
    await().atMost(TIMEOUT).until(() -> term() == term + 2);
    assertThat(pk("status").out()).contains("ledger  Started node1");
    assertThat(accepted).hasSize(1);
  }

  @Test
  @Tag("thorough")
  void whoeverWasDcWritesNothingAfterIt() {
    try (ZooKeeperClusterClient client = client()) {
      Stored before = stored(client);
      assertThat(pk("token", "raise").status()).isEqualTo(ExitStatus.DONE);
      assertThat(
              client.write(
                  Transaction.of(
                      new Transaction.Check(DocumentKey.TERM, before.version()),
                      new Transaction.Check(DocumentKey.CONFIG, 0))))
          .isEqualTo(WriteResult.CONFLICT);
    }
  }

  private static Stored stored(ZooKeeperClusterClient client) {
    return client.documents().stream()
        .filter(document -> document.key().equals(DocumentKey.TERM))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Tag("thorough")
  void aBaseThatIsNoneIsRefusedInOneLineAndChangesNothing() {
    long term = term();
    assertThat(pk("token", "raise", "--above", (term - 1) + ".7"))
        .isEqualTo(
            new PkCall(
                ExitStatus.FAILED,
                "",
                "pk: nothing to raise: the term is "
                    + term
                    + ", so every new token is already larger than "
                    + new OrderNumber(term - 1, 7).token()
                    + " ("
                    + (term - 1)
                    + ".7)\n"));
    assertThat(pk("token", "raise", "--above", Long.toString(Long.MAX_VALUE)))
        .isEqualTo(
            new PkCall(
                ExitStatus.FAILED,
                "",
                "pk: a base of term 2147483647 leaves fewer than 1000000 terms for future"
                    + " elections; nothing was raised\n"));
    assertThat(term()).isEqualTo(term);
    try (ZooKeeperClusterClient client = client()) {
      node.close();
      client.write(
          Transaction.of(new Transaction.Delete(DocumentKey.TERM, stored(client).version())));
    }
    assertThat(pk("token", "raise").err())
        .isEqualTo(
            "pk: cluster bank never had a DC, so it has no tokens yet; start a node first\n");
    zooKeeper.stop();
    PkCall unreachable = pk("token", "raise", "--timeout", "500ms");
    assertThat(unreachable.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(unreachable.err()).contains("cannot be reached").hasLineCount(1);
  }

  @Test
  @Tag("thorough")
  void aNodeAndAFollowerRecoverWhenZooKeeperGoesBackUnderThem() throws Exception {
    backUp();
    await()
        .atMost(TIMEOUT)
        .until(() -> pk("resource", "restart", "ledger").status() == ExitStatus.DONE);
    await().atMost(TIMEOUT).until(() -> accepted.size() == 2);
    try (ZooKeeperClusterClient client = client();
        ClusterFollower follower = client.follower()) {
      follower.next();

      restore();

      await()
          .atMost(TIMEOUT.multipliedBy(2))
          .ignoreExceptions()
          .until(() -> follower.next().status().warnings().toString().contains("went back"));
    }
    await().atMost(TIMEOUT).until(() -> !node.isActive("ledger"));
    assertThat(accepted).hasSize(2);
    assertThat(pk(advised("pk token raise", pk("status").out())).err()).isEmpty();
    await().atMost(TIMEOUT).until(() -> accepted.size() == 3);
    assertThat(refused).isEmpty();
  }

  @Test
  @Tag("thorough")
  void theStatusShowsTheWaitAfterZooKeeperHasLostEverything() throws Exception {
    Files.createDirectory(folder.resolve("backup"));

    restore();

    await()
        .atMost(TIMEOUT.multipliedBy(2))
        .until(() -> pk("status").out().contains("node1") && !node.isActive("ledger"));
    String status = pk("status").out();
    assertThat(status).contains("has lost its data", "nothing starts until about");
    assertThat(pk(advised("pk token raise", status)).err()).isEmpty();
    await().atMost(TIMEOUT).until(() -> accepted.size() == 2);
    assertThat(refused).isEmpty();
  }

  @Test
  @Tag("thorough")
  void aRunThatTheBackupCallsUnfinishedIsRepeatedOnlyOnRequest() throws Exception {
    List<Instant> billed = new CopyOnWriteArrayList<>();
    CountDownLatch backedUp = new CountDownLatch(1);
    Resource billing =
        Job.fixedRate(
                "billing",
                Duration.ofDays(1),
                run -> {
                  billed.add(run.dueTime());
                  backedUp.await();
                })
            .repeatInterrupted(true)
            .build();
    node.add(billing);
    await().atMost(TIMEOUT).until(() -> billed.size() == 1);
    backUp();
    backedUp.countDown();
    node.close();
    restore();

    assertThat(pk("token", "raise").err()).isEmpty();
    startNode();
    node.add(billing);

    // The backup says that the run may outlive its lease, but its JVM has left.
    await().atMost(TIMEOUT).until(() -> pk("status").out().contains("job billing waits to start"));
    assertThat(pk(advised("pk fence confirm", pk("status").out())).err()).isEmpty();
    await().atMost(TIMEOUT).until(() -> pk("status").out().contains("job billing withholds"));
    await()
        .atMost(TIMEOUT)
        .until(() -> pk("job", "history", "billing").out().contains("may have run"));
    assertThat(billed).hasSize(1);
    assertThat(pk("job", "run", "billing").err()).isEmpty();
    await().atMost(TIMEOUT).until(() -> billed.size() == 2);
    assertThat(billed).containsOnly(billed.get(0));
  }
}
