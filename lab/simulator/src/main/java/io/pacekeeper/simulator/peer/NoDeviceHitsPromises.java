package io.pacekeeper.simulator.peer;

import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.InvariantViolation;
import io.pacekeeper.simulator.invariant.World;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** No device is called for a node that runs on promises, unless an administrator asks for it. */
public final class NoDeviceHitsPromises implements Invariant {
  private final SimulatedCluster cluster;
  private final Set<String> requested = new HashSet<>();

  public NoDeviceHitsPromises(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written && written.process() == null) {
      written.changes().forEach(change -> note(change.after()));
    } else if (happening instanceof Happening.DeviceCalled called
        && called.call().action().isolates()
        && !requested.contains(called.call().incarnation())
        && runsOnPromises(called.call().incarnation())) {
      throw new InvariantViolation(NoDeviceHitsPromises.class, called.describe());
    }
  }

  private void note(@Nullable Stored stored) {
    FencingDocument fencing = stored == null ? null : stored.as(FencingDocument.class);
    FencingDocument.Request request = fencing == null ? null : fencing.request();
    if (request != null) {
      requested.add(request.incarnation());
    }
  }

  private boolean runsOnPromises(String incarnation) {
    return cluster.processes().stream()
        .anyMatch(
            one -> cluster.incarnationOf(one.name()).equals(incarnation) && one.runsOnPromises());
  }
}
