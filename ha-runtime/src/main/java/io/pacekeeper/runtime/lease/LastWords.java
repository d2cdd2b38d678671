package io.pacekeeper.runtime.lease;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.companion.OuterWatchdog;
import io.pacekeeper.runtime.log.SafeLog;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports why the JVM is being halted: to the companion, on standard error and in the log. Each of
 * these can block, so a separate thread writes the report, and the halt waits for that thread only
 * briefly. If the JVM has no time to print the cause, the companion prints it.
 *
 * <p>The heap may be full, and an allocation could then trigger a garbage collection that delays
 * the halt. So the cause is reported without allocating memory. Its texts are prepared in advance,
 * because even a string literal allocates when it is first used.
 *
 * <p>Further details need memory, and are left out if memory is short. One such detail is the line
 * of code that was still running. That line is also left out if a pause of the JVM has made the
 * halt late.
 *
 * <p>The JVM cannot store the reason, because the store is often the cause. The watchdog thread
 * waits for at most a quarter of the kill budget. A halt that a pause has made late still waits
 * briefly for the cause to be printed, even across the collections of a full heap. The services get
 * the same moments between the pauses, and only the companion or the kernel's timer prevents that.
 */
final class LastWords {
  private static final SafeLog LOG = new SafeLog(LeaseWatchdog.class);

  /** How long a halt that is late already waits for the cause to be printed. */
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /**
   * How much of that time a pause takes. In a full heap one collection follows another, and the
   * words get only the moments between them, as do the services.
   */
  private static final long PAUSE_COUNTS_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** A reason may quote any exception, and must leave room for what follows it. */
  private static final int MAX_REASON = 400;

  private static final int MB = 1 << 20;

  private static final String NOTHING = "";
  private static final String SEPARATOR = "; ";

  /** The line goes here if the application has replaced System.err with something that fails. */
  private static final OutputStream REAL_ERR = new FileOutputStream(FileDescriptor.err);

  private final FixedLine line = new FixedLine();
  private final String label;
  private final String halted;
  private final String shortOfMemory;
  private final @Nullable OuterWatchdog outer;
  private final @Nullable OutputStream companion;
  private final HeapWatch heap;
  private final long wordNanos;
  private final Thread thread;
  private final Consumer<Thread> starter;
  private volatile Whereabouts whereabouts = Whereabouts.UNKNOWN;
  private volatile Effect.@Nullable Halt cause;
  private volatile String throttling = NOTHING;
  private volatile boolean inTime;
  private volatile boolean printed;
  private volatile boolean done;

  /**
   * Prepares the words and their thread, without starting it.
   *
   * @param wordNanos how long the words may delay a halt
   */
  LastWords(
      String cluster,
      @Nullable OuterWatchdog outer,
      HeapWatch heap,
      long wordNanos,
      ThreadGroup group,
      Consumer<Thread> starter) {
    this.label = "cluster=".concat(cluster).concat(" ");
    this.halted = label.concat("this JVM is halted: ");
    this.shortOfMemory =
        "it is short of memory: its heap is limited to " + heap.maxBytes() / MB + " MB";
    this.outer = outer;
    this.companion = outer == null ? null : outer.haltReasons();
    this.heap = heap;
    this.wordNanos = wordNanos;
    this.starter = starter;
    this.thread = new Thread(group, this::run, "ha-" + cluster + "-halt");
    thread.setDaemon(true);
    rehearse();
  }

