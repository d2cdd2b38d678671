package io.pacekeeper.runtime.companion;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The logic of a companion. It follows the messages of its JVM, kills the JVM at the deadline,
 * verifies that the process is gone, and reports that to the cluster.
 *
 * <p>Ticks of the clock arrive through the same pipe as the JVM's messages. When a tick arrives,
 * the companion has therefore read everything that was written before it. A companion that was
 * paused itself does not kill a JVM that has renewed its lease in the meantime.
 */
public final class CompanionWatch {
  /** The interval of the first checks whether the JVM is gone. */
  private static final long LOOK_EVERY_NANOS = Duration.ofMillis(1).toNanos();

  /** The interval of later checks, if the JVM keeps running without the pipe. */
  private static final long LOOK_SELDOM_NANOS = Duration.ofMillis(20).toNanos();

  private static final long SOON_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * A reason may quote any exception. Its line must fit the companion's heap, and be written
   * atomically, or a tick could land inside it. A character takes up to nine bytes.
   */
  private static final int MAX_REASON = 300;

  private static final String PAUSED =
      "it was paused or hung, for example at a breakpoint or for lack of memory, until its lease was about to expire";

  private static final String KILLED = "its companion has killed the JVM: ";
  private static final String HALTED = "the JVM has halted itself: ";

  private static final String NOT_HALTED = "it failed to halt itself after this: ";

  private final Target target;
  private final DeathReporter record;
  private final Time time;
  private final Consumer<String> answers;
  private final DeathReporter.Log log;
  private final long timeoutNanos;
  private long number = -1;
  private OuterGuard.Watched watched = new OuterGuard.Watched(null, 0, false);
  private String reason = "";

  /** What the JVM has said of its halt, here and on its standard error. */
  private String lastWords = "";

  /** Whether it has sent SIGKILL to a living JVM. The watch may be called again after that. */
  private boolean killing;

  /** The process that is watched. */
  public interface Target {
    /** Returns whether no thread of the process can run any more. */
    boolean isGone();

    /** Kills the process, unless its id now belongs to another one. */
    void kill();
  }

  /** The clock. */
  public interface Time {
    /** Returns the time on the same scale as the JVM's {@link System#nanoTime}. */
    long nanos();

    /** Waits. */
    void pause(long nanos);
  }

  /** The source of messages. */
  public interface Feed {
    /**
     * Returns the next line, or null at the end of the pipe. At the given time it returns a tick,
     * after all lines that were written before.
     *
     * @param tickAtNanos when to return a tick, or {@link Long#MAX_VALUE} for never
     */
    @Nullable String next(long tickAtNanos) throws IOException;
  }

  /**
   * Creates a watch.
   *
   * @param answers receives the answers to the JVM
   * @param timeoutNanos how long to try to report a death
   */
  public CompanionWatch(
      Target target,
      DeathReporter record,
      Time time,
      Consumer<String> answers,
      DeathReporter.Log log,
      long timeoutNanos) {
    this.target = target;
    this.record = record;
    this.time = time;
    this.answers = answers;
    this.log = log;
    this.timeoutNanos = timeoutNanos;
  }

  /** The line that ends the companion. */
  public static final String QUIT = PipeProtocol.QUIT;

  /**
   * Returns the line that sets the state to guard.
   *
   * @param number the number of the message; the highest one counts
   * @param reason why to kill the JVM, or empty if only an expired lease is a reason
   */
  public static String line(long number, OuterGuard.Watched watched, String reason) {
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

  /** Returns the line for a tick. */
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
        take(words);
      } else if (words[0].equals(PipeProtocol.SET) && words.length == 3) {
        record.set(PipeProtocol.text(words[1]), PipeProtocol.text(words[2]));
      } else if (words[0].equals(PipeProtocol.HALTS)) {
        lastWords = line.substring(PipeProtocol.HALTS.length()).strip();
      } else if (words[0].equals(PipeProtocol.TICK) && isOver(Long.parseLong(words[1]))) {
        endIt();
        return;
      } else if (words[0].equals(PipeProtocol.QUIT)) {
        return;
      }
      line = feed.next(tickAtNanos());
    }
    pipeEnded();
  }

  private void take(String[] words) {
    long told = Long.parseLong(words[1]);
    if (told > number) {
      number = told;
      String incarnation = PipeProtocol.text(words[4]);
      watched =
          new OuterGuard.Watched(
              incarnation.isEmpty() ? null : incarnation,
              Long.parseLong(words[2]),
              words[3].equals(PipeProtocol.ARMED));
      reason = PipeProtocol.text(words[5]);
    }
    answers.accept(PipeProtocol.ACK + " " + told);
  }

  private long tickAtNanos() {
    return watched.armed() ? watched.killAtNanos() : Long.MAX_VALUE;
  }

  private boolean isOver(long nanos) {
    return watched.armed() && nanos - watched.killAtNanos() >= 0;
  }

  /**
   * The JVM has closed the pipe: most likely it is gone, but only looking tells. Linux announces
   * the end of a process to its parent alone.
   */
  private void pipeEnded() {
    long ended = time.nanos();
    while (!target.isGone()) {
      long now = time.nanos();
      if (isOver(now)) {
        endIt();
        return;
      }
      time.pause(now - ended < SOON_NANOS ? LOOK_EVERY_NANOS : LOOK_SELDOM_NANOS);
    }
    endedByItself();
    // Report first, because resources wait for it. Logging can wait.
    String confirmed = confirmed(time.nanos() + timeoutNanos);
    log.say("the " + target + " is gone");
    log.say(confirmed);
  }

  private void endIt() {
    long giveUpAt = time.nanos() + timeoutNanos;
    // A companion that was paused itself may find that the JVM has halted long ago.
    boolean lived = !target.isGone();
    target.kill();
    if (lived) {
      killing = true;
      log.announceKilling(killReason());
    } else if (!killing) {
      endedByItself();
    }
    log.warn("the " + target + " is being killed: " + why());
    while (!target.isGone()) {
      if (time.nanos() - giveUpAt >= 0) {
        log.warn("the " + target + " is still there after SIGKILL, so its death is not confirmed");
        return;
      }
      time.pause(LOOK_EVERY_NANOS);
    }
    if (killing) {
      log.announceKill(killReason());
      record.explain(KILLED.concat(killReason()));
    }
    String confirmed = confirmed(giveUpAt);
    log.say("the " + target + " is gone");
    log.say(confirmed);
  }

  private String killReason() {
    return haltReason().isEmpty() ? PAUSED : NOT_HALTED.concat(haltReason());
  }

  private void endedByItself() {
    if (!haltReason().isEmpty()) {
      record.explain(HALTED.concat(haltReason()));
      if (lastWords.isEmpty()) {
        log.announceHalt(haltReason());
      }
    }
    log.ended();
  }

  /** Returns why the JVM wanted to halt; empty if it has not said so. */
  private String haltReason() {
    return lastWords.isEmpty() ? reason.replace('\n', ' ') : lastWords;
  }

  private String why() {
    return haltReason().isEmpty()
        ? "its lease is about to expire and resources are still active"
        : haltReason();
  }

  private String confirmed(long giveUpAtNanos) {
    String incarnation = watched.incarnation();
    return incarnation == null
        ? "it held no lease, so there is nothing to confirm"
        : record.confirm(incarnation, giveUpAtNanos);
  }
}
