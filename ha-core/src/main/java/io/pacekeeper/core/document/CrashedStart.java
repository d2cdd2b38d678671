package io.pacekeeper.core.document;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The record of a service whose starts have ended with the death of the JVM: during the start, or
 * before the stop after a failed start was over. The record keeps such a service from taking down
 * one node after the other. For example, after two deaths the service starts apart from other
 * services. If a third JVM dies while only this service is starting, the next start is delayed by
 * 30 s, and each further death doubles the delay, up to 8 minutes.
 *
 * @param name the resource or instance
 * @param token the number (fencing token) that identifies the last such start, so that no start is
 *     counted twice
 * @param deaths how many starts have ended with a death; 0 once the count has been reset
 * @param together how many starts were under way at the last death, including this service's start
 * @param nodes the nodes that died, the most recent last
 * @param proven whether the service has since run on another node, or an administrator's cleanup
 *     has allowed a start on another node. The delay then applies only on the nodes that died
 * @param failed whether the last start had failed before the death, so that the cause is known
 * @param at when the last death was counted
 */
public record CrashedStart(
    String name,
    long token,
    int deaths,
    int together,
    List<String> nodes,
    boolean proven,
    boolean failed,
    Instant at) {
  /** The most records of crashed starts that the cluster stores. */
  public static final int LIMIT = 1000;

  /**
   * The advice for a service whose start has failed, and whose JVM then halted because the
   * following stop did not succeed either.
   */
  public static final String REMEDY = "A stop must succeed after a failed start";

  private static final int SUSPECT_FROM = 2;
  private static final int HELD_FROM = 3;
  private static final Duration FIRST_DELAY = Duration.ofSeconds(30);
  private static final Duration AVOIDED_FIRST = Duration.ofMinutes(5);
  private static final Duration AVOIDED_AGAIN = Duration.ofDays(1);
  private static final int MAX_DOUBLINGS = 4;
  private static final int MAX_NODES = 16;
  private static final String HELD_BACK = " is held back";

  public CrashedStart {
    nodes = List.copyOf(nodes);
  }

  /**
   * Returns this record of a JVM's death merged with the earlier record of the same service. The
   * count of deaths restarts at 1 if the service has run elsewhere meanwhile, and this death is on
   * a node that had not died before.
   */
  public CrashedStart after(CrashedStart before) {
    List<String> all = new ArrayList<>(before.nodes);
    boolean known = all.removeAll(nodes);
    all.addAll(nodes);
    // If several services started together, keep only two nodes. Each of those services gets a
    // record, and the document has to stay small.
    int kept = Math.min(all.size(), together > 1 ? 2 : MAX_NODES);
    int count = before.proven && !known ? 1 : before.deaths + 1;
    return new CrashedStart(
        name,
        token,
        count,
        together,
        all.subList(all.size() - kept, all.size()),
        before.proven && known && !failed,
        failed,
        at);
  }

  /**
   * Returns the record after a successful start of a service that JVMs have died starting. A
   * success on a node where no JVM died limits the start delay to the nodes where one did. A
   * success on one of those nodes, after the last death, resets the whole record. But if the start
   * had failed before that death, only this node is cleared.
   *
   * @param started the number (fencing token) of the successful start; a later start has a larger
   *     one
   */
  public CrashedStart startedOn(String node, long started) {
    if (deaths > 0 && !nodes.contains(node)) {
      return new CrashedStart(name, token, deaths, together, nodes, true, failed, at);
    }
    if (started <= token) {
      return this;
    }
    // After a failed start, keep the other nodes in the record. The cause may remain there, and
    // would halt their JVMs again.
    List<String> others = nodes.stream().filter(other -> !other.equals(node)).toList();
    return failed && !others.isEmpty()
        ? new CrashedStart(name, token, deaths, together, others, true, true, at)
        : forgiven();
  }

  /**
   * Returns whether the start delay after a JVM's death applies on a node. It always applies on the
   * nodes whose JVMs died. It applies on all nodes if the service itself is the likely cause: its
   * start had failed or several nodes died, and it has not run elsewhere since.
   */
  public boolean concerns(String node) {
    return isEverywhere() || nodes.contains(node);
  }

  private boolean isEverywhere() {
    return (failed || nodes.size() > 1) && !proven;
  }

  /**
   * Returns whether the service is suspected of ending JVMs. A suspect starts apart from other
   * services, so that the next death shows which service is the cause.
   */
  public boolean isSuspect() {
    return failed || deaths >= SUSPECT_FROM;
  }

  /** Returns until when the service's start is delayed, or null if the service may start now. */
  public @Nullable Instant heldUntil(Instant now) {
    boolean held = failed || (deaths >= HELD_FROM && together <= 1);
    return held && isWithin(delay(), now) ? retryAt() : null;
  }

  /**
   * Returns until when the service prefers other nodes to those whose JVMs died after its start had
   * failed, or null if no node is avoided. Without this rule, a broken node that the service
   * prefers would get every attempt.
   */
  public @Nullable Instant avoidedUntil(Instant now) {
    Duration time = delay().plus(deaths > 1 ? AVOIDED_AGAIN : AVOIDED_FIRST);
    return failed && isWithin(time, now) ? at.plus(time) : null;
  }

  /**
   * Returns when the service may be started again after the last death of a JVM. The time may be in
   * the past.
   */
  public Instant retryAt() {
    return at.plus(delay());
  }

  private Duration delay() {
    int doublings = deaths - (failed ? 1 : HELD_FROM);
    return FIRST_DELAY.multipliedBy(1L << Math.max(0, Math.min(doublings, MAX_DOUBLINGS)));
  }

  /**
   * Returns whether the JVM's last death is less than {@code time} before or after now. A death
   * further in the future does not count, because its time comes from a wrong clock.
   */
  public boolean isWithin(Duration time, Instant now) {
    return now.isAfter(at.minus(time)) && now.isBefore(at.plus(time));
  }

  public CrashedStart forgiven() {
    return new CrashedStart(name, token, 0, together, List.of(), false, false, at);
  }

  /**
   * Returns the record after an administrator has cleared the service's failures on one node. The
   * other nodes whose JVMs died stay in the record, because the cause may remain there.
   *
   * @param waits whether the start delay currently holds the service back on the cleaned node
   */
  public CrashedStart cleanedUpOn(String node, boolean waits) {
    List<String> others = nodes.stream().filter(other -> !other.equals(node)).toList();
    return others.isEmpty()
        ? forgiven()
        : new CrashedStart(name, token, deaths, together, others, proven || waits, failed, at);
  }

  /** Returns the message that says why the service's start is held back. */
  public String reason(Instant now) {
    String why =
        failed
            ? "its start has failed on %s, and the JVM was lost before a stop had succeeded. %s"
                .formatted(Iterables.getLast(nodes, "a node"), REMEDY)
            : "its start has ended with the loss of the JVM %s times, on %s"
                .formatted(deaths, String.join(", ", nodes));
    boolean everywhere = isEverywhere() && heldUntil(now) != null;
    return name + HELD_BACK + (everywhere ? " on all nodes: " : ": ") + why;
  }

  /**
   * Returns the advice on how to start a service that is held back because JVMs died during its
   * start. The advice also names the lost JVM's log, because without a companion the cause may not
   * appear in {@code pk history}.
   */
  public static String advice(String name) {
    return "remove the cause, which pk history or the log of the lost JVM shows, then run pk resource cleanup "
        + name;
  }

  /**
   * Returns whether the text of a failure says that the service is held back after a JVM's death,
   * as written by {@link #reason}.
   */
  public static boolean isReason(String name, String text) {
    return text.startsWith(name + HELD_BACK);
  }

  /**
   * Returns whether a resource's state means that its start is being delayed after a JVM's death.
   * The scheduler is shown that delay as a failed start whose retry is not due yet.
   */
  public static boolean delays(String name, ResourceState state) {
    Failure failure = state.failure();
    Failure.Retry retry = state.retry();
    return failure != null && retry != null && !retry.due() && isReason(name, failure.reason());
  }
}
