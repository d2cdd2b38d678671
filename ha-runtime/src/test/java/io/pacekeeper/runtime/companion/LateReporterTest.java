package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.runtime.companion.OuterWatchdog.Watched;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LateReporterTest {
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final NavigableMap<Duration, Runnable> timers = new TreeMap<>();
  private final Semaphore loading = new Semaphore(1);
  private final LateReporter late = new LateReporter(this::load, timers::put);

  private DeathReporter load() {
    loading.acquireUninterruptibly();
    return new DeathReporter() {
      @Override
      public void open(Log log) {
        calls.add("open");
      }

      @Override
      public void set(String name, String value) {
        calls.add("set " + name);
      }

      @Override
      public void explain(String how) {
        calls.add("explain " + how);
      }

      @Override
      public String confirm(String incarnation, long giveUpAtNanos) {
        calls.add("confirm " + incarnation);
        return "reported";
      }

      @Override
      public void close() {
        calls.add("close");
      }
    };
  }

  @BeforeEach
  void open() {
    late.open(
        new DeathReporter.Log() {
          @Override
          public void say(String sentence) {}

          @Override
          public void warn(String sentence) {}

          @Override
          public void obstacle(String reason) {
            calls.add(reason);
          }
        });
  }

  @Test
  void theFurtherTheNodeHasComeTheSoonerTheStoreIsOpenedAndOnlyOnce() {
    late.follow(new Watched(null, 0, false));
    assertThat(timers.firstKey()).isEqualTo(LateReporter.MAX_DELAY);
    late.follow(new Watched("i1", 0, false));
    assertThat(timers.firstKey()).isEqualTo(LateReporter.AFTER_JOINING);
    late.follow(new Watched("i1", 7, true));
    assertThat(timers.firstKey()).isEqualTo(LateReporter.AFTER_ARMING);
    assertThat(calls).containsExactly(DeathReporter.CONNECTING);

    timers.values().forEach(Runnable::run);

    assertThat(calls).containsExactly(DeathReporter.CONNECTING, "open");
  }

  @Test
  void anEarlyDeathIsReportedWithTheSettingsInTheirOrder() {
    late.set("sslmode", "require");
    late.set("password", "new");

    assertThat(late.confirm("i1", 0)).isEqualTo("reported");
    assertThat(calls).endsWith("set sslmode", "set password", "open", "confirm i1");
  }

  @Test
  void theReasonOfADeathIsKeptUntilItsReport() {
    late.explain("halted");
    assertThat(calls).doesNotContain("open");

    late.confirm("i1", 0);
    assertThat(calls).endsWith("open", "explain halted", "confirm i1");
  }

  @Test
  void theThreadThatKillsNeverWaitsForTheClientToLoad() {
    loading.drainPermits();
    Thread.ofPlatform().daemon().start(timers.firstEntry().getValue());
    await().until(loading::hasQueuedThreads);

    late.set("password", "new");
    late.follow(new Watched("i1", 7, true));
    loading.release();

    await().untilAsserted(() -> assertThat(calls).endsWith("set password", "open"));
  }

  @Test
  void aCompanionThatQuitsEarlyLoadsNothing() {
    late.close();

    assertThat(calls).containsExactly(DeathReporter.CONNECTING);
  }
}
