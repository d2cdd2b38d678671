package io.pacekeeper.examples.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the changes of a database to a sink, on one node at a time. Debezium's engine starts in
 * the background, and ends by itself if the sink throws. A change can come twice. The settings must
 * name a store for the offsets that all nodes can read.
 */
@HaResource("changes")
public class DebeziumChanges {
  private final Properties settings = new Properties();
  private final Consumer<ChangeEvent<String, String>> sink;
  private @Nullable DebeziumEngine<?> engine;
  private @Nullable Thread thread;

  public DebeziumChanges(Properties settings, Consumer<ChangeEvent<String, String>> sink) {
    // These two waits delay a stop. By default, either can use up the stop budget.
    this.settings.setProperty("executor.shutdown.timeout.ms", "1000");
    this.settings.setProperty("driver.loginTimeout", "2");
    this.settings.putAll(settings);
    this.sink = sink;
  }

  @Start
  public void start(Activation activation) {
    engine =
        DebeziumEngine.create(Json.class)
            .using(settings)
            .using((success, message, error) -> activation.failed("the engine ended: " + message))
            .notifying((changes, committer) -> deliver(changes, committer, activation))
            .build();
    thread = new Thread(activation.withLogContext(engine), "debezium");
    thread.start();
  }

  private void deliver(
      List<ChangeEvent<String, String>> changes,
      RecordCommitter<ChangeEvent<String, String>> committer,
      Activation activation)
      throws InterruptedException {
    for (var change : changes) {
      if (!activation.isValid()) {
        return; // A whole batch can take longer than the stop budget. The successor gets the rest.
      }
      sink.accept(change);
      committer.markProcessed(change);
    }
    committer.markBatchFinished();
  }

  @Stop
  public void stop() throws IOException, InterruptedException {
    while (engine != null && thread != null && thread.isAlive()) {
      try {
        engine.close();
      } catch (IllegalStateException e) {
        // The engine is still starting, or is ending by itself. Only its thread's end is certain.
      }
      thread.join(100);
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
