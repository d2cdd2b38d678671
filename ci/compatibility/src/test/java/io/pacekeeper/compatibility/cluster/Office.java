package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The recorded application with jobs, checkpoints and shards. It notes what its code is given. */
final class Office {
  static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<String> WITH_CHECKPOINTS =
      List.of("importer:0", "tenant:0", "tenant:1", "tenant:2", "tenant:3");

  /** A recorded job becomes due in the end, and the tests have to pass then, too. */
  static final Duration RARELY = Duration.ofDays(3_000);

  private final Map<String, FirstStart> starts = new ConcurrentHashMap<>();
  private final Queue<String> runs = new ConcurrentLinkedQueue<>();

  private record FirstStart(long token, Map<String, String> checkpoints) {}

  ZooKeeperNode.Builder peer(String zooKeeper, String chroot, String name) {
    return declare(Shop.plainNode(zooKeeper, chroot, name))
        .attribute("address", name + ".example.com:8080")
        .peerPort(0)
        .peerBindAddress("127.0.0.1")
        // New nodes wait as long, because the recorded ones are lost with all their witnesses.
        .outageLimit(Duration.ofSeconds(10));
  }

  /** Its lease is longer than any test waits. */
  ZooKeeperNode.Builder standalone(Path folder) {
    return declare(ZooKeeperNode.standalone(folder))
        .lease(Duration.ofMinutes(30))
        .shutdownHook(false);
  }

  <B extends NodeBuilder<B>> B declare(B node) {
    return node.resource(Resource.whileOpen("importer", this::open).checkpoints().build())
        .resource(Resource.whileOpen("tenant", this::open).shards(4, 2).checkpoints().build())
        .resource(Shop.service("web").group("front", 1).build())
        .resource(Shop.service("proxy").group("front", 2).build())
        .resource(Job.fixedRate("report", RARELY, this::note).catchUp(0).build())
        .resource(
            Job.fixedDelay("export", RARELY, this::fail).retries(3).retryDelay(RARELY).build())
        .resource(
            Job.cron("nightly", "0 0 3 * * *", ZoneId.of("Europe/Berlin"), run -> {}).build());
  }

  private AutoCloseable open(Activation activation) {
    String name = activation.resource() + ":" + activation.instance();
    long token = activation.fencingToken();
    starts.putIfAbsent(name, new FirstStart(token, activation.checkpoints().all()));
    activation.checkpoints().save(Map.of("shelf", "棚 " + name, "token", Long.toString(token)));
    return () -> {};
  }

  private void note(JobRun run) {
    runs.add(run.activation().resource() + ", attempt " + run.attempt());
  }

  private void fail(JobRun run) throws IOException {
    note(run);
    throw new IOException("the archive is full");
  }

  /** Waits until everything has started, the report has succeeded and the export has failed. */
  static void awaitFirstRuns(HaNode node) {
    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> {
          assertThat(node.locateAll("tenant")).hasSize(4);
          assertThat(StoredClusterTest.started(node.status()))
              .contains("importer", "report", "export");
          assertThat(job(node, "report").lastSuccess()).isNotNull();
          assertThat(job(node, "export").retryAt()).isNotNull();
        });
  }

  static JobStatus job(HaNode node, String id) {
    return JobStatus.of(node.admin().checkpoints(id).get(0).values()).orElseThrow();
  }

  /** Checks that services and jobs go on where those of the release have ended. */
  void assertThatTheWorkGoesOn(HaNode node) {
    awaitFirstRuns(node);
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(starts).containsOnlyKeys(WITH_CHECKPOINTS));
    assertThat(starts)
        .allSatisfy((name, start) -> {
          assertThat(start.checkpoints()).containsEntry("shelf", "棚 " + name);
          assertThat(start.token()).isGreaterThan(Long.parseLong(start.checkpoints().get("token")));
        });

    JobStatus export = job(node, "export");
    if (export.failures() == 1 && !export.isRunning() && export.nextRun().isAfter(Instant.now())) {
      node.admin().trigger("export").apply();
    }
    await().atMost(TIMEOUT).until(() -> job(node, "export").failures() == 2);
    assertThat(runs).as("only the retry that waited").containsExactly("export, attempt 2");
    assertThat(StoredClusterTest.started(node.status())).doesNotContain("nightly", "web", "proxy");
  }
}
