package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.runtime.external.AgentHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostCleanupTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  private final Store store = new Store();
  private final AtomicLong moreTime = new AtomicLong();

  private void cleanUp(Duration longest, Runnable stops) {
    new HostCleanup(
            store, new Agents(longest, stops), store, TIMEOUT.toNanos(), moreTime::addAndGet)
        .confirm("i1", System.nanoTime() + TIMEOUT.toNanos());
  }

  @Test
  void theCompanionGetsTimeForTheStopsAndForTheSecondReport() {
    cleanUp(Duration.ofMinutes(10), () -> {});

    assertThat(store.reported).containsExactly(Host.STOPPING, Host.STOPPED);
    assertThat(moreTime).hasValue(TIMEOUT.plusMinutes(10).toNanos());
  }

  @Test
  void aHostWhoseStopsHangIsReportedAsUnknown() {
    Semaphore hanging = new Semaphore(0);
    try {
      cleanUp(Duration.ofMillis(50), hanging::acquireUninterruptibly);
    } finally {
      hanging.release();
    }

    assertThat(store.reported).containsExactly(Host.STOPPING, Host.UNKNOWN);
  }

  @Test
  void aHostWhoseStopsLackAClassIsReportedAsUnknown() {
    cleanUp(
        Duration.ofMinutes(10),
        () -> {
          throw new NoClassDefFoundError("Gone");
        });

    assertThat(store.reported).containsExactly(Host.STOPPING, Host.UNKNOWN);
  }

  private static final class Store implements DeathReporter, DeathReporter.Log {
    final List<Host> reported = new ArrayList<>();

    @Override
    public String confirm(String incarnation, long giveUpAtNanos) {
      return confirm(incarnation, Host.UNKNOWN, giveUpAtNanos);
    }

    @Override
    public String confirm(String incarnation, Host host, long giveUpAtNanos) {
      reported.add(host);
      return "reported";
    }

    @Override
    public void open(Log voice) {}

    @Override
    public void close() {}

    @Override
    public void say(String sentence) {}

    @Override
    public void warn(String sentence) {}
  }

  private record Agents(Duration maxStopAll, Runnable stops) implements AgentHost {
    @Override
    public boolean hasList() {
      return true;
    }

    @Override
    public void stopAll(Consumer<String> log) {
      stops.run();
    }

    @Override
    public Found run(Effect.RunOperation operation, IntConsumer promotionScore) {
      throw new AssertionError("a companion only stops");
    }

    @Override
    public FencingDevice device(AgentDefinition agent) {
      throw new AssertionError("a companion only stops");
    }

    @Override
    public void close() {}
  }
}
