package io.pacekeeper.simulator.costs.draw;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A service of a drawn cluster.
 *
 * @param other the service at the other end of the tie
 * @param interval the seconds between two checks
 */
public record Service(
    String id,
    Shape shape,
    Tie tie,
    @Nullable Service other,
    @Nullable Preference preference,
    int interval) {
  /** The node that a service prefers. */
  public record Preference(String node, int score) {}

  /** Returns the service without which this service is useless, or null. */
  public @Nullable Service needs() {
    return tie == Tie.BESIDE || tie == Tie.GROUP ? other : null;
  }

  public boolean isOrNeeds(Service service) {
    Service needed = needs();
    return equals(service) || (needed != null && needed.isOrNeeds(service));
  }

  @Override
  public String toString() {
    String text = id + ":" + shape + (other == null ? "" : " " + tie + " " + other.id);
    return text.toLowerCase(Locale.ROOT)
        + (preference == null ? "" : " prefers " + preference.node + "=" + preference.score);
  }
}
