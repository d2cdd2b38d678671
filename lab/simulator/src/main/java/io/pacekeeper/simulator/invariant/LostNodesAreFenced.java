package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a lost node with a fencing device is eventually switched off. That is not required in
 * these cases:
 *
 * <ul>
 *   <li>The node returns.
 *   <li>The node is known to be dead, for example from its companion. An expired lease alone does
 *       not count as such proof.
 *   <li>An administrator ends the fencing.
 *   <li>The cluster gives up with a warning after {@code stonith-max-attempts} failures.
 *   <li>No member has ever seen the node alive.
 *   <li>The node fell silent during an outage of the store in which all leases expired.
 *   <li>A device reports a false result, or the store loses committed writes.
 * </ul>
 *
 * <p>The deadline is generous, because this is no test of speed: four leases, plus the session
 * timeout, the devices' timeouts and the pause between two attempts. It starts again after a change
 * of the DC or a new fault. {@code RebootsRunToTheirEnd} uses the same deadline. Most simulations
 * restart a lost node long before then, but {@code FencingHistoriesTest} waits long enough.
 */
public final class LostNodesAreFenced implements Invariant {
  /** The pause between rounds after the last attempt, where services still wait for the device. */
  private static final Duration RARELY = Duration.ofMinutes(5);

  /** The time since a node's last renewal. */
  private static final class Silence {
    final LeaseDocument lease;
    final long sinceNanos;
    boolean revoked;
    int failures;

    Silence(LeaseDocument lease, long sinceNanos) {
      this.lease = lease;
      this.sinceNanos = sinceNanos;
    }
  }

  private final FencingDeadline deadline;
  private final Map<String, Silence> silences = new TreeMap<>();
  private final Map<String, Long> joinedNanos = new HashMap<>();
  private final Map<String, Long> renewedNanos = new HashMap<>();

  /** When each process last renewed a lease that may have run out. */
  private final Map<String, Long> resumedNanos = new HashMap<>();

  private FencingSetup setup = FencingSetup.of(ConfigDocument.EMPTY);

  /**
   * Creates the check.
   *
   * @param timeouts how long the end of a session and the calls of a level may take together
   */
  public LostNodesAreFenced(Duration timeouts) {
    this.deadline = new FencingDeadline(timeouts);
  }

  /** Returns whether a node has missed a renewal, and is yet to be fenced. */
  public boolean isPending(World world) {
    return silences.values().stream()
        .anyMatch(one ->
            world.nanos() - one.sinceNanos > one.lease.length().toNanos() / 4
                && cameUp(one, world));
  }

  @Override
  public void check(Happening happening, World world) {
    deadline.observe(happening, world);
    if (happening instanceof Happening.Written written) {
      written.changes().forEach(change -> changed(written.process(), change, world));
    } else if (happening instanceof Happening.PowerSwitched switched && !switched.hostHasPower()) {
      silences.remove(switched.node());
    } else if (happening instanceof Happening.DeviceFinished finished) {
      Silence silence = silences.get(finished.call().node());
      if (silence != null && !finished.succeeded() && finished.call().action().isolates()) {
        silence.failures++;
      }
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.Warned warned
        && warned.kind() == Warning.Kind.FENCING) {
      silences
          .entrySet()
          .removeIf(one ->
              warned.warning().contains(one.getKey())
                  && one.getValue().revoked
                  && isExhausted(one.getValue()));
    } else if (happening instanceof Happening.StoreWentBack
        || happening instanceof Happening.ReplicaPromoted) {
      silences.clear();
    }
    Renewal renewal = Renewal.of(happening, world);
    if (renewal != null) {
      joinedNanos.putIfAbsent(renewal.process(), world.nanos());
      Long before = renewedNanos.put(renewal.process(), world.nanos());
      // A lease counts from the moment at which a renewal was sent, and by a drifting clock.
      if (before == null || world.nanos() - before > renewal.lease().length().toNanos() / 4 * 3) {
        resumedNanos.put(renewal.process(), world.nanos());
      }
      if (setup.canFence(renewal.node())) {
        silences.put(renewal.node(), new Silence(renewal.lease(), world.nanos()));
      }
      silences.values().removeIf(one -> world.wasLiedAbout(one.lease.incarnation()));
      silences.forEach((node, silence) -> requireInTime(node, silence, world));
    }
  }

