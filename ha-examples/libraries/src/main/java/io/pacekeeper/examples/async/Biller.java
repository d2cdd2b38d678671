package io.pacekeeper.examples.async;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** A verticle that loads the open orders every second, and bills them. Both steps block. */
public final class Biller extends VerticleBase {
  private final Callable<List<String>> openOrders;
  private final Consumer<String> billing;

  // Only the verticle's event loop uses these fields.
  private Future<?> round = Future.succeededFuture();
  private long timer;

  public Biller(Callable<List<String>> openOrders, Consumer<String> billing) {
    this.openOrders = openOrders;
    this.billing = billing;
  }

  @Override
  public Future<?> start() {
    timer = vertx.setPeriodic(1_000, id -> beginRound());
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    vertx.cancelTimer(timer);
    return round.otherwiseEmpty(); // A failed round has ended too, and must not fail the stop.
  }

  @SuppressWarnings("NullAway") // Vert.x allows blocking code to return null, but ours does not.
  private void beginRound() {
    if (round.isComplete()) {
      round =
          vertx
              .executeBlocking(openOrders)
              .compose(orders -> vertx.executeBlocking(() -> bill(orders)))
              .onFailure(e -> System.err.println("the round has failed: " + e));
    }
  }

  private int bill(List<String> orders) {
    orders.forEach(billing);
    return orders.size();
  }
}
