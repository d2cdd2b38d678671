package io.pacekeeper.benchmarks.features;

import static io.pacekeeper.benchmarks.features.Rows.expect;
import static java.util.Objects.requireNonNull;

import com.google.common.base.Preconditions;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.actuate.endpoint.IndicatedHealthDescriptor;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;

/** The calls of an application. */
record JavaRows(Workload workload, ApplicationContext context, HaNode node) {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** How long the DC keeps the status for the meters and the health. */
  private static final Duration STATUS_CACHE = Duration.ofSeconds(1);

  void measure(Rows rows) throws Exception {
    reads(rows);
    monitoring(rows);
    changes(rows, node.admin());
    checkpoints(rows);
    additions(rows, "one service", 1);
    additions(rows, "as many services again", workload.size);
  }

  private void reads(Rows rows) {
    ClusterAdmin admin = node.admin();
    String service = workload.plain.get(0);
    rows.reads(
        "Java: status",
        () -> Preconditions.checkState(node.status().resources().size() >= 4 * workload.size));
    rows.reads("Java: explain", () -> expect(service, node.explain(service).summary()));
    locations(rows);
    rows.reads(
        "Java: preview of a standby", () -> expect("node1", admin.standby("node1").preview()));
    rows.reads(
        "Java: preview of a rebalance, 40 moves",
        () -> Workload.expectMoves(admin.rebalance(40).preview()));
    rows.reads(
        "Java: read all checkpoints",
        () ->
            workload.expectAllShards(
                admin.checkpoints().stream()
                    .filter(one -> one.values().containsKey(Workload.OFFSET))
                    .count()));
  }

  private void monitoring(Rows rows) throws Exception {
    // Until the DC has built its first status in the background, both would answer without it.
    Waits.await("a recent status", () -> node.recentStatus().isPresent());
    PrometheusMeterRegistry registry = context.getBean(PrometheusMeterRegistry.class);
    rows.pacedReads(
        "Prometheus scrape", STATUS_CACHE, () -> expect(workload.plain.get(0), registry.scrape()));
    HealthEndpoint health = context.getBean(HealthEndpoint.class);
    rows.pacedReads(
        "actuator's health",
        STATUS_CACHE,
        () -> {
          CompositeHealthDescriptor all = (CompositeHealthDescriptor) health.health();
          expect("UP", all.getStatus());
          HealthDescriptor own =
              requireNonNull(requireNonNull(all.getComponents()).get("pacekeeper"));
          Object cluster =
              requireNonNull(((IndicatedHealthDescriptor) own).getDetails()).get("clusterHealth");
          Preconditions.checkState(
              cluster != null && !cluster.equals("UNKNOWN"), "the cluster's health is unknown");
        });
  }

  /** A client asks for all resources when it serves its listeners after a change. */
  private void locations(Rows rows) {
    String service = workload.plain.get(0);
    rows.reads(
        "Java: a new client locates a service",
        () -> {
          try (Client client = connect()) {
            client.expectActive(service);
          }
        });
    try (Client client = connect()) {
      // The first lookup waits for the store, which would use up the time for the repetitions.
      client.expectActive(service);
      rows.reads(
          "Java: a client locates each resource and group",
          () ->
              Stream.concat(workload.resources.stream().map(Resource::id), workload.groups.stream())
                  .forEach(client::expectActive));
    }
  }

  private Client connect() {
    Environment settings = context.getEnvironment();
    String url = settings.getProperty("pacekeeper.store");
    String user = settings.getRequiredProperty("pacekeeper.user");
    char[] password = Site.PASSWORD.toCharArray();
    if (url != null) {
      PostgresCluster cluster = PostgresCluster.connect(url, Site.CLUSTER, user, password);
      return new Client(cluster::locate, cluster::close);
    }
    ZooKeeperCluster cluster =
        ZooKeeperCluster.builder(settings.getRequiredProperty("pacekeeper.servers"))
            .cluster(Site.CLUSTER)
            .credentials(user, password)
            .connect();
    return new Client(cluster::locate, cluster::close);
  }

