package io.pacekeeper.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.Futures;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Reads the status five times a second, as {@code pk status} does. It must never be failed. */
final class HealthWatch implements AutoCloseable {
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Multiset<Health> seen = ConcurrentHashMultiset.create();
  private final ClusterClient client;
  private final Future<?> reading;

  HealthWatch(String store) {
    client = new StoreSettings(store, null, null, null, Duration.ofSeconds(30), Map.of()).connect();
    reading = timer.scheduleAtFixedRate(this::read, 0, 200, TimeUnit.MILLISECONDS);
  }

  private void read() {
    ClusterStatus status = client.status();
    seen.add(status.health());
    assertThat(status.health()).as(status::toText).isNotEqualTo(Health.FAILED);
  }

  @Override
  public void close() throws ExecutionException {
    try (client) {
      if (reading.isDone()) {
        Futures.getDone(reading); // Only a failure ends it.
      }
      assertThat(seen).isNotEmpty();
      System.out.println("the health was " + seen);
    } finally {
      timer.shutdownNow();
    }
  }
}
