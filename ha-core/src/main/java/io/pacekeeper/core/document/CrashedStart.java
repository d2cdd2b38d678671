package io.pacekeeper.core.document;

import com.google.common.collect.Iterables;
import io.pacekeeper.core.policy.explain.Remedy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records that JVMs have died while they were starting a service. A death also counts if the start
 * had failed, and the stop that follows a failed start had not succeeded yet. The record keeps the
 * service from taking down one node after the other.
 *
 * <p>After two deaths, the service starts separately from other services. If a third JVM dies while
 * only this service is starting, the next start is delayed by 30 s. Each further death doubles the
 * delay, up to 8 minutes. If the start had failed, both measures apply from the first death.
 *
 * <p>A service has a second record for the JVMs that died after it had started and then failed,
 * before its stop had succeeded. There the delay applies from the second death, and only a minute
 * of running counts as a success. The failed stop of a healthy service never counts.
 *
 * <p>A cleanup or an hour without a death resets the count, but a deployment does not. The delay
 * affects only the starts of this service or shard, so the running instances of a clone stay and
 * can be promoted.
 *
 * @param name the name of the service, or of one of its instances
 * @param token the fencing token (a rising number) of the last start that ended with a death; it
 *     keeps that death from being counted twice
 * @param deaths how many starts have ended with a death; 0 once the count has been reset
 * @param together how many starts were under way at the last death, including this service's start
 * @param nodes the nodes whose JVMs died, the most recent last
 * @param proven whether the delay is limited to {@code nodes}. True once the service has run on
 *     another node, or an administrator's cleanup has allowed a start on another node
 * @param lasted whether a service that fails after its start has run for a minute since the last
 *     death
 * @param cause what the service was doing at the last death
 * @param at when the last death was counted
 */
