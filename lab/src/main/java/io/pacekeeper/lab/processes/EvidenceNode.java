package io.pacekeeper.lab.processes;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node whose resources only record when they start and stop. Fault tests and benchmarks break it
 * and then check what it recorded.
 *
 * <p>Prints {@code READY} once it has joined. Exits with 0 when it leaves on SIGTERM, and with 1
 * when it cannot join or ends unexpectedly. {@link io.pacekeeper.lab.evidence.EvidenceCheck} reads
 * the evidence.
 */
public final class EvidenceNode {
  private static final Logger log = LoggerFactory.getLogger(EvidenceNode.class);

  private static final String SHARD = "shard";

  private EvidenceNode() {}

  /** Takes {@link EvidenceOptions}. */
  public static void main(String[] args) {
    EvidenceOptions options;
    try {
      options = EvidenceOptions.parse(args);
    } catch (IllegalArgumentException e) {
      System.err.println("EvidenceNode: " + e.getMessage());
      System.exit(2);
      return;
    }
    try (EvidenceFile evidence = EvidenceFile.append(options.evidence())) {
      run(options, evidence);
    } catch (RuntimeException | IOException e) {
      log.error("{} ended", options.name(), e);
      Runtime.getRuntime().halt(1);
    }
  }

  private static void run(EvidenceOptions options, EvidenceFile evidence) {
    NodeBuilder<?> builder =
        NodeBuilders.of(options.store(), options.sessionTimeout())
            .cluster(options.cluster())
            .node(options.name())
            .lease(options.lease())
            .companion(options.companion())
            .shutdownHook(false);
    if (options.peerPort() > 0) {
      builder
          .peerPort(options.peerPort())
          .peerBindAddress("127.0.0.1")
          .peerAddress("127.0.0.1")
          .outageLimit(options.outageLimit());
    }
    for (int i = 0; i < options.resources(); i++) {
      builder.resource(resource("r" + i, options, evidence).build());
    }
    int shards = options.shards();
    if (shards > 0) {
      builder.resource(
          resource(SHARD, options, evidence)
              .cloned(clone -> clone.max(shards).nodeMax(shards).globallyUnique(true))
              .build());
    }
    HaNode node = builder.join();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> leave(node), "evidence-leave"));
    System.out.println("READY");
    try {
      node.whenClosed().toCompletableFuture().join();
    } catch (CompletionException e) {
      throw new IllegalStateException("the node ended unexpectedly", e.getCause());
    }
  }

  private static Resource.Builder resource(
      String id, EvidenceOptions options, EvidenceFile evidence) {
    Resource.Builder resource =
        Resource.of(id, () -> new Witness(id, options, evidence))
            .stickiness(options.stickiness())
            .start(options.timeout(), OnFail.RESTART)
            .stop(options.timeout(), OnFail.FENCE);
    if (!options.monitor().isZero()) {
      resource.monitor(options.monitor(), options.timeout());
    }
    return resource;
  }

  /** Leaves and halts: otherwise SIGTERM would make the exit status 143. */
  private static void leave(HaNode node) {
    node.close();
    Runtime.getRuntime().halt(0);
  }

  /** One activation of a resource. */
  private static final class Witness implements ResourceAgent {
    private final String id;
    private final EvidenceOptions options;
    private final EvidenceFile evidence;
    private @Nullable Activation activation;

    Witness(String id, EvidenceOptions options, EvidenceFile evidence) {
      this.id = id;
      this.options = options;
      this.evidence = evidence;
    }

    @Override
    public void start(Activation activation) throws IOException, InterruptedException {
      String resource = name(activation);
      evidence.write(options.name(), resource, Event.START, activation.fencingToken());
      this.activation = activation;
      pause(options.startDelay());
    }

    @Override
    public void stop() throws IOException, InterruptedException {
      Activation ending = activation;
      if (ending != null) {
        deadlockIn(Operation.STOP);
        pause(options.stopDelay());
        activation = null;
        evidence.write(options.name(), name(ending), Event.STOP, ending.fencingToken());
      }
    }

    @Override
    public boolean monitor() throws IOException, InterruptedException {
      Activation current = activation;
      if (current != null && !options.monitor().isZero()) {
        evidence.write(options.name(), name(current), Event.MONITOR, current.fencingToken());
        deadlockIn(Operation.MONITOR);
      }
      return true;
    }

    private String name(Activation of) {
      return id.equals(SHARD) ? id + ":" + of.instance() : id;
    }

    private void deadlockIn(Operation operation) throws InterruptedException {
      if (operation == options.deadlock()) {
        new Deadlock().enter(id);
      }
    }

    private static void pause(Duration delay) throws InterruptedException {
      if (!delay.isZero()) {
        Thread.sleep(delay.toMillis());
      }
    }
  }
}
