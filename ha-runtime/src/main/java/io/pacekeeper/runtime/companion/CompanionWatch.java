package io.pacekeeper.runtime.companion;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The logic of a companion. It follows the messages of its JVM, kills the JVM at the deadline,
 * verifies that the process is gone, and reports the death to the cluster. For example, a JVM with
 * an active service sends a later deadline after each renewal of its lease. If the JVM freezes, the
 * last deadline passes, and the companion sends SIGKILL before another node can start the service.
 *
 * <p>The companion's timer sends its messages, the ticks, through the same pipe as the JVM. When a
 * tick arrives, the companion has therefore read everything that the JVM wrote before the tick. So
 * a companion that was paused itself does not kill a JVM that has renewed its lease in the
 * meantime.
 */
public final class CompanionWatch {
  /**
   * How often the companion checks whether the JVM is gone, right after a kill or after the JVM has
   * closed the pipe.
   */
  private static final long SHORT_POLL_NANOS = Duration.ofMillis(1).toNanos();

  /**
   * How often the companion checks whether the JVM is gone, if the JVM keeps running for seconds
   * after it has closed the pipe.
   */
  private static final long LONG_POLL_NANOS = Duration.ofMillis(20).toNanos();

  private static final long SHORT_POLL_PERIOD_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * The most characters that the JVM sends to its companion as the reason for a kill. At up to nine
   * bytes per encoded character, the message still fits one atomic write to the pipe (4 KB), and so
   * cannot be mixed with another writer's line. The limit also protects the companion's small heap.
   */
  private static final int MAX_REASON = 300;

  private static final String PAUSED =
      "it was paused or hung, for example at a breakpoint or for lack of memory, until its lease was about to expire";

  private static final String PROBABLY_PAUSED = "probably " + PAUSED;

  private static final String ENDED = "the JVM has ended: ";
  private static final String KILLED = "its companion has killed the JVM: ";
  private static final String HALTED = "the JVM has halted itself: ";

  private static final String NOT_HALTED = "it failed to halt itself after this: ";

  private final Target target;
  private final DeathReporter reporter;
  private final Time time;
  private final Consumer<String> answers;
  private final DeathReporter.Log log;
  private final long timeoutNanos;
  private final Supplier<String> throttling;
  private long number = -1;
  private OuterWatchdog.Watched watched = new OuterWatchdog.Watched(null, 0, false);
  private String reason = "";

  /** The reason that the JVM has given for halting itself; empty if the JVM has given none. */
  private String haltMessage = "";

  /** Whether the JVM has written the reason for its halt to its standard error. */
  private boolean haltPrinted;

  /**
   * Whether the companion has sent SIGKILL to the JVM while the JVM was alive. The report of the
   * death then names the kill as the cause, even if {@link #watch} has thrown and was called again.
   */
  private boolean killing;

  /** The process of the JVM that the companion watches. */
  public interface Target {
    /** Returns whether no thread of the process can run any more. */
    boolean isGone();

    /** Kills the process, unless its process id now belongs to another process. */
    void kill();
  }

  /** The companion's monotonic clock, which tests and simulations replace. */
  public interface Time {
    /** Returns the time on the same scale as the JVM's {@link System#nanoTime}. */
    long nanos();

    /** Sleeps for up to this many nanoseconds. */
    void pause(long nanos);
  }

  /**
   * The source of the lines that the companion handles: the JVM's messages, and the messages of the
   * companion's own timer.
   */
  public interface Feed {
    /**
     * Returns the next line, or null at the end of the pipe. When {@code tickAtNanos} has come,
     * this method returns a tick, a line with the current time, but only after all lines that the
     * JVM wrote before.
     *
     * @param tickAtNanos when to return a tick, or {@link Long#MAX_VALUE} for never
     */
    @Nullable String next(long tickAtNanos) throws IOException;
  }

  /**
   * Creates the logic of a companion that watches {@code target}.
   *
   * @param answers receives the answers to the JVM
   * @param timeoutNanos how long to try to report a death
   */
  public CompanionWatch(
      Target target,
      DeathReporter reporter,
      Time time,
      Consumer<String> answers,
      DeathReporter.Log log,
      long timeoutNanos) {
    this(target, reporter, time, answers, log, timeoutNanos, () -> "");
  }

  /**
   * Creates a watch that mentions CPU throttling when it kills the JVM at the end of the lease.
   *
   * @param throttling describes the throttling, or returns an empty string; must not block
   */
  CompanionWatch(
      Target target,
      DeathReporter reporter,
      Time time,
      Consumer<String> answers,
      DeathReporter.Log log,
      long timeoutNanos,
      Supplier<String> throttling) {
    this.throttling = throttling;
    this.target = target;
    this.reporter = reporter;
    this.time = time;
    this.answers = answers;
    this.log = log;
    this.timeoutNanos = timeoutNanos;
  }

  /** The line with which the JVM tells its companion to exit. */
  public static final String QUIT = PipeProtocol.QUIT;

  /**
   * Returns the line that tells the companion whether and when to kill the JVM, and whose death to
   * report.
   *
   * @param number the number of the message; the companion follows the message with the highest
   *     number
   * @param reason why the node demands a kill; empty if only an expiring lease would cause the kill
   */
  public static String line(long number, OuterWatchdog.Watched watched, String reason) {
    String incarnation = watched.incarnation();
    return String.join(
        " ",
        PipeProtocol.WATCH,
        Long.toString(number),
        Long.toString(watched.killAtNanos()),
        watched.armed() ? PipeProtocol.ARMED : PipeProtocol.IDLE,
        PipeProtocol.word(incarnation == null ? "" : incarnation),
        PipeProtocol.word(reason.substring(0, Math.min(reason.length(), MAX_REASON))));
  }

