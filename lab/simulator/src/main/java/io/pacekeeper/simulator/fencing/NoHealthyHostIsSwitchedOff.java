package io.pacekeeper.simulator.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.InvariantViolation;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no fencing device is told to switch a host off without need. Such a call is a
 * violation in each of these cases:
 *
 * <ul>
 *   <li>The node has renewed its lease too recently to count as lost.
 *   <li>The node is already known to be dead.
 *   <li>The node stopped renewing its lease during an outage of the store in which all leases
 *       expired, so its silence is no sign of a fault.
 *   <li>The host has just been rebooted, and its new JVM is waiting to join. A second reboot is
 *       needless, even if the node that ordered the first one died before it stored the result.
 * </ul>
 *
 * <p>The check uses the calls and power states that the devices have recorded. Do not use it if an
 * administrator may request a fencing, or if a service can move only after a device has fenced its
 * node. In those simulations, the calls above can be necessary.
 */
final class NoHealthyHostIsSwitchedOff implements Invariant {
  /** A call that was decided just before a write may begin just after that write. */
  private static final long CROSSING_NANOS = Duration.ofMillis(200).toNanos();

  /** What has happened to an incarnation. */
  private static final class Life {
    long renewedNanos;
    boolean ended;
    boolean requested;
    boolean called;
    boolean silentSinceOutage;
    boolean lostPower;
    @Nullable Long deadNanos;
  }

  private final long leaseNanos;
  private final long silenceNanos;
  private final boolean peers;
  private final Map<String, Life> lives = new HashMap<>();
  private final Map<String, Life> newestByNode = new HashMap<>();

  /** The nodes whose last call was made by a caller that has vanished. */
  private final Set<String> abandoned = new HashSet<>();

  /** Since when a JVM of a node waits for the end of a call. */
  private final Map<String, Long> waitsSinceNanos = new HashMap<>();

  private long anyRenewedNanos;
  private long faultNanos;

  NoHealthyHostIsSwitchedOff(SimulationOptions options, boolean peers) {
    this.leaseNanos = options.lease().length().toNanos();
    long asked = Math.min(options.sessionTimeout().toNanos(), leaseNanos / 4 * 3);
    this.silenceNanos = (long) (Math.max(leaseNanos / 4, asked) * (1 - 2 * options.drift()));
    this.peers = peers;
  }

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written) {
      written.changes().forEach(change -> note(change, world));
    } else if (happening instanceof Happening.Fault) {
      faultNanos = world.nanos();
    } else if (happening instanceof Happening.PowerSwitched switched && !switched.hostHasPower()) {
      waitsSinceNanos.remove(switched.node());
      newestByNode.getOrDefault(switched.node(), new Life()).lostPower = true;
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.JoinDelayed delayed
        && delayed.reason().startsWith("a fencing device is being called")) {
      waitsSinceNanos.put(delayed.node(), world.nanos());
    } else if (happening instanceof Happening.DeviceCalled called
        && called.call().action().isolates()) {
      Life life = life(called.call().incarnation());
      String objection = objection(called.call(), life, world.nanos());
      if (objection != null) {
        throw new InvariantViolation(
            NoHealthyHostIsSwitchedOff.class, objection + ": " + called.describe());
      }
      life.called = true;
      abandoned.remove(called.call().node());
    }
  }

  private @Nullable String objection(FencingCall call, Life life, long nowNanos) {
    Long waitsSince = waitsSinceNanos.get(call.node());
    if (life.deadNanos != null
        && nowNanos - life.deadNanos > CROSSING_NANOS
        && nowNanos - faultNanos > leaseNanos) {
      return "the death is confirmed already";
    } else if (life.silentSinceOutage) {
      return "the node fell silent in an outage that no lease has outlasted";
    } else if (!life.called && !life.ended && nowNanos - life.renewedNanos < silenceNanos) {
      return "the node has been silent for only " + Duration.ofNanos(nowNanos - life.renewedNanos);
    } else if (life.lostPower
        && abandoned.contains(call.node())
        && waitsSince != null
        && nowNanos - Math.max(waitsSince, faultNanos) > 2 * leaseNanos) {
      return "a vanished caller has rebooted the host, and its JVM waits to join";
    }
    return null;
  }

  private void note(DocumentChange change, World world) {
    Document after = change.after() == null ? null : change.after().document();
    if (after instanceof LeaseDocument lease) {
      note(change.key().node(), lease, world.nanos());
    } else if (after instanceof FencingDocument fencing) {
      if (fencing.request() != null && !life(fencing.request().incarnation()).silentSinceOutage) {
        life(fencing.request().incarnation()).requested = true;
      }
      fencing.confirmations().stream()
          .filter(one -> one.means() != FencingDocument.Means.LEASE)
          .forEach(one -> dies(life(one.incarnation()), world.nanos()));
      if (fencing.switching() == null
          && change.before() != null
          && change.before().document() instanceof FencingDocument before
          && before.switching() != null
          && world.isGone(world.processOf(before.switching().process()))) {
        abandoned.add(change.key().node());
      }
    }
  }

  private void note(String node, LeaseDocument lease, long nowNanos) {
    Life life = life(lease.incarnation());
    switch (lease.state()) {
      case HELD -> {
        // The margin is for a renewal that was sent in time, and for the drift of clocks.
        if (!peers && nowNanos - anyRenewedNanos > leaseNanos / 4 * 5) {
          newestByNode
              .values()
              .forEach(one -> one.silentSinceOutage = !one.requested && !one.ended);
        }
        anyRenewedNanos = nowNanos;
        life.renewedNanos = nowNanos;
        life.silentSinceOutage = false;
        newestByNode.put(node, life);
        waitsSinceNanos.remove(node);
        abandoned.remove(node);
      }
      case ENDING -> life.ended = true;
      case RELEASED, DEAD -> dies(life, nowNanos);
      case REVOKED -> {}
    }
  }

  private static void dies(Life life, long nowNanos) {
    life.deadNanos = life.deadNanos == null ? nowNanos : life.deadNanos;
  }

  private Life life(String incarnation) {
    return lives.computeIfAbsent(incarnation, id -> new Life());
  }
}
