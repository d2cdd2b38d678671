package io.pacekeeper.examples.shop;

import io.pacekeeper.api.ShardOwner;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;

/** Clients that keep ordering from any instance, and repeat each request until it is confirmed. */
final class Customers implements AutoCloseable {
  /** One tenant of each shard. */
  static final List<String> TENANTS = IntStream.range(0, 64).mapToObj(Customers::tenantOf).toList();

  private static final JsonMapper JSON = new JsonMapper();
  private static final int CLIENTS = 4;

  final Queue<Order> confirmed = new ConcurrentLinkedQueue<>();
  final Queue<String> surprises = new ConcurrentLinkedQueue<>();
  final AtomicInteger repeated = new AtomicInteger();

  private final Queue<Integer> open = new ConcurrentLinkedQueue<>();
  private final AtomicInteger ids = new AtomicInteger();
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(CLIENTS);
  private final List<Instance> instances;
  private volatile boolean ending;

  Customers(List<Instance> instances) {
    this.instances = instances;
    for (int i = 0; i < CLIENTS; i++) {
      var _ = threads.scheduleWithFixedDelay(this::order, 0, 30, TimeUnit.MILLISECONDS);
    }
  }

  private static String tenantOf(int shard) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> "t" + i)
        .filter(key -> ShardOwner.shardOf(key, 64) == shard)
        .findFirst()
        .orElseThrow();
  }

  private void order() {
    // New orders go on while others wait for their shard.
    Integer again = ThreadLocalRandom.current().nextBoolean() ? open.poll() : null;
    int id = again == null ? nextId() : again;
    if (id >= 0 && !isConfirmed(id)) {
      repeated.incrementAndGet();
      open.add(id);
    }
  }

  private synchronized int nextId() {
    return ending ? -1 : ids.getAndIncrement();
  }

  private boolean isConfirmed(int id) {
    List<Instance> all = List.copyOf(instances);
    String url = all.get(ThreadLocalRandom.current().nextInt(all.size())).url();
    try {
      HttpResponse<String> answer =
          Instance.send(
              "PUT", url + "/tenants/" + TENANTS.get(id % 64) + "/orders/" + id + "?item=tea");
      if (answer.statusCode() == 200) {
        return confirmed.add(JSON.readValue(answer.body(), Order.class));
      } else if (answer.statusCode() != 503) {
        surprises.add(answer + " " + answer.body());
      }
    } catch (IOException e) {
      // The instance has gone.
    } catch (InterruptedException | RuntimeException e) {
      surprises.add(e.toString());
    }
    return false;
  }

  /** Begins no further order, and returns how many there are. */
  synchronized int finish() {
    ending = true;
    return ids.get();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
