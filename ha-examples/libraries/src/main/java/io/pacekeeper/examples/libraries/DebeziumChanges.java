package io.pacekeeper.examples.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ZERO;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.debezium.engine.ChangeEvent;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.DebeziumEngine.RecordCommitter;
import io.debezium.engine.format.Json;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the changes of a database to a sink, on one node at a time. Debezium's engine starts in
 * the background, and ends by itself if the sink throws or the database is lost. The sink may
 * receive a change twice. The settings must name an offset storage that all nodes can read.
 *
 * <p>If the network silently drops packets, the engine notices that only when TCP times out.
 */
@HaResource("changes")
public class DebeziumChanges {
  private static final Logger LOG = LoggerFactory.getLogger(DebeziumChanges.class);

  private final Properties settings = new Properties();
  private final Consumer<ChangeEvent<String, String>> sink;
  private @Nullable Runnable closer;

  public DebeziumChanges(Properties settings, Consumer<ChangeEvent<String, String>> sink) {
    // By default the engine retries a lost connection for ever. These two settings make it give up
    // after 24 retries, or about half a minute, and the node then restarts the service. The retries
    // add up over the engine's lifetime, so 25 short outages cause a restart too.
    this.settings.setProperty("errors.max.retries", "24");
    this.settings.setProperty("retriable.restart.connector.wait.ms", "2000");
    // Shorten two timeouts, whose defaults would keep the engine running after its stop.
    this.settings.setProperty("executor.shutdown.timeout.ms", "1000");
    this.settings.setProperty("driver.loginTimeout", "2");
    this.settings.putAll(settings);
    this.sink = sink;
  }

  @Start
  public void start(Activation activation) {
    var engine =
        DebeziumEngine.create(Json.class)
            .using(settings)
            .using((success, message, error) -> activation.failed("the engine ended: " + message))
            .notifying((changes, committer) -> deliver(changes, committer, activation))
            .build();
    var thread = new Thread(activation.withLogContext(engine), "debezium");
    closer = activation.withLogContext(() -> close(engine, thread));
    thread.start();
  }

  private void deliver(
      List<ChangeEvent<String, String>> changes,
      RecordCommitter<ChangeEvent<String, String>> committer,
      Activation activation)
      throws InterruptedException {
    for (var change : changes) {
      synchronized (this) {
        if (!activation.isValid()) {
          return; // A whole batch can take longer than the stop budget.
        }
        sink.accept(change);
      }
      committer.markProcessed(change);
    }
    committer.markBatchFinished();
  }

  @Stop
  public void stop(Activation activation) throws InterruptedException {
    if (closer == null) {
      return;
    }
    Thread closing = new Thread(closer, "debezium-close");
    closing.start();
    awaitSink();
    // Check the remaining time in a loop, because it shrinks if the lease ends meanwhile.
    while (closing.isAlive() && activation.stopTimeLeft().orElse(ZERO).toSeconds() >= 2) {
      closing.join(100);
    }
    if (closing.isAlive()) {
      LOG.warn("the engine has not ended in time, but passes nothing more to the sink");
    }
  }

  private synchronized void awaitSink() {}

  private static void close(DebeziumEngine<?> engine, Thread thread) {
    while (thread.isAlive()) {
      try {
        engine.close();
      } catch (IllegalStateException | IOException e) {
        // The engine is still starting, or is ending by itself. Only its thread's end is certain.
      }
      LockSupport.parkNanos(MILLISECONDS.toNanos(100));
    }
  }

  /**
   * Arguments: ZooKeeper servers, node name and a file with Debezium's settings: {@code
   * localhost:2181 node1 ha-examples/libraries/debezium.properties}.
   */
  public static void main(String[] args) throws IOException {
    var settings = new Properties();
    try (Reader file = Files.newBufferedReader(Path.of(args[2]), UTF_8)) {
      settings.load(file);
    }
    var changes = new DebeziumChanges(settings, change -> System.out.println(change.value()));
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    try (var node = builder.resource(changes).join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