  /** A client of either store. */
  private record Client(Function<String, ServiceLocation> locate, Runnable disconnect)
      implements AutoCloseable {
    void expectActive(String id) {
      Preconditions.checkState(locate.apply(id).active().isPresent(), "%s is not active", id);
    }

    @Override
    public void close() {
      disconnect.run();
    }
  }

  private void changes(Rows rows, ClusterAdmin admin) {
    String service = workload.plain.get(0);
    move(rows, "Java: move", service, admin::move);
    move(rows, "Java: switchover", workload.primaries.get(0), admin::switchover);
    rows.changes(
        "Java: disable a group",
        () -> {},
        () -> make(admin.disable(workload.groups.get(0))),
        () -> make(admin.enable(workload.groups.get(0))));
    rows.changes("Java: restart", () -> make(admin.restart(service)));
    rows.changes("Java: run a job", () -> admin.runJob(workload.jobs.get(0)).applyAndWait(TIMEOUT));
    rows.changes(
        "Java: set a property",
        () -> {},
        () -> make(admin.setProperty("cluster-delay", "70s")),
        () -> make(admin.unsetProperty("cluster-delay")));
  }

  private void move(Rows rows, String row, String id, BiFunction<String, String, Change> move) {
    AtomicReference<String> target = new AtomicReference<>();
    rows.changes(
        row,
        () -> target.set(other(nodeOf(node, id))),
        () -> make(move.apply(id, requireNonNull(target.get()))),
        () -> {
          expect(requireNonNull(target.get()), nodeOf(node, id));
          node.admin().clear(id).apply();
        });
  }

  private static void make(Change change) {
    Preconditions.checkState(change.applyAndWait(TIMEOUT).changed(), "nothing has changed");
  }

  /** Returns the node of a service, or of its primary. */
  static String nodeOf(HaNode node, String id) {
    return node.status().resources().stream()
        .filter(one -> one.id().equals(id) || one.id().startsWith(id + ":"))
        .flatMap(one -> one.active().stream())
        .filter(one -> one.role() != Role.UNPROMOTED)
        .findFirst()
        .orElseThrow()
        .node();
  }

  /** Keeps services away from the last node, so that a rebalance has work to do. */
  static String other(String node) {
    return node.equals("node1") ? "node2" : "node1";
  }

  private void checkpoints(Rows rows) {
    // The pause keeps the saves within the rate limit.
    Rows.Action pause = () -> TimeUnit.MILLISECONDS.sleep(110);
    rows.changes("Java: save a checkpoint", pause, () -> workload.saveCheckpoints(1), () -> {});
    rows.changes(
        "Java: save a checkpoint of each local shard",
        pause,
        () -> workload.saveCheckpoints(Long.MAX_VALUE),
        () -> {});
  }

  private void additions(Rows rows, String what, int count) {
    List<String> ids = IntStream.range(0, count).mapToObj(i -> "added" + i).toList();
    Rows.Action add =
        () -> {
          ids.forEach(id -> node.add(Workload.service(id).build()));
          for (String id : ids) {
            Preconditions.checkState(node.awaitActive(id, TIMEOUT), "%s is not active", id);
          }
        };
    Rows.Action remove =
        () -> {
          ids.forEach(node::remove);
          Waits.await(
              "the cluster to drop the services",
              () ->
                  node.status().resources().stream()
                      .noneMatch(one -> one.id().startsWith("added")));
        };
    // Each addition is undone by a removal, so one pass gives both rows.
    List<Double> removals = new ArrayList<>();
    rows.changes("Java: add " + what, () -> {}, add, () -> removals.add(Rows.time(remove)));
    if (removals.isEmpty()) {
      rows.changes("Java: remove " + what, add, remove, () -> {});
    } else {
      rows.report("Java: remove " + what, removals);
    }
  }
}
