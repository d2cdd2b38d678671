package io.pacekeeper.simulator.costs.tally;

import java.util.Comparator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One account of a play, such as {@code idle.b}. The gravest cost sorts first.
 *
 * @param payer the id of the service that pays, or null for a cost of the cluster
 */
public record Cost(Family family, @Nullable String payer) implements Comparable<Cost> {
  static Cost parse(String text) {
    String[] parts = text.split("\\.", 2);
    return new Cost(
        Family.valueOf(parts[0].toUpperCase(Locale.ROOT)), parts.length == 1 ? null : parts[1]);
  }

  @Override
  public int compareTo(Cost other) {
    return Comparator.comparing(Cost::family).thenComparing(Cost::toString).compare(this, other);
  }

  @Override
  public String toString() {
    return payer == null ? family.toString() : family + "." + payer;
  }
}