  /** Loading and linking this code needs the heap, so it must not wait for the halt. */
  private void rehearse() {
    compose(halted, new Effect.Halt(NOTHING), shortOfMemory);
    write(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
  }

  void use(Whereabouts known) {
    whereabouts = known;
  }

  /**
   * Starts the thread that reports the halt, and waits for it while there is time.
   *
   * @param lateNanos how long ago the JVM should have been halted
   * @param throttled describes the CPU throttling that may have caused the halt, or is empty
   * @return false if the thread could not be started
   */
  boolean say(Effect.Halt halt, long lateNanos, String throttled) {
    long begun = System.nanoTime();
    long forAll = wordNanos - Math.max(0, lateNanos);
    if (cause == null) {
      cause = halt;
      throttling = throttled;
      inTime = forAll > 0;
      try {
        starter.accept(thread);
      } catch (OutOfMemoryError noThread) {
        return false;
      }
    }
    long forCause = Math.min(wordNanos, LATE_NANOS);
    long looked = begun;
    while (!done) {
      long now = System.nanoTime();
      forCause -= Math.min(now - looked, PAUSE_COUNTS_NANOS);
      looked = now;
      if (now - begun >= forAll && (printed || forCause <= 0)) {
        break;
      }
      LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
    }
    return true;
  }

  private void run() {
    try {
      Effect.Halt halt = cause;
      if (halt != null) {
        speak(halt);
      }
    } finally {
      done = true;
    }
  }

  private void speak(Effect.Halt halt) {
    // The cause comes first, because even measuring the heap can outlast the halt's wait.
    boolean wasFull = !heap.touch();
    String shortage = wasFull ? shortOfMemory : NOTHING;
    compose(NOTHING, halt, shortage);
    write(companion);
    compose(halted, halt, shortage);
    if (print()) {
      reportPrinted();
    }
    if (wasFull) {
      return;
    }
    String state = shortageOrActive(halt);
    sayDetail(halt, state, state);
    printed = true;
    if (state.equals(shortOfMemory)) {
      return;
    }
    // Only now, because a stack trace waits for all threads of the JVM.
    String places = inTime ? whereabouts.places(halt.resource()) : NOTHING;
    String details = join(state, places);
    sayDetail(halt, places, details);
    // An asynchronous logger loses this line.
    LOG.error("{}{}", halted, join(join(halt.reason(), throttling), details));
  }

  /**
   * Returns that memory is short, or else the active resources of a halt that names no resource.
   */
  private String shortageOrActive(Effect.Halt halt) {
    try {
      if (heap.isShort()) {
        return shortOfMemory;
      }
      String names = halt.resource() == null ? whereabouts.active() : NOTHING;
      return names.isEmpty() ? NOTHING : "active: ".concat(names);
    } catch (OutOfMemoryError e) {
      return shortOfMemory;
    }
  }

  /** Prints a detail on its own line. The companion keeps only one line, so it gets all details. */
  private void sayDetail(Effect.Halt halt, String detail, String allDetails) {
    if (!detail.isEmpty()) {
      compose(NOTHING, halt, allDetails);
      write(companion);
      line.begin(label).add(detail);
      print();
    }
  }

  private static String join(String first, String second) {
    return first.concat(first.isEmpty() || second.isEmpty() ? NOTHING : SEPARATOR).concat(second);
  }

  private void compose(String prefix, Effect.Halt halt, String details) {
    line.begin(prefix).add(halt.reason(), MAX_REASON);
    if (!throttling.isEmpty()) {
      line.add(SEPARATOR).add(throttling);
    }
    if (!details.isEmpty()) {
      line.add(SEPARATOR).add(details);
    }
  }

  private boolean print() {
    return write(System.err) || write(REAL_ERR);
  }

  private void reportPrinted() {
    try {
      if (outer != null) {
        outer.haltPrinted();
      }
    } catch (IOException | RuntimeException | Error e) {
      // At worst, the companion prints the cause a second time.
    }
  }

  /** Returns whether the line was written. A failure must not keep it from the other readers. */
  private boolean write(@Nullable OutputStream out) {
    try {
      if (out != null) {
        line.writeTo(out);
      }
      // A PrintStream swallows its IOException.
      return out instanceof PrintStream stream ? !stream.checkError() : out != null;
    } catch (IOException | RuntimeException | Error e) {
      return false;
    }
  }
}
