package io.pacekeeper.cli.demo;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of the demonstration, in its own JVM. It leaves gracefully on SIGTERM. It halts at the end
 * of its input, which means that the demonstration has ended.
 */
public final class DemoNode {
  /** More than the stickiness, so that a service returns to its preferred node. */
  private static final int PREFERENCE = 10;

  private static final Logger log = LoggerFactory.getLogger(DemoNode.class);

  private DemoNode() {}

  /**
   * Runs the node until the JVM is terminated.
   *
   * @param args the node's name, ZooKeeper's address, the cluster's name, the activity log, and the
   *     lease in milliseconds
   */
  public static void main(String[] args) throws IOException {
    String name = args[0];
    haltWithParent();
    ActivityLog activityLog = new ActivityLog(Path.of(args[3]));
    Duration lease = Duration.ofMillis(Long.parseLong(args[4]));
    ProcessSwitch device = new ProcessSwitch(Path.of("")); // All nodes run in the demo's folder.
    ZooKeeperNode.Builder builder =
        ZooKeeperNode.builder(args[1])
            .cluster(args[2])
            .node(name)
            .lease(lease)
            .fencingDevice(
                FencingDeviceDefinition.builder(ProcessSwitch.ID).hosts(ProcessSwitch.NODE).build(),
                device)
            .shutdownHook(false);
    if (name.equals(ProcessSwitch.NODE)) {
      builder.sessionTimeout(lease.dividedBy(2)); // The device is called when the session ends.
    }
    for (DemoService service : DemoService.ALL) {
      Resource.Builder resource =
          Resource.of(service.id(), () -> new Recorder(name, service.id(), activityLog))
              .prefers(service.home(), PREFERENCE);
      if (service.equals(DemoService.SICK)) {
        resource.monitor(Duration.ofMillis(500), Duration.ofSeconds(20));
      }
      builder.resource(resource.build());
    }
    HaNode node = builder.join();
    device.plugIn(name);
    Thread leaving = new Thread(() -> leave(node), "demo-leave");
    Runtime.getRuntime().addShutdownHook(leaving);
    try {
      node.whenClosed().toCompletableFuture().join();
    } catch (CompletionException e) {
      log.error("{} ended", name, e.getCause());
      Runtime.getRuntime().halt(1);
    }
  }

  /** Leaves and exits with status 0. Otherwise SIGTERM gives 143, even after a graceful leave. */
  private static void leave(HaNode node) {
    node.close();
    Runtime.getRuntime().halt(0);
  }

  private static void haltWithParent() {
    Thread.ofPlatform()
        .name("demo-parent")
        .daemon()
        .start(() -> {
          try {
            System.in.transferTo(OutputStream.nullOutputStream());
          } catch (IOException e) {
            // Treat an error as the end of the input.
          }
          Runtime.getRuntime().halt(1);
        });
  }

  /** A service that records when it starts and stops, and is sick while a file exists. */
  private static final class Recorder implements ResourceAgent {
    private final String node;
    private final String service;
    private final ActivityLog activityLog;
    private @Nullable Activation activation;

    Recorder(String node, String service, ActivityLog activityLog) {
      this.node = node;
      this.service = service;
      this.activityLog = activityLog;
    }

    @Override
    public void start(Activation activation) throws IOException {
      activityLog.started(node, service, activation.fencingToken());
      this.activation = activation;
    }

    @Override
    public boolean monitor() {
      return !Files.exists(DemoService.brokenFile(node));
    }

    @Override
    public void stop() throws IOException {
      Activation ending = activation;
      activation = null;
      if (ending != null) {
        activityLog.stopped(node, service, ending.fencingToken());
      }
    }
  }
}
