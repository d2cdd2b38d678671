package io.pacekeeper.examples.async;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A node with all defaults that runs a verticle and a job. All nodes append to one file, so its
 * lines are in the order of time. A line has an event and a stay, such as {@code poll node1/2}.
 */
final class AsyncNode {
  static final String JOINED = "the asynchronous node has joined";
  static final String EVENTS = "events";

  /** If this file exists, it has the seconds that the next deployment takes. */
  static final String SLOW = "slow";

  private final String name;
  private final Path folder;
  private final OutputStream events;
  private final AtomicInteger stays = new AtomicInteger();

  private AsyncNode(String name, Path folder) throws IOException {
    this.name = name;
    this.folder = folder;
    this.events = new FileOutputStream(folder.resolve(EVENTS).toFile(), /* append= */ true);
  }

  /** Arguments: ZooKeeper's address or a JDBC URL, node name, and the shared folder. */
  public static void main(String[] args) throws IOException {
    new AsyncNode(args[1], Path.of(args[2])).run(args[0]);
  }

  private final class Poller extends VerticleBase {
    @Override
    public Future<?> start() throws IOException {
      Path slow = folder.resolve(SLOW);
      long millis = Files.exists(slow) ? 1_000 * Long.parseLong(Files.readString(slow)) : 1;
      Files.deleteIfExists(slow);
      String stay = newStay();
      note("deploy", stay);
      return vertx.timer(millis).map(connected -> poll(stay));
    }

    private long poll(String stay) {
      note("poll", stay);
      return vertx.setPeriodic(100, timer -> note("poll", stay));
    }
  }

  private void run(String store) {
    NodeBuilder<?> builder =
        store.startsWith("jdbc:") ? PostgresNode.builder(store) : ZooKeeperNode.builder(store);
    builder.cluster("shop").node(name).resource(new VerticleService(Vertx.vertx(), Poller::new));
    // Each order is the name of its run. Nothing can cancel an order in flight.
    Flux<String> orders = Flux.defer(() -> Mono.just(newStay()).repeat());
    Job.annotated(new FluxJob(orders, this::send)).forEach(builder::resource);
    try (HaNode node = builder.join()) {
      System.out.println(JOINED);
      node.whenClosed().toCompletableFuture().join();
    }
  }

  private Mono<?> send(String run) {
    note("send", run);
    return Mono.delay(Duration.ofMillis(1_500)).doOnNext(sent -> note("send", run)).cache();
  }

  private String newStay() {
    return name + "/" + stays.incrementAndGet();
  }

  private synchronized void note(String event, String stay) {
    try {
      events.write((event + " " + stay + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
