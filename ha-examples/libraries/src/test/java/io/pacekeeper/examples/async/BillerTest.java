package io.pacekeeper.examples.async;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The service stops while its verticle loads the orders, with the real Vert.x. */
@Tag("slow")
class BillerTest {
  private final Vertx vertx = Vertx.vertx();
  private final CountDownLatch loading = new CountDownLatch(1);
  private final CompletableFuture<List<String>> orders = new CompletableFuture<>();
  private final CompletableFuture<Boolean> billing = new CompletableFuture<>();
  private final CompletableFuture<Boolean> bank = new CompletableFuture<>();
  private final VerticleService service =
      new VerticleService(vertx, () -> new Biller(this::load, this::bill));

  /** Like a query, it ignores an interrupt. */
  private List<String> load() {
    loading.countDown();
    return orders.join();
  }

  private void bill(String order) {
    billing.complete(true);
    bank.join();
  }

  @AfterEach
  void closeVertx() {
    bank.complete(true);
    vertx.close().await();
  }

  private CompletableFuture<?> stopWhileItLoads() throws InterruptedException {
    service.start().toCompletableFuture().join();
    loading.await();
    return service.stop().toCompletableFuture();
  }

  @Test
  void theStopLastsUntilTheLoadedOrdersAreBilled() throws InterruptedException {
    CompletableFuture<?> stop = stopWhileItLoads();
    await().during(Duration.ofMillis(300)).until(() -> !stop.isDone());

    orders.complete(List.of("order 1"));
    billing.join();
    await().during(Duration.ofMillis(500)).until(() -> !stop.isDone());

    bank.complete(true);
    assertThat(stop).succeedsWithin(ofSeconds(10));
  }

  @Test
  void aRoundThatFailsDoesNotFailTheStop() throws InterruptedException {
    CompletableFuture<?> stop = stopWhileItLoads();

    orders.completeExceptionally(new IOException("planted"));

    assertThat(stop).succeedsWithin(ofSeconds(10));
  }
}
