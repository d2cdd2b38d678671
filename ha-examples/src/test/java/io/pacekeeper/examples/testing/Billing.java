package io.pacekeeper.examples.testing;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A service that collects what customers owe, on a thread of its own. */
@HaResource("billing")
public class Billing {
  /** What the service uses, and only one node may use at a time. */
  interface Bank {
    void collect();
  }

  private final Bank bank;
  private ScheduledExecutorService timer;

  Billing(Bank bank) {
    this.bank = bank;
  }

  @Start
  public void start() {
    timer = Executors.newSingleThreadScheduledExecutor();
    var _ = timer.scheduleAtFixedRate(bank::collect, 0, 1, TimeUnit.MILLISECONDS);
  }

  @Stop
  public void stop() throws InterruptedException {
    if (timer != null) {
      timer.shutdown();
      if (!timer.awaitTermination(4, TimeUnit.SECONDS)) {
        throw new IllegalStateException("a task still runs");
      }
    }
  }
}
