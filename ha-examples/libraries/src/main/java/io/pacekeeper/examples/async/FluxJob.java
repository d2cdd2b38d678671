package io.pacekeeper.examples.async;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Exports orders with Reactor once an hour, on one node at a time. */
public class FluxJob {
  private final Flux<String> orders;
  private final Function<String, Mono<?>> sender;

  public FluxJob(Flux<String> orders, Function<String, Mono<?>> sender) {
    this.orders = orders;
    this.sender = sender;
  }

  @HaJob(value = "export", fixedRate = "1h", timeout = "30min", repeatInterrupted = true)
  @SuppressWarnings("FutureReturnValueIgnored")
  public CompletionStage<?> export(JobRun run) {
    Duration perOrder = Duration.ofSeconds(5);
    CompletableFuture<?> done =
        orders
            .concatMap(order -> {
              run.throwIfAskedToEnd(); // Between two orders, so that none is left in flight.
              return sender.apply(order).timeout(perOrder);
            })
            .then()
            .toFuture();
    // If a step throws an Error, Reactor may never complete the future. So when the run is
    // cancelled, give the current order time to finish, and then cancel the future.
    run.onCancel(() -> run.activation().timer().schedule(perOrder, () -> done.cancel(true)));
    return done;
  }

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    var export =
        new FluxJob(
            Flux.range(1, 60).map(number -> "order " + number),
            order -> Mono.delay(Duration.ofSeconds(1)).doOnNext(sent -> System.out.println(order)));
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    Job.annotated(export).forEach(builder::resource);
    try (var node = builder.join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
