package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Membership;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Without any declaration, the nodes find out whether a promotion has lost anything. */
class NewPrimaryTest extends OnPostgres {
  private static final Duration LEASE = Duration.ofSeconds(4);
  private static final String HEAD = "select number from pacekeeper.head";

  private final List<Activation> activations = new CopyOnWriteArrayList<>();
  private PostgresServer replica;
  private String both;

  @BeforeEach
  void addReplica() throws Exception {
    activations.clear();
    replica = closing(server.newReplica());
    both = through(server.address() + "," + replica.address()) + "&targetServerType=primary";
  }

  @AfterEach
  void repairServer() throws Exception {
    closeAll();
    server.stop();
    server.start();
  }

  private Shop shop(UnaryOperator<PostgresNode.Builder> options) throws SQLException {
    Shop shop = closing(new Shop(both));
    shop.join(options.apply(node(both, "a")));
    shop.join(options.apply(node(both, "b")));
    shop.hasStoppedAndWithheldNothing();
    return shop;
  }

  private void switchOver() throws Exception {
    server.stop();
    replica.promote();
  }

  /** The replica stays where it is, and the old primary goes on. */
  private void lag(Callable<?> meanwhile) throws Exception {
    replica.stop();
    meanwhile.call();
    server.crash();
    replica.start();
    replica.promote();
  }

  @Test
  void aSwitchoverAndARestartAsPatroniDoesItStopAndWithholdNothing() throws Exception {
    Shop shop = shop(usual -> usual);

    switchOver();
    shop.hasStoppedAndWithheldNothing();

    replica.stop();
    replica.shell("touch data/standby.signal");
    replica.start();
    replica.promote();
    shop.hasStoppedAndWithheldNothing();
  }

  @Test
  @Tag("thorough")
  void aSwitchoverOfAMinuteOnThePromisesOfPeersStopsAndWithholdsNothing() throws Exception {
    Shop shop = shop(usual -> usual.peerPort(0).peerAddress("127.0.0.1"));
    soon()
        .until(() ->
            shop.nodes.stream()
                .noneMatch(node -> node.localStatus().peers().witnesses().isEmpty()));
    awaitCommits(20);

    server.stop();
    soon()
        .atMost(Duration.ofSeconds(70))
        .during(Duration.ofMinutes(1))
        .until(() -> shop.activations.get(0).isValid());
    replica.promote();

    shop.hasStoppedAndWithheldNothing();
  }

  @Test
  void aReplicaThatLacksWhatANodeHasSeenIsARestore() throws Exception {
    Shop shop = shop(usual -> usual);

    lag(() -> {
      shop.activations.get(0).checkpoints().save("offset", "1");
      return null;
    });

    shop.countsItAsARestore();
    assertThat(
            PostgresServer.query(
                both,
                "select convert_from(body, 'UTF8') from pacekeeper.document where kind = 'term'"))
        .singleElement()
        .asString()
        .as("the server has told of it, and not only a later read")
        .contains("newTimeline");
  }

  @Test
  void theWaitForANodeThatStaysAwayIsNamedAndIsPartOfTheHold() throws Exception {
    HaNode node =
        closing(node(both, "a").lease(LEASE).resource(service("ledger", activations)).join());
    nth(0, activations);
    closing(node(url, "b").lease(LEASE).join());
    node.admin().setProperty("max-lease", "8s").apply();

    switchOver();
    long promoted = System.nanoTime();

    soon().until(() -> node.connectionProblem().orElse("").endsWith("has not heard from b"));
    try (PostgresCluster tool = PostgresCluster.connect(both, "shop")) {
      soon().until(() -> tool.status().warnings().toString().contains("has not heard from b"));
    }
    nth(1, activations);
    assertThat(Duration.ofNanos(System.nanoTime() - promoted))
        .isBetween(Duration.ofSeconds(8), Duration.ofSeconds(8).plus(LEASE));
  }

  @Test
  @Tag("thorough")
  void peersThatWaitForALostNodeAreNotCalledLost() throws Exception {
    List<HaNode> nodes =
        Stream.of(node(both, "a"), node(both, "b"), node(url, "c"))
            .map(one -> one.lease(LEASE).peerPort(0).peerAddress("127.0.0.1"))
            .<HaNode>map(one -> closing(one.resource(service("ledger", activations)).join()))
            .toList();
    soon()
        .until(() ->
            nodes.stream().allMatch(one -> one.localStatus().peers().witnesses().size() == 2));
    awaitCommits(20);

    switchOver();

    try (PostgresCluster tool = PostgresCluster.connect(both, "shop")) {
      soon()
          .during(LEASE)
          .untilAsserted(() ->
              assertThat(tool.status().nodes())
                  .extracting(ClusterStatus.NodeStatus::membership)
                  .containsExactly(Membership.PENDING, Membership.PENDING, Membership.UNCLEAN));
      assertThat(tool.status().toText())
          .contains("has not heard from c")
          .doesNotContain("is lost", "pk fence confirm");
    }
  }

  @Test
  @Tag("thorough")
  void thatWaitOutlivesItsConnections() throws Exception {
    TcpProxy network = closing(new TcpProxy(replica.address()));
    closing(
        node(through(server.address() + "," + network.connectString()), "a").lease(LEASE).join());
    closing(node(url, "b").lease(LEASE).join());

    switchOver();

    soon()
        .pollInterval(LEASE.dividedBy(2))
        .until(() -> {
          network.cut();
          return isSettled();
        });
  }