public record CrashedStart(
    String name,
    long token,
    int deaths,
    int together,
    List<String> nodes,
    boolean proven,
    boolean lasted,
    Cause cause,
    Instant at) {
  /** What a service was doing when its JVM died. */
  public enum Cause {
    /** It was starting, so it is only a suspect. */
    START(3),
    /** Its start had failed, and its stop had not succeeded yet. */
    FAILED_START(1),
    /** It had failed after its start, and its stop had not succeeded yet. */
    FAILED_SERVICE(2);

    /** The death from which the next start is delayed. */
    private final int heldFrom;

    Cause(int heldFrom) {
      this.heldFrom = heldFrom;
    }
  }

  /** The most records of crashed starts that the cluster stores. */
  public static final int LIMIT = 1000;

  /**
   * The advice for a service whose start has failed, and whose JVM then halted because the
   * following stop did not succeed either.
   */
  public static final String REMEDY = "A stop must succeed after a failed start";

  /** Deaths count together within the window, which is much longer than the longest delay. */
  public static final Avoidance AVOIDANCE =
      new Avoidance(Duration.ofHours(1), Duration.ofMinutes(5), Duration.ofDays(1));

  private static final int SUSPECT_FROM = 2;
  private static final Backoff DELAY = new Backoff(Duration.ofSeconds(30), Duration.ofMinutes(8));
  private static final int MAX_NODES = 16;

  public CrashedStart {
    nodes = List.copyOf(nodes);
  }

  /** Returns whether the service had failed before the death, so that the cause is known. */
  public boolean failed() {
    return cause != Cause.START;
  }

  /** Returns whether this is the record of the deaths after a successful start. */
  public boolean isAfterStart() {
    return cause == Cause.FAILED_SERVICE;
  }

  /**
   * Adds this new death of a JVM to {@code before}, the service's earlier record, and returns the
   * result. The count of deaths normally grows by one. It restarts at 1 if {@code before} is {@link
   * #proven} and the node is new to the record. For example, the service killed the JVM of node1
   * twice, then ran well on node2, and now kills the JVM of node3: the count is 1. For a service
   * that fails after its start, {@link #lasted} takes the place of {@link #proven} in this rule.
   */
  public CrashedStart after(CrashedStart before) {
    List<String> all = new ArrayList<>(before.nodes);
    boolean known = all.removeAll(nodes);
    if (before.lasted) {
      all.clear(); // The service has run well since, so only this node is in doubt.
    }
    all.addAll(nodes);
    // If several services were starting when the JVM died, each gets a record. All records share
    // one stored document, which must stay small, so each keeps only the last two nodes.
    int kept = Math.min(all.size(), together > 1 ? 2 : MAX_NODES);
    boolean hasWorked = isAfterStart() ? before.lasted : before.proven;
    int count = hasWorked && !known ? 1 : before.deaths + 1;
    return new CrashedStart(
        name,
        token,
        count,
        together,
        all.subList(all.size() - kept, all.size()),
        before.proven && known && cause != Cause.FAILED_START,
        /* lasted= */ false,
        cause,
        at);
  }

  /**
   * Returns this record updated for a successful start of the service on {@code node}. For example,
   * suppose that the JVMs of node1 and node2 died while starting the service:
   *
   * <ul>
   *   <li>After a success on node3, further starts are delayed only on node1 and node2.
   *   <li>A success on node1 resets the record. But if the last start had failed before its JVM
   *       died, the fault may lie with each node, so node2 keeps its delay.
   *   <li>A success on node1 that is older than the last death changes nothing.
   * </ul>
   *
   * @param started the fencing token of the successful start; a later start has a larger token
   */
  public CrashedStart startedOn(String node, long started) {
    if (deaths > 0 && !nodes.contains(node)) {
      return new CrashedStart(name, token, deaths, together, nodes, true, lasted, cause, at);
    }
    if (started <= token) {
      return this;
    }
    // The service now works on the given node, so take the node off the list of nodes whose JVMs
    // died. If the last death followed a failed start, the other nodes stay on the list, because
    // the start may still fail there.
    List<String> others = nodes.stream().filter(other -> !other.equals(node)).toList();
    return failed() && !others.isEmpty()
        ? new CrashedStart(name, token, deaths, together, others, true, lasted, cause, at)
        : forgiven();
  }

  /** Returns this record after the service has run for a minute, wherever that was. */
  public CrashedStart asLasted() {
    return new CrashedStart(name, token, deaths, together, nodes, proven, true, cause, at);
  }

  /**
   * Returns whether the delay of the service's next start applies on a node. The delay always
   * applies on the nodes whose JVMs died while starting the service. It applies on all other nodes
   * too if the last death followed a failed start, or if JVMs died on several nodes. That wider
   * delay ends once {@link #proven} is set, for example by a successful start on another node.
   */
  public boolean concerns(String node) {
    return isEverywhere() || nodes.contains(node);
  }

  private boolean isEverywhere() {
    return (failed() || nodes.size() > 1) && !proven;
  }

  /**
   * Returns whether the service is suspected of ending JVMs. A suspect starts apart from other
   * services, so that the next death shows which service is the cause.
   */
  public boolean isSuspect() {
    return cause == Cause.FAILED_START || (cause == Cause.START && deaths >= SUSPECT_FROM);
  }

  /** Returns until when the service's start is delayed, or null if the service may start now. */
  public @Nullable Instant heldUntil(Instant now) {
    boolean held = deaths >= cause.heldFrom && (failed() || together <= 1);
    return held && isWithin(delay(), now) ? retryAt() : null;
  }

  /**
   * Returns until when the service should avoid the nodes whose JVMs it has crashed, so that it
   * does not make every attempt on the same broken node. The service still starts on such a node if
   * no other is left.
   *
   * <p>The avoidance begins with the first crash that delays the next start. It lasts for that
   * delay plus five minutes. After each further crash, it lasts for the delay plus a day.
   *
   * @return null if the service need not avoid any node now. That is always so if the service had
   *     reported no failure before the last JVM died, because it is then only a suspect
   */
  public @Nullable Instant avoidedUntil(Instant now) {
    Duration time = delay().plus(AVOIDANCE.after(deaths - cause.heldFrom));
    return failed() && deaths >= cause.heldFrom && isWithin(time, now) ? at.plus(time) : null;
  }

  /**
   * Returns when the service may be started again after the last death of a JVM. The time may be in
   * the past.
   */
  public Instant retryAt() {
    return at.plus(delay());
  }

  private Duration delay() {
    return DELAY.after(deaths - cause.heldFrom);
  }

  /**
   * Returns whether the JVM's last death is less than {@code time} before or after now. A death
   * further in the future does not count, because its time comes from a wrong clock.
   */
  public boolean isWithin(Duration time, Instant now) {
    return now.isAfter(at.minus(time)) && now.isBefore(at.plus(time));
  }

  public CrashedStart forgiven() {
    Cause kind = isAfterStart() ? cause : Cause.START;
    return new CrashedStart(name, token, 0, together, List.of(), false, false, kind, at);
  }

  /**
   * Returns this record after an administrator has cleared the service's failures on {@code node}.
   * Removes only that node from the nodes whose JVMs died, and resets the record if no node is
   * left.
   *
   * @param waits whether the service is waiting for a delayed start on {@code node}. If so, a delay
   *     for the whole cluster is narrowed to the nodes left in the record, so that the service can
   *     start on {@code node}
   */
  public CrashedStart cleanedUpOn(String node, boolean waits) {
    List<String> others = nodes.stream().filter(other -> !other.equals(node)).toList();
    return others.isEmpty()
        ? forgiven()
        : new CrashedStart(
            name, token, deaths, together, others, proven || waits, lasted, cause, at);
  }

  /** Returns the message that says why the service's start is held back. */
  public String reason(Instant now) {
    String why =
        switch (cause) {
          case FAILED_START ->
              "its start has failed on %s, and the JVM was lost before a stop had succeeded. %s"
                  .formatted(Iterables.getLast(nodes, "a node"), REMEDY);
          case START ->
              "its start has ended with the loss of the JVM %s times, on %s"
                  .formatted(deaths, String.join(", ", nodes));
          case FAILED_SERVICE ->
              "it has failed %s times, on %s, and each time the JVM was lost before a stop had succeeded. A stop must succeed after the service has failed"
                  .formatted(deaths, String.join(", ", nodes));
        };
    boolean everywhere = isEverywhere() && heldUntil(now) != null;
    return name + " is held back" + (everywhere ? " on all nodes: " : ": ") + why;
  }

  /**
   * Returns the advice on how to start a service that is held back because JVMs died during its
   * start. The advice also points to the dead JVM's log, because {@code pk history} may lack the
   * cause if no watcher process (companion) has reported the death.
   */
  public static Remedy advice(String name) {
    return Remedy.joined(
        ", then ",
        List.of(
            new Remedy.Text("remove the cause, which pk history or the log of the lost JVM shows"),
            new Remedy.Command("pk resource cleanup " + name)));
  }
}
