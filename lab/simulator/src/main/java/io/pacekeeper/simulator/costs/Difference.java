package io.pacekeeper.simulator.costs;

import static java.util.stream.Collectors.joining;

import io.pacekeeper.simulator.costs.draw.Draw;
import io.pacekeeper.simulator.costs.draw.Service;
import io.pacekeeper.simulator.costs.draw.Shape;
import io.pacekeeper.simulator.costs.tally.Cost;
import io.pacekeeper.simulator.costs.tally.Costs;
import io.pacekeeper.simulator.costs.tally.Family;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares what the same random scenario costs on an older and a newer build, for example in idle
 * time or failovers.
 *
 * <p>A cost counts as worse if it grows by more than these limits, which allow for chance:
 *
 * <ul>
 *   <li>Idle time: 20% plus 45 s.
 *   <li>Missed or interrupted runs: 20% plus one run.
 *   <li>Failovers: 25%.
 *   <li>Stops: 25% plus the stops of two moves. A move counts as one stop, or as three for a
 *       service with shards.
 *   <li>All other costs, such as errors, halts or overlapping activations: no growth at all.
 * </ul>
 *
 * <p>Extra moves can be worth their cost. So if the newer build has fewer halts, or saves over 20 s
 * of idle time, the limits for failovers and stops allow two more moves.
 */
record Difference(long seed, Draw draw, Costs before, Costs after) {
  /** So many idle seconds less pay for a move away and back. */
  private static final int SECONDS_THAT_PAY = 20;

  Difference reversed() {
    return new Difference(seed, draw, after, before);
  }

  /** Returns the costs that are clearly higher than before, the gravest first. */
  List<Cost> worse() {
    return after.amounts().keySet().stream().filter(cost -> after.of(cost) > limit(cost)).toList();
  }

  /**
   * The margins allow for chance, such as a check or a run that falls on the other side of a fault.
   */
  private int limit(Cost cost) {
    int old = before.of(cost);
    return switch (cost.family()) {
      case OVERLAPS, ERRORS, HALTS, DEVICE, BEHIND, TWICE -> old;
      case IDLE -> old + old / 5 + 45;
      case MISSED, INTERRUPTED -> old + old / 5 + 1;
      case FAILOVERS -> old + old / 4 + paidMoves();
      case STOPS -> old + old / 4 + (2 + paidMoves()) * stopsOfAMove(cost);
    };
  }

  private int paidMoves() {
    boolean gained =
        after.total(Family.IDLE) < before.total(Family.IDLE) - SECONDS_THAT_PAY
            || after.total(Family.HALTS) < before.total(Family.HALTS);
    return gained ? 2 : 0;
  }

  private int stopsOfAMove(Cost cost) {
    Service payer = payerOf(cost);
    return payer != null && payer.shape() == Shape.SHARDS ? Shape.SHARD_COUNT / 2 : 1;
  }

  private @Nullable Service payerOf(Cost cost) {
    String id = cost.payer();
    return id == null ? null : draw.service(id);
  }

  /** Returns a kind for each incident of a worse seed, all with its gravest cost. */
  List<Kind> kinds() {
    Cost gravest = worse().get(0);
    return draw.incidents().stream()
        .map(incident -> new Kind(gravest.family(), incident.kind(payerOf(gravest))))
        .distinct()
        .toList();
  }

  @Override
  public String toString() {
    List<Cost> gains = reversed().worse();
    return "seed "
        + seed
        + " "
        + changes(worse())
        + (gains.isEmpty() ? "" : " but " + changes(gains))
        + " "
        + draw;
  }

  private String changes(List<Cost> costs) {
    return costs.stream()
        .map(cost -> cost + " " + before.of(cost) + ">" + after.of(cost))
        .collect(joining(", ", "[", "]"));
  }
}
