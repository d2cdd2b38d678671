package io.pacekeeper.lab.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.processes.NodeBuilders;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of the application that the fault lab breaks. It prints {@code READY} when it has joined,
 * and takes the lines {@code account}, {@code cleanup} and {@code measure} as input.
 *
 * <p>Its arguments are the store, its name, its {@link Release} and the lab's folder. It keeps all
 * defaults, unless system properties {@code lab.*} say otherwise.
 *
 * <p>The services {@code ledger}, {@code invoices}, {@code pool} and {@code api} start in this
 * order, and the last two are a group. {@code cache} is a clone with one primary, and the shards of
 * {@code tenant} save a checkpoint twice a second.
 *
 * <p>The job {@code poll} is due every 2 s, with all defaults. {@code report} works for two of
 * every three minutes, with a grace period and {@code repeatInterrupted}. {@code billing} is due
 * every 5 s and catches up all missed runs. On PostgreSQL it inserts a row with {@code
 * exactlyOnce}.
 *
 * <p>The second release replaces the service {@code fax} by {@code mail}, and has six shards
 * instead of four. Both releases use today's Pacekeeper.
 */
public final class LabApplication {
  private static final Logger log = LoggerFactory.getLogger(LabApplication.class);

  private final Recorder recorder;
  private final Jobs jobs;
  private final HaNode node;

  private LabApplication(String store, String name, Release release, Path folder)
      throws IOException {
    recorder = new Recorder(name, folder);
    jobs = new Jobs(recorder, store);
    NodeBuilder<?> builder = builder(store).cluster("lab").node(name).listener(this::heard);
    new Services(recorder).of(release).forEach(builder::resource);
    jobs.resources().forEach(builder::resource);
    // With the lab's short session, a device would switch off a node that merely lacks CPU time.
    if (System.getProperty("lab.session") == null) {
      builder.fencingDevice(
          FencingDeviceDefinition.builder("switch").build(),
          new PowerSwitch(recorder, folder, name));
    }
    node = builder.start();
  }

  public static void main(String[] args) throws IOException {
    LabApplication application =
        new LabApplication(args[0], args[1], Release.valueOf(args[2]), Path.of(args[3]));
    application.watch(
        "recentStatus",
        Duration.ofMillis(500),
        () -> application.node.recentStatus().orElseThrow());
    application.watch("status", Duration.ofSeconds(2), application.node::status);
    new BufferedReader(new InputStreamReader(System.in, UTF_8)).lines().forEach(application::obey);
  }

  private static NodeBuilder<?> builder(String store) {
    NodeBuilder<?> builder;
    if (System.getProperty("lab.lease") == null) {
      builder =
          store.startsWith("jdbc:") ? PostgresNode.builder(store) : ZooKeeperNode.builder(store);
    } else {
      builder =
          NodeBuilders.of(store, duration("lab.session"))
              .lease(duration("lab.lease"))
              .companion(Companion.REQUIRED);
    }
    if (builder instanceof ZooKeeperNode.Builder zooKeeper) {
      zooKeeper.noCredentials(true); // Only the lab's hosts reach its network.
    }
    String peerAddress = System.getProperty("lab.peerAddress");
    if (peerAddress != null) {
      builder
          .peerPort(Integer.getInteger("lab.peerPort"))
          .peerBindAddress(peerAddress.replaceFirst(":.*", ""))
          .peerAddress(peerAddress)
          .outageLimit(duration("lab.outageLimit"));
    }
    return builder;
  }

  private static Duration duration(String property) {
    return Duration.parse(System.getProperty(property));
  }

  private void heard(ClusterEvent event) {
    if (event instanceof ClusterEvent.Joined) {
      System.out.println("READY");
    } else if (event instanceof ClusterEvent.LeaseEnding ending) {
      recorder.note(Kind.LEASE_ENDING, ending.node());
    } else if (event instanceof ClusterEvent.NodeFenced fenced) {
      recorder.note(Kind.FENCED, fenced.node(), 0, 0, fenced.incarnation());
    }
  }

  private void watch(String method, Duration pause, Supplier<ClusterStatus> source) {
    Runnable look =
        () -> {
          try {
            ClusterStatus status = source.get();
            recorder.note(
                Kind.STATUS,
                method,
                0,
                missing(status),
                status.health() + " " + status.problems() + " " + status.warnings());
          } catch (RuntimeException e) {
            recorder.note(Kind.STATUS, method, 0, -1, "UNKNOWN " + e);
          }
        };
    var _ =
        Executors.newSingleThreadScheduledExecutor()
            .scheduleWithFixedDelay(look, 0, pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  private static long missing(ClusterStatus status) {
    return status.instances().stream().mapToLong(InstanceCount::missing).sum()
        + status.nodes().stream()
            .filter(it -> it.membership() != ClusterStatus.Membership.ONLINE)
            .count();
  }

  private void obey(String command) {
    try {
      switch (command) {
        case "account" -> jobs.account(node.admin());
        case "cleanup" -> cleanUp();
        case "measure" -> measure();
        default ->
            throw new IllegalArgumentException("the commands are account, cleanup and measure");
      }
    } catch (SQLException | RuntimeException e) {
      log.warn("{} has failed", command, e);
    }
  }

  /** Runs {@code pk resource cleanup} for what has failed, and for the jobs with a warning. */
  private void cleanUp() {
    ClusterStatus status = node.status();
    Stream.concat(
            status.failures().stream().map(failure -> failure.resource().replaceFirst(":.*", "")),
            Stream.of(LabJob.values())
                .map(LabJob::id)
                .filter(id -> status.warnings().toString().contains("pk job history " + id)))
        .distinct()
        .forEach(id -> {
          recorder.note(Kind.CLEANUP, id);
          node.admin().cleanup(id).apply();
        });
  }

  private void measure() {
    recorder.note(
        Kind.MEASURED,
        "threads",
        0,
        ManagementFactory.getThreadMXBean().getThreadCount(),
        Thread.getAllStackTraces().keySet().stream().map(Thread::getName).sorted().toList());
    System.gc();
    long live =
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP)
            .mapToLong(pool -> pool.getCollectionUsage().getUsed())
            .sum();
    recorder.note(Kind.MEASURED, "heap", 0, live, "");
  }
}