  private boolean isSettled() throws SQLException {
    return PostgresServer.query(both, "select loss is null from pacekeeper.failovers('shop')")
        .contains("t");
  }

  @Test
  @Tag("thorough")
  void aSaveOnAnOldPrimaryThatStillServesThePoolIsNotSkipped() throws Exception {
    HaNode node = closing(node(both, "a").resource(service("ledger", activations)).join());
    Activation ledger = nth(0, activations);
    try (Connection pooled = transaction(both)) {
      server.run("pg_ctl", "stop", "--pgdata=data", "--mode=smart", "--no-wait");
      soon().until(() -> node.connectionProblem().isPresent());
      replica.promote();
      soon().until(this::isSettled);
      ledger.checkpoints().in(pooled).save("offset", "1");
      pooled.commit();
    }

    assertThatThrownBy(() -> saveOffset(List.of(ledger), "2"))
        .hasMessageEndingWith("may have lost the last save");
  }

  @Test
  void theCommitsOfAToolHideNoLoss() throws Exception {
    TcpProxy late = closing(new TcpProxy(replica.address()));
    late.refuse();
    HaNode node =
        closing(
            node(through(server.address() + "," + late.connectString()), "a")
                .resource(service("ledger", activations))
                .join());
    Activation ledger = nth(0, activations);
    lag(() -> {
      ledger.checkpoints().save("offset", "1");
      return null;
    });
    StoreSession tool = attached(both);
    for (int i = 0; i < 100; i++) {
      tool.apply(List.of());
    }

    late.heal();

    soon()
        .until(() ->
            PostgresServer.query(both, "select 1 from pacekeeper.saved where token <> 0")
                .isEmpty());
    node.close();
  }

  @Test
  void versionOneOfTheSchemaCannotTellAndCountsItAsARestore() throws Exception {
    Shop shop = shop(usual -> usual);
    sql(migration(1));

    switchOver();

    shop.countsItAsARestore();
  }

  @Test
  @Tag("thorough")
  void aServiceThatKeepsItsPositionInMemoryStartsAgainIfOnlyItsTransactionIsLost()
      throws Exception {
    // With so long a lease, no renewal reveals the loss.
    closing(
        node(both, "a")
            .lease(Duration.ofSeconds(60))
            .sessionTimeout(Duration.ofMinutes(1))
            .resource(service("blind", activations))
            .resource(service("reading", activations))
            .join());
    nth(1, activations);
    Map<String, Activation> first = Maps.uniqueIndex(activations, Activation::resource);
    saveOffset(first.values(), "1");
    awaitRest();

    lag(() -> saveOffset(first.values(), "2"));
    soon().until(this::isSettled);

    try (Connection work = transaction(both)) {
      Checkpoints read = first.get("reading").checkpoints().in(work);
      assertThat(read.get("offset")).contains("1");
      read.save("offset", "2");
      work.commit();
    }
    assertThatThrownBy(() -> saveOffset(List.of(first.get("blind")), "3"))
        .hasMessageEndingWith("a new primary, which may have lost the last save");
    assertThat(nth(2, activations).checkpoints().get("offset")).contains("1");
    assertThat(first.get("reading").isValid()).isTrue();
  }

  @Test
  @Tag("thorough")
  void theLossOfARunThatItsNodeHasSeenCompleteIsARestore() throws Exception {
    TcpProxy old = closing(new TcpProxy(server.address()));
    Job billing =
        Job.fixedRate(
            "billing",
            Duration.ofDays(1),
            run -> {
              awaitRest();
              replica.stop();
              old.stallIn("checkpoints", 1); // That is the write of its end.
              try (Connection work = transaction(url)) {
                run.complete(work);
                work.commit();
              }
            });
    HaNode node =
        closing(
            node(through(old.connectString() + "," + replica.address()), "a")
                .lease(Duration.ofSeconds(60))
                .sessionTimeout(Duration.ofMinutes(1))
                .resource(billing.exactlyOnce(true).build())
                .join());

    soon().until(old::isStalled);

    old.refuse();
    lag(() -> true);

    soon()
        .ignoreExceptions()
        .until(() -> node.status().warnings().toString().contains("the store went back"));
  }

  /**
   * Returns just after a renewal of a cluster that writes nothing else, and that the replica has.
   */
  private void awaitRest() throws SQLException {
    awaitCommits(1);
    soon().during(Duration.ofSeconds(2)).until(() -> sql(HEAD), sameAsBefore());
    awaitCommits(1);
    awaitReplica();
  }

  private void awaitReplica() {
    String copy = through(replica.address());
    soon().until(() -> PostgresServer.query(copy, HEAD).equals(sql(HEAD)));
  }

  private static <T> Predicate<T> sameAsBefore() {
    AtomicReference<T> last = new AtomicReference<>();
    return value -> value.equals(last.getAndSet(value));
  }

  private String saveOffset(Collection<Activation> services, String offset) throws SQLException {
    try (Connection work = transaction(both)) {
      services.forEach(service -> service.checkpoints().in(work).save("offset", offset));
      work.commit();
    }
    return offset;
  }
}
