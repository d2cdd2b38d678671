package io.pacekeeper.runtime.lease;

import java.lang.ref.SoftReference;
import java.util.function.LongSupplier;

/** Tells whether memory is short, without allocating any. */
final class HeapWatch {
  private static final Runtime RUNTIME = Runtime.getRuntime();

  private final LongSupplier usedBytes;

  /**
   * The JVM clears this before it runs out of memory. The bytes in use do not show that: G1 cannot
   * fill the gaps between large arrays.
   */
  private volatile SoftReference<Object> canary = new SoftReference<>(new Object());

  HeapWatch() {
    this(() -> RUNTIME.totalMemory() - RUNTIME.freeMemory());
  }

  HeapWatch(LongSupplier usedBytes) {
    this.usedBytes = usedBytes;
  }

  /** Forgets a shortage that is over. */
  void renew() {
    if (!touch()) {
      canary = new SoftReference<>(new Object());
    }
  }

  /**
   * Returns false if the heap has been full. Call it often: the JVM also clears a soft reference
   * that was not used for a second per free megabyte.
   */
  boolean touch() {
    return canary.get() != null;
  }

  /**
   * Returns whether an allocation might start a full collection. Unless the heap has been full,
   * this call can wait for many collections: {@link Runtime#freeMemory} takes HotSpot's lock of the
   * heap.
   */
  boolean isShort() {
    // G1 keeps a tenth of the heap free as long as it can.
    return !touch() || usedBytes.getAsLong() >= maxBytes() / 10 * 9;
  }

  long maxBytes() {
    return RUNTIME.maxMemory();
  }
}
