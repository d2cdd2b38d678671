package io.pacekeeper.runtime.lease;

import io.pacekeeper.runtime.companion.OuterWatchdog;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A companion that only records its calls. */
public final class RecordingOuterWatchdog implements OuterWatchdog {
  /** For each wait, how many deadlines it had been told by then. */
  final List<Integer> awaited = new CopyOnWriteArrayList<>();

  public final List<Watched> watched = new CopyOnWriteArrayList<>();
  public final List<String> kills = new CopyOnWriteArrayList<>();
  public final List<String> haltReasons = new CopyOnWriteArrayList<>();
  public volatile long killAtNanos;
  public volatile boolean answers;
  public volatile boolean ready;

  @Override
  public boolean isReady() {
    return ready;
  }

  @Override
  public void watch(Watched newest) {
    watched.add(newest);
  }

  @Override
  public void kill(long atNanos, String reason) {
    killAtNanos = atNanos;
    kills.add(reason);
  }

  @Override
  public OutputStream haltReasons() {
    return new ByteArrayOutputStream() {
      @Override
      public void flush() {
        haltReasons.addAll(toString(StandardCharsets.UTF_8).lines().toList());
        reset();
      }
    };
  }

  @Override
  public void haltPrinted() {}

  @Override
  public boolean awaitArmed(Duration timeout) {
    awaited.add(watched.size());
    return answers;
  }

  @Override
  public void close() {}
}
