package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.testkit.store.DocumentChange;
import org.jspecify.annotations.Nullable;

/** A write by which a process takes or renews the lease of its own node. */
record Renewal(String process, String node, LeaseDocument lease) {
  /** Returns the renewal that has happened, or null. */
  static @Nullable Renewal of(Happening happening, World world) {
    if (happening instanceof Happening.Written written && written.process() != null) {
      for (DocumentChange change : written.changes()) {
        if (change.after() != null
            && change.after().document() instanceof LeaseDocument lease
            && lease.state() == LeaseDocument.State.HELD
            && world.processOf(lease.incarnation()).equals(written.process())) {
          return new Renewal(written.process(), change.key().node(), lease);
        }
      }
    }
    return null;
  }
}
