package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * No node joins while a device is switching its host off or rebooting it, and no such call begins
 * for a node that has joined again. Nor does one begin while that of another process is under way.
 * Nodes know of calls only from the store, so this does not hold for a fencing whose record was
 * destroyed.
 *
 * <p>It also does not hold if the store loses commits.
 */
public final class NoMemberIsSwitchedOff implements Invariant {
  private record Call(String process, FencingCall call) {}

  private final List<Call> underWay = new ArrayList<>();

  /** The incarnation with which each node has last joined. */
  private final Map<String, String> joined = new HashMap<>();

  private final Set<String> replaced = new HashSet<>();
  private final Set<String> unrecorded = new HashSet<>();

  /** Returns whether a device is switching a host off or rebooting it. */
  public boolean isPending() {
    return !underWay.isEmpty();
  }

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.DeviceCalled called && called.call().action().isolates()) {
      FencingCall call = called.call();
      if (replaced.contains(call.incarnation()) && !unrecorded.contains(call.incarnation())) {
        throw new InvariantViolation(
            NoMemberIsSwitchedOff.class,
            "the node is back as " + joined.get(call.node()) + ": " + called.describe());
      }
      requireNoCall(call.node(), called.process(), "calls a device");
      underWay.add(new Call(called.process(), call));
    } else if (happening instanceof Happening.DeviceFinished finished) {
      underWay.remove(new Call(finished.process(), finished.call()));
    } else if (happening instanceof Happening.StoreWentBack
        || happening instanceof Happening.ReplicaPromoted) {
      unrecorded.addAll(replaced);
      unrecorded.addAll(joined.values());
    } else if (happening instanceof Happening.Written written && written.transaction() == null) {
      written.changes().forEach(this::noteDamage);
    }
    Renewal renewal = Renewal.of(happening, world);
    if (renewal != null) {
      String former = joined.put(renewal.node(), renewal.lease().incarnation());
      if (former != null && !former.equals(renewal.lease().incarnation())) {
        replaced.add(former);
        requireNoCall(renewal.node(), renewal.process(), "joins");
      }
    }
  }

  private void noteDamage(DocumentChange change) {
    if (change.key().kind() == DocumentKey.Kind.FENCING
        && (change.after() == null || change.after().document() == null)) {
      unrecorded.add(joined.getOrDefault(change.key().node(), ""));
    }
  }

  private void requireNoCall(String node, String process, String deed) {
    for (Call open : underWay) {
      if (open.call().node().equals(node)
          && !open.process().equals(process)
          && !unrecorded.contains(open.call().incarnation())) {
        throw new InvariantViolation(
            NoMemberIsSwitchedOff.class,
            "%s %s during %s of %s".formatted(process, deed, open.call(), open.process()));
      }
    }
  }
}
