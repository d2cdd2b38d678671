package io.pacekeeper.core.admin;

import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.Rebalancing;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Forecast;
import java.util.ArrayList;
import java.util.List;

/** Moves the resources that would be placed better without their stickiness, one at a time. */
public record Rebalance(int maxMoves) implements Verb {
  public Rebalance {
    if (maxMoves < 1) {
      throw Refusals.invalid("the number of moves must be 1 or more, not " + maxMoves);
    }
  }

  /** Returns the moves that it would make. */
  public List<Rebalancing.Move> moves(ClusterView view) {
    ConfigChecks.requireDirectives(view);
    ClusterLookup.config(view);
    List<String> open = view.forecast().actions();
    if (!open.isEmpty()) {
      throw Refusals.notPossible(
          "nothing changed: the cluster has yet to "
              + open.get(0)
              + "; try again when that is done");
    }
    return Rebalancing.plan(view.cib(), view.now(), maxMoves);
  }

  @Override
  public boolean isEarly(ClusterView view) {
    return Activities.hasPendingNode(view);
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    List<Rebalancing.Move> moves = moves(view);
    return Plan.saying(describe(moves).toArray(String[]::new)).then(making(moves));
  }

  @Override
  public List<String> preview(ClusterView view, Requester caller) {
    return describe(moves(view));
  }

  /** Returns a line for each move. */
  public static List<String> describe(List<Rebalancing.Move> moves) {
    return moves.stream()
        .map(
            move ->
                "move %s from %s to %s%s: %s"
                    .formatted(
                        move.resource(),
                        move.from(),
                        move.to(),
                        move.along().isEmpty()
                            ? ""
                            : ", and with it " + String.join(", ", move.along()),
                        move.reason()))
        .toList();
  }

  /** Returns the verb that makes these moves. */
  public static Verb making(List<Rebalancing.Move> moves) {
    if (moves.isEmpty()) {
      return (view, caller) ->
          Plan.saying(
              view.cib().options().maintenanceMode()
                  ? "the cluster is in maintenance; nothing changed"
                  : "no resource would be placed better; nothing changed");
    }
    Verb rest =
        Verb.saying(moves.size() == 1 ? "1 move is done" : moves.size() + " moves are done");
    for (int i = moves.size() - 1; i >= 0; i--) {
      rest = making(moves.get(i), rest);
    }
    return rest;
  }

  private static Verb making(Rebalancing.Move move, Verb afterwards) {
    return (view, caller) -> {
      ResourceLocation location =
          MoveConstraints.rebalance(move.resource(), move.to(), Relocation.expiry(view, caller));
      // The cluster may have changed since the moves were chosen.
      Forecast forecast =
          MoveConstraints.requirePossible(view, location, caller.note(view, "question"));
      List<String> moving = new ArrayList<>(List.of(move.resource()));
      move.along().stream()
          .filter(id -> move.to().equals(forecast.nodeOf(id)))
          .forEach(moving::add);
      return new Relocation(move.resource(), location, moving)
          .temporary(view, caller, List.of(), afterwards);
    };
  }
}
