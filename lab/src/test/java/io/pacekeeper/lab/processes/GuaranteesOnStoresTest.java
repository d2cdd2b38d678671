package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises that need a command or an exact moment, which the fault lab does not have. */
@Tag("thorough")
@ParameterizedClass
@ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
class GuaranteesOnStoresTest {
  private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(50));
  private static final Duration A_WHILE = Duration.ofSeconds(2);

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final CountDownLatch mayEnd = new CountDownLatch(1);
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private final List<Activation> starts = new CopyOnWriteArrayList<>();

  @Parameter String kind;
  private String store;
  private TcpProxy link;
  private String throughLink;

  @BeforeEach
  void startStore(@TempDir Path folder) throws Exception {
    String server;
    if (kind.equals("PostgreSQL")) {
      assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
      PostgresServer postgres = keep(new PostgresServer());
      server = postgres.address();
      store = postgres.url();
    } else {
      EmbeddedZooKeeper zooKeeper = keep(new EmbeddedZooKeeper(folder));
      zooKeeper.start();
      server = zooKeeper.connectString();
      store = server;
    }
    link = keep(new TcpProxy(server));
    throughLink = store.replace(server, link.connectString());
  }

  @AfterEach
  void closeAll() throws Exception {
    mayEnd.countDown();
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  @Test
  void anOrderedStartDoesNotBeginAfterACommandHasForbiddenIt() {
    Resource slow =
        Resource.whileOpen(
                "pool",
                activation -> {
                  starts.add(activation);
                  mayEnd.await();
                  return () -> {};
                })
            .group("front", 1)
            .build();
    HaNode node = join(store, "a", slow, service("api").group("front", 2).build());
    SOON.until(() -> starts.size() == 1);

    node.admin().disable("api").apply();
    mayEnd.countDown();

    SOON.during(A_WHILE).until(() -> node.isActive("pool"));
    assertThat(starts).hasSize(1);
    node.admin().enable("api").apply();
    SOON.until(() -> node.isActive("api"));
  }

  @Test
  void aServiceRestartsAfterTheOneThatItNeedsHasFailedOver() {
    Resource ledger = service("ledger").build();
    Resource invoices = service("invoices").after("ledger").avoids("a").build();
    join(throughLink, "a", ledger, invoices);
    SOON.until(() -> starts.size() == 1);
    join(store, "b", ledger, invoices);
    SOON.until(() -> starts.size() == 2);

    link.refuse();
    SOON.until(() -> starts.size() == 4);
    link.heal();

    assertThat(starts)
        .map(Activation::resource)
        .containsExactly("ledger", "invoices", "ledger", "invoices");
  }

  @Test
  void aFailedServiceRestartsDuringARunThatNeedsIt() {
    HaNode node =
        join(
            store, "a", service("pool").build(), report().resource(it -> it.after("pool")).build());
    SOON.until(() -> runs.size() == 1);

    starts.get(0).failed("its connections are broken");

    SOON.until(() -> starts.size() == 2);
    assertThatTheRunCanStillSucceed(node);
  }

  @Test
  void aJobMovesToAPreferredNodeOnlyAfterItsRun() {
    Resource job = report().resource(it -> it.prefers("b", 1_000)).build();
    Resource web = service("web").prefers("b", 1_000).build();
    join(store, "a", job, web);
    SOON.until(() -> runs.size() == 1);

    HaNode preferred = join(store, "b", job, web);

    SOON.during(A_WHILE).until(() -> preferred.isActive("web"));
    assertThat(runs.get(0).isAskedToEnd()).isFalse();
    assertThatTheRunCanStillSucceed(preferred);
    SOON.until(() -> preferred.isActive("report"));
  }

  @Test
  void aRunOutlivesTheLeaseInAnOutageAndItsResultIsStoredAfterwards() {
    HaNode node = join(throughLink, "a", report().build(), service("web").build());
    SOON.until(() -> runs.size() == 1 && node.isActive("web"));

    link.refuse();
    // The lease ends 6 s after the services have begun to stop.
    SOON.during(Duration.ofSeconds(9)).until(() -> !node.isActive("web"));
    mayEnd.countDown();
    link.heal();

    assertThatTheRunCanStillSucceed(node);
  }

  @Test
  void everyNodeNamesTheOwnerOfAKeyAlsoAfterItHasMoved() {
    Resource shards = service("tenant").shards(4).build();
    HaNode a = join(store, "a", shards);
    SOON.until(() -> starts.size() == 4);
    HaNode b = join(store, "b", shards);
    awaitOwner("a", a, b);

    a.admin().standby("a").apply();

    awaitOwner("b", a, b);
  }

  private void awaitOwner(String name, HaNode... asked) {
    for (HaNode node : asked) {
      SOON.until(
          () -> node.ownerOf("tenant", "acme").filter(it -> it.node().equals(name)).isPresent());
      ShardOwner owner = node.ownerOf("tenant", "acme").orElseThrow();
      assertThat(starts)
          .filteredOn(shard -> shard.owns("acme"))
          .singleElement()
          .returns(owner.shard(), Activation::instance)
          .returns(owner.fencingToken(), Activation::fencingToken);
    }
  }

  private void assertThatTheRunCanStillSucceed(HaNode node) {
    mayEnd.countDown();
    SOON.ignoreExceptions()
        .until(
            () -> JobStatus.of(node.admin().checkpoints("report").get(0).values()).orElseThrow(),
            status -> status.last().result() == JobStatus.Result.SUCCEEDED);
    assertThat(runs).hasSize(1);
  }

  private Job report() {
    return Job.fixedRate(
        "report",
        Duration.ofDays(1),
        run -> {
          runs.add(run);
          mayEnd.await();
        });
  }

  private Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          starts.add(activation);
          return () -> {};
        });
  }

  private HaNode join(String address, String name, Resource... resources) {
    NodeBuilder<?> builder =
        address.startsWith("jdbc:")
            ? PostgresNode.builder(address)
            : ZooKeeperNode.builder(address);
    List.of(resources).forEach(builder::resource);
    return keep(builder.cluster("shop").node(name).companion(Companion.OFF).join());
  }

  private <T extends AutoCloseable> T keep(T one) {
    open.push(one);
    return one;
  }
}