  /** Returns a tick: the line that tells the companion that the clock has reached {@code nanos}. */
  public static String tick(long nanos) {
    return PipeProtocol.TICK + " " + nanos;
  }

  /**
   * Watches the JVM, and returns when nothing is left to do. Can be called again after an
   * exception, and then continues with the same state.
   */
  public void watch(Feed feed) throws IOException {
    String line = feed.next(tickAtNanos());
    while (line != null) {
      String[] words = line.split(" ");
      if (words[0].equals(PipeProtocol.WATCH)) {
        handleWatch(words);
      } else if (words[0].equals(PipeProtocol.SET) && words.length == 3) {
        reporter.set(PipeProtocol.text(words[1]), PipeProtocol.text(words[2]));
      } else if (words[0].equals(PipeProtocol.HALTS)) {
        haltMessage = line.substring(PipeProtocol.HALTS.length()).strip();
      } else if (words[0].equals(PipeProtocol.PRINTED)) {
        haltPrinted = true;
      } else if (words[0].equals(PipeProtocol.TICK) && isPastDeadline(Long.parseLong(words[1]))) {
        killAndReport();
        return;
      } else if (words[0].equals(PipeProtocol.QUIT)) {
        return;
      }
      line = feed.next(tickAtNanos());
    }
    pipeEnded();
  }

  private void handleWatch(String[] words) {
    long messageNumber = Long.parseLong(words[1]);
    if (messageNumber > number) {
      number = messageNumber;
      String incarnation = PipeProtocol.text(words[4]);
      watched =
          new OuterWatchdog.Watched(
              incarnation.isEmpty() ? null : incarnation,
              Long.parseLong(words[2]),
              words[3].equals(PipeProtocol.ARMED));
      reason = PipeProtocol.text(words[5]);
      reporter.follow(watched);
    }
    answers.accept(PipeProtocol.ACK + " " + messageNumber);
  }

  private long tickAtNanos() {
    return watched.armed() ? watched.killAtNanos() : Long.MAX_VALUE;
  }

  private boolean isPastDeadline(long nanos) {
    return watched.armed() && nanos - watched.killAtNanos() >= 0;
  }

  /**
   * Polls until the JVM is gone after it has closed the pipe, and then reports the death. A closed
   * pipe does not prove a death, and Linux announces the end of a process only to its parent. A JVM
   * that outlives its deadline is killed.
   */
  private void pipeEnded() {
    long ended = time.nanos();
    while (!target.isGone()) {
      long now = time.nanos();
      if (isPastDeadline(now)) {
        killAndReport();
        return;
      }
      time.pause(now - ended < SHORT_POLL_PERIOD_NANOS ? SHORT_POLL_NANOS : LONG_POLL_NANOS);
    }
    endedByItself();
    // Report the death before logging, because the failover of the JVM's resources waits for the
    // report.
    String confirmed = reportDeath(time.nanos() + timeoutNanos);
    log.say("the " + target + " is gone");
    log.say(confirmed);
  }

  private void killAndReport() {
    long giveUpAt = time.nanos() + timeoutNanos;
    // Check whether the JVM is still alive before the kill. If the companion was itself paused, the
    // JVM may have ended long ago, and the report of the death must not say that the companion has
    // killed it.
    boolean wasAlive = !target.isGone();
    target.kill();
    if (wasAlive) {
      killing = true;
      log.announceKilling(killReason());
    } else if (!killing) {
      endedByItself();
    }
    log.warn("the " + target + " is being killed: " + killLogReason());
    while (!target.isGone()) {
      if (time.nanos() - giveUpAt >= 0) {
        log.warn("the " + target + " is still there after SIGKILL, so its death is not confirmed");
        return;
      }
      time.pause(SHORT_POLL_NANOS);
    }
    if (killing) {
      log.announceKill(killReason());
      reporter.explain(KILLED.concat(killReason()));
    }
    String confirmed = reportDeath(giveUpAt);
    log.say("the " + target + " is gone");
    log.say(confirmed);
  }

  private String killReason() {
    return haltReason().isEmpty() ? withThrottling(PAUSED) : NOT_HALTED.concat(haltReason());
  }

  /**
   * Appends a note on CPU throttling, if there was any, to the reason for a kill. Not needed for a
   * kill that the JVM has requested, because the JVM's reason already has that note.
   */
  private String withThrottling(String why) {
    String limit = throttling.get();
    return limit.isEmpty() ? why : why.concat("; ").concat(limit);
  }

  private void endedByItself() {
    if (!haltReason().isEmpty()) {
      reporter.explain(HALTED.concat(haltReason()));
      if (!haltPrinted) {
        log.announceHalt(haltReason());
      }
    } else if (isPastDeadline(time.nanos())) {
      // The kernel's timer leaves no word. But the JVM may also have crashed while this companion
      // was paused.
      String guess = withThrottling(PROBABLY_PAUSED);
      reporter.explain(ENDED.concat(guess));
      log.announceEnd(guess);
    }
    log.ended();
  }

  /** Returns why the JVM wanted to halt itself; empty if the JVM has sent no reason. */
  private String haltReason() {
    return haltMessage.isEmpty() ? reason.replace('\n', ' ') : haltMessage;
  }

  private String killLogReason() {
    return haltReason().isEmpty()
        ? withThrottling("its lease is about to expire and resources are still active")
        : haltReason();
  }

  private String reportDeath(long giveUpAtNanos) {
    String incarnation = watched.incarnation();
    return incarnation == null
        ? "it held no lease, so there is nothing to confirm"
        : reporter.confirm(incarnation, giveUpAtNanos);
  }
}
