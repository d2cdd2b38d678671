package io.pacekeeper.core.admin;

import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Rebalancing;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Forecast;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Moves the resources that would be placed better without their stickiness, one at a time. */
public record Rebalance(int maxMoves) implements Verb {
  public Rebalance {
    if (maxMoves < 1) {
      throw Refusals.invalid("the number of moves must be 1 or more, not " + maxMoves);
    }
  }

  /** Returns the moves that it would make. The view must have the checkpoints. */
  public List<Rebalancing.Move> moves(ClusterView view) {
    ClusterLookup.config(view);
    List<String> open = view.forecast().actions();
    if (!open.isEmpty()) {
      throw Refusals.nothingChanged(
          "the cluster has yet to " + open.get(0) + "; try again when that is done");
    }
    return Rebalancing.plan(view.cib(), view.now(), maxMoves, inRun(view)::contains);
  }

  @Override
  public boolean needsCheckpoints() {
    return true;
  }

  private static Set<String> inRun(ClusterView view) {
    return view.stored().stream()
        .filter(one ->
            one.document() instanceof CheckpointsDocument saved
                && JobRecord.hasRunIn(saved.values()))
        .map(one -> one.key().node())
        .collect(Collectors.toSet());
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
        .map(move ->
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
    return new Remaining(moves, 0);
  }

  /** The moves that are still to be made, after so many that are done. */
  private record Remaining(List<Rebalancing.Move> moves, int done) implements Verb {
    @Override
    public boolean needsCheckpoints() {
      return !moves.get(0).jobs().isEmpty();
    }

    private Verb rest(int made) {
      return of(moves.subList(1, moves.size()), made);
    }

    private static Verb of(List<Rebalancing.Move> moves, int done) {
      return moves.isEmpty()
          ? Verb.saying(done == 1 ? "1 move is done" : done + " moves are done")
          : new Remaining(moves, done);
    }

    /** The cluster chooses other nodes than these moves, which would move its shards again. */
    private Plan leaveToCluster(String id) {
      List<Rebalancing.Move> others =
          moves.stream().filter(move -> !InstanceName.isOf(move.resource(), id)).toList();
      return Plan.saying("the cluster now spreads the shards of " + id + " by itself")
          .then(of(others, done));
    }

    @Override
    public Plan plan(ClusterView view, Requester caller) {
      Rebalancing.Move move = moves.get(0);
      String resource = InstanceName.resource(move.resource());
      if (InstanceName.isNumbered(move.resource())
          && view.cib().shards().delayedUntil(resource, view.now()) == null) {
        return leaveToCluster(resource);
      }
      Optional<String> busy = move.jobs().stream().filter(inRun(view)::contains).findFirst();
      if (busy.isPresent()) {
        return Plan.saying(
                "%s stays on %s, because job %s has begun a run"
                    .formatted(move.resource(), move.from(), busy.get()))
            .then(rest(done));
      }
      ResourceLocation location =
          MoveConstraints.rebalance(move.resource(), move.to(), Relocation.expiry(view, caller));
      // The cluster may have changed since the moves were chosen.
      ClusterView moved =
          MoveConstraints.requirePossible(view, location, caller.note(view, "question"));
      Forecast forecast = moved.forecast();
      List<String> moving = new ArrayList<>(List.of(move.resource()));
      move.along().stream()
          .filter(id -> move.to().equals(forecast.nodeOf(id)))
          .forEach(moving::add);
      return new Relocation(
              move.resource(), location, moving, Followers.of(view, moved, moving, move.to()))
          .temporary(view, caller, List.of(), rest(done + 1));
    }
  }
}
