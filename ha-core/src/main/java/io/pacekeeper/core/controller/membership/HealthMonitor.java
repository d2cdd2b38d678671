package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.cib.NodeHealth;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.HealthOptions;
import java.time.Duration;
import java.util.Locale;

/**
 * Measures the heap and the load of this node, if the cluster's options ask for it, and shows the
 * result as attributes of the node.
 */
public final class HealthMonitor {
  private static final long MIN_INTERVAL = Duration.ofMillis(200).toNanos();
  private static final long MAX_INTERVAL = Duration.ofSeconds(5).toNanos();

  /** How many measurements are made during the dampening time. */
  private static final int MEASURES = 6;

  private final ClusterDocuments documents;
  private final Outbox out;
  private final NodeProfile profile;
  private final DampedHealthColor heap = new DampedHealthColor();
  private final DampedHealthColor load = new DampedHealthColor();
  private boolean measuring;
  private long askAtNanos;

  public HealthMonitor(ClusterDocuments documents, Outbox out, NodeProfile profile) {
    this.documents = documents;
    this.out = out;
    this.profile = profile;
  }

  public void advance(Moment now) {
    HealthOptions options = options();
    if (!options.measures()) {
      if (measuring) {
        measuring = false;
        measured(new Input.Measured(DampedHealthColor.UNKNOWN, DampedHealthColor.UNKNOWN), now);
      }
      return;
    }
    if (!measuring || now.nanos() - askAtNanos >= 0) {
      measuring = true;
      long interval = options.dampening().toNanos() / MEASURES;
      askAtNanos = now.nanos() + Math.clamp(interval, MIN_INTERVAL, MAX_INTERVAL);
      out.add(new Effect.Measure());
    }
  }

  public void measured(Input.Measured measured, Moment now) {
    take("heap", heap, measured.heap(), options().heap(), now);
    take("load", load, measured.load(), options().load(), now);
  }

  private void take(
      String what,
      DampedHealthColor color,
      int percent,
      HealthOptions.Thresholds limits,
      Moment now) {
    if (color.take(percent, limits, options().dampening().toNanos(), now.nanos())) {
      NodeHealth.Color next = color.get();
      String word = next == null ? null : next.name().toLowerCase(Locale.ROOT);
      profile.attributes().measured(NodeHealth.PREFIX + "-" + what, word);
    }
  }

  private HealthOptions options() {
    return documents.effective().options().placement().health();
  }

  public long wakeAtNanos() {
    return measuring ? askAtNanos : Long.MAX_VALUE;
  }
}