  private void changed(@Nullable String writer, DocumentChange change, World world) {
    Document after = change.after() == null ? null : change.after().document();
    DocumentKey.Kind kind = change.key().kind();
    if (change.key().equals(DocumentKey.CONFIG)) {
      setup =
          FencingSetup.of(after instanceof ConfigDocument config ? config : ConfigDocument.EMPTY);
      silences.keySet().removeIf(node -> !setup.canFence(node));
    } else if (kind == DocumentKey.Kind.LEASE || kind == DocumentKey.Kind.FENCING) {
      Silence silence = silences.get(change.key().node());
      if (silence == null) {
        return;
      }
      if (writer == null || showsDeath(after, silence.lease.incarnation())) {
        silences.remove(change.key().node());
      } else if (after instanceof LeaseDocument lease
          && lease.state() == LeaseDocument.State.REVOKED) {
        if ((hasSeen(writer, silence, world) || cameUp(silence, world))
            && !mayBeSpared(change.key().node(), writer, silence, world)) {
          silence.revoked = true;
        } else {
          silences.remove(change.key().node());
        }
      }
    }
  }

  /** What a device is said to have done does not count: only its record of power does. */
  private static boolean showsDeath(@Nullable Document document, String incarnation) {
    if (document instanceof FencingDocument fencing) {
      return fencing.confirmations().stream()
          .filter(one -> one.incarnation().equals(incarnation))
          .anyMatch(one ->
              one.means() == FencingDocument.Means.COMPANION
                  || one.means() == FencingDocument.Means.HAND);
    }
    return document instanceof LeaseDocument lease
        && (lease.state() == LeaseDocument.State.RELEASED
            || (lease.state() == LeaseDocument.State.DEAD
                && lease.host() != LeaseDocument.Host.OFF));
  }

  private boolean mayBeSpared(String node, String revoker, Silence silence, World world) {
    Stored stored = world.stored(DocumentKey.fencing(node));
    boolean requested =
        stored != null
            && stored.document() instanceof FencingDocument fencing
            && fencing.request() != null;
    return !requested
        && silence.lease.witnesses().isEmpty()
        && resumedNanos.entrySet().stream()
            .filter(
                one -> one.getValue() < silence.sinceNanos && hasSeen(one.getKey(), silence, world))
            .noneMatch(one -> one.getKey().equals(revoker) || isMember(one.getKey(), world));
  }

  private boolean cameUp(Silence silence, World world) {
    return silence.revoked
        || joinedNanos.keySet().stream()
            .anyMatch(process -> hasSeen(process, silence, world) && isMember(process, world));
  }

  private boolean hasSeen(String process, Silence silence, World world) {
    return joinedNanos.getOrDefault(process, Long.MAX_VALUE) < silence.sinceNanos
        && !process.equals(world.processOf(silence.lease.incarnation()));
  }

  private static boolean isMember(String process, World world) {
    Stored stored = world.stored(DocumentKey.member(world.nodeOf(process)));
    return stored != null
        && stored.document() instanceof MemberDocument member
        && world.processOf(member.incarnation()).equals(process)
        && world.mayBeActive(member.incarnation());
  }

  private boolean isExhausted(Silence silence) {
    return silence.failures >= setup.options().maxAttempts();
  }

  private void requireInTime(String node, Silence silence, World world) {
    if (deadline.hasPassed(silence.sinceNanos, isExhausted(silence) ? RARELY : Duration.ZERO)
        && cameUp(silence, world)) {
      throw new InvariantViolation(
          LostNodesAreFenced.class,
          "%s has been lost for %s s, and no device has switched it off; %s calls have failed"
              .formatted(
                  node,
                  Duration.ofNanos(world.nanos() - silence.sinceNanos).toSeconds(),
                  silence.failures));
    }
  }
}
