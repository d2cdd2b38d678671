package io.pacekeeper.core.document;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * JVMs have died while a service was starting, or before the stop after its failed start was over.
 *
 * @param name the resource or instance
 * @param token the token of the last such start. No start is counted twice
 * @param deaths how many starts have ended like this; 0 once that is forgiven
 * @param together how many starts were under way at the last death, including this one
 * @param nodes the nodes that died, the last one last
 * @param proven whether it has run on another node since, or a cleanup has let it go to one
 * @param failed whether the last start had failed before the death, so that the cause is known
 * @param at when that was counted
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
  /** How many are stored. */
  public static final int LIMIT = 1000;

  /** What keeps a failed start from ending the JVM. */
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
   * Adds this death to earlier ones. A service that has run meanwhile begins anew on a new node.
   */
  public CrashedStart after(CrashedStart before) {
    List<String> all = new ArrayList<>(before.nodes);
    boolean known = all.removeAll(nodes);
    all.addAll(nodes);
    // Many may have started together, and the document has to stay small.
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

  /** Takes in that the start with this token has succeeded. */
  public CrashedStart startedOn(String node, long started) {
    if (deaths > 0 && !nodes.contains(node)) {
      return new CrashedStart(name, token, deaths, together, nodes, true, failed, at);
    }
    if (started <= token) {
      return this;
    }
    // The cause of a failed start may remain on the other nodes, and would halt them again.
    List<String> others = nodes.stream().filter(other -> !other.equals(node)).toList();
    return failed && !others.isEmpty()
        ? new CrashedStart(name, token, deaths, together, others, true, true, at)
        : forgiven();
  }

  /** Returns whether a delay holds on a node. The cause may be with the nodes that died. */
  public boolean concerns(String node) {
    return isEverywhere() || nodes.contains(node);
  }

  private boolean isEverywhere() {
    return (failed || nodes.size() > 1) && !proven;
  }

  /**
   * Returns whether it starts apart from others, so that the next death shows whose fault it is.
   */
  public boolean isSuspect() {
    return failed || deaths >= SUSPECT_FROM;
  }

  /** Returns until when it is not started, or null if it may be. */
  public @Nullable Instant heldUntil(Instant now) {
    boolean held = failed || (deaths >= HELD_FROM && together <= 1);
    return held && isWithin(delay(), now) ? retryAt() : null;
  }

  /**
   * Returns until when the nodes that died come last, as after any failed start, or null if they do
   * not. Otherwise a broken node that the service prefers would get every attempt.
   */
  public @Nullable Instant avoidedUntil(Instant now) {
    Duration time = delay().plus(deaths > 1 ? AVOIDED_AGAIN : AVOIDED_FIRST);
    return failed && isWithin(time, now) ? at.plus(time) : null;
  }

  /** Returns when the delay after the last death ends, or has ended. */
  public Instant retryAt() {
    return at.plus(delay());
  }

  private Duration delay() {
    int doublings = deaths - (failed ? 1 : HELD_FROM);
    return FIRST_DELAY.multipliedBy(1L << Math.max(0, Math.min(doublings, MAX_DOUBLINGS)));
  }

  /** Returns whether the last death is so recent. A time far ahead comes from a wrong clock. */
  public boolean isWithin(Duration time, Instant now) {
    return now.isAfter(at.minus(time)) && now.isBefore(at.plus(time));
  }

  public CrashedStart forgiven() {
    return new CrashedStart(name, token, 0, together, List.of(), false, false, at);
  }

  /**
   * Takes in the cleanup of one node. The cause may remain on the other nodes that died.
   *
   * @param waits whether the delay holds it back on that node
   */
  public CrashedStart cleanedUpOn(String node, boolean waits) {
    List<String> others = nodes.stream().filter(other -> !other.equals(node)).toList();
    return others.isEmpty()
        ? forgiven()
        : new CrashedStart(name, token, deaths, together, others, proven || waits, failed, at);
  }

  /** Says why it is held back. */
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

  /** Says how to end the delay. Without a companion, the cause may be only in the log. */
  public static String advice(String name) {
    return "remove the cause, which pk history or the log of the lost JVM shows, then run pk resource cleanup "
        + name;
  }

  /** Returns whether the text of a failure comes from {@link #reason}. */
  public static boolean isReason(String name, String text) {
    return text.startsWith(name + HELD_BACK);
  }

  /** Returns whether the scheduler sees this state because the delay after a death is running. */
  public static boolean delays(String name, ResourceState state) {
    Failure failure = state.failure();
    Failure.Retry retry = state.retry();
    return failure != null && retry != null && !retry.due() && isReason(name, failure.reason());
  }
}
