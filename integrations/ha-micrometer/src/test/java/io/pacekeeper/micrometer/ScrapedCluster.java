package io.pacekeeper.micrometer;

import static org.awaitility.Awaitility.await;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster on a real ZooKeeper, and what Prometheus scrapes of it. Two nodes have services. The
 * third has no meters, and the fourth joins too late to follow all documents.
 */
final class ScrapedCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final EmbeddedZooKeeper server;
  private final List<HaNode> nodes = new ArrayList<>();
  final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  /** Is active, and does nothing. */
  private static final class Idle implements ResourceAgent {
    @Override
    public void start(Activation activation) {}

    @Override
    public void stop() {}

    @Override
    public void promote(Activation activation) {}

    @Override
    public void demote() {}
  }

  ScrapedCluster(Path folder) {
    server = new EmbeddedZooKeeper(folder);
    server.start();
    for (String name : List.of("node1", "node2")) {
      HaNode node =
          builder(name)
              .resource(Resource.of("ledger", Idle::new).build())
              .resource(Job.cron("report", "@yearly", run -> {}).build())
              .resource(Resource.of("web", Idle::new).cloned(clone -> {}).build())
              .resource(Resource.of("db", Idle::new).promotable(clone -> {}).build())
              .resource(
                  Resource.of("shard", Idle::new)
                      .cloned(clone -> clone.globallyUnique(true).max(5).nodeMax(5))
                      .build())
              .build();
      nodes.add(node);
      new PacekeeperMetrics(node).bindTo(registry);
      node.join();
    }
    nodes.add(builder("node3").join());
    HaNode last = builder("node4").join();
    nodes.add(last);
    await()
        .atMost(TIMEOUT)
        .ignoreException(HaException.class)
        .until(() -> last.status().health() == Health.HEALTHY);
    new PacekeeperMetrics(last).bindTo(registry);
    await().atMost(TIMEOUT).until(this::isSettled);
  }

  private ZooKeeperNode.Builder builder(String name) {
    return ZooKeeperNode.builder(server.connectString())
        .cluster("shop")
        .node(name)
        .companion(Companion.OFF)
        .shutdownHook(false)
        .startupDelay(Duration.ZERO);
  }

  HaNode firstNode() {
    return nodes.get(0);
  }

  /** Declares 32 shards with the default {@code nodeMax}, and returns the scrape once two run. */
  List<String> withTooManyShards() {
    Resource tenants =
        Resource.of("tenant", Idle::new)
            .cloned(clone -> clone.globallyUnique(true).max(32))
            .build();
    nodes.get(0).add(tenants);
    nodes.get(1).add(tenants);
    return await()
        .atMost(TIMEOUT)
        .until(
            this::lines,
            lines ->
                active(lines, "tenant") == 2
                    && matching(lines, "pacekeeper_resource_missing.*tenant.* 30.0") == 2);
  }

  private static long matching(List<String> lines, String pattern) {
    return lines.stream().filter(line -> line.matches(pattern)).count();
  }

  private boolean isSettled() {
    List<String> lines = lines();
    return Stream.of("ledger", "db").allMatch(id -> active(lines, id) == 1)
        && matching(lines, "pacekeeper_job_failures.* 0.0") == 1
        && active(lines, "web") == 2
        && matching(lines, "pacekeeper_cluster_health.*\"healthy\".* 1.0") == 3;
  }

  private static long active(List<String> lines, String resource) {
    return lines.stream()
        .filter(line -> line.startsWith("pacekeeper_resource_active"))
        .filter(line -> line.contains("resource=\"" + resource + "\""))
        .filter(line -> !line.contains("unpromoted") && line.endsWith(" 1.0"))
        .count();
  }

  /** Returns the samples of a scrape. */
  List<String> lines() {
    return registry.scrape().lines().filter(line -> !line.startsWith("#")).toList();
  }

  @Override
  public void close() {
    nodes.forEach(HaNode::close);
    server.close();
    registry.close();
  }
}
