package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.document.MoveEntry;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes a transition for the history: the ordered actions, and each resource that moves. What
 * has failed on one node often fails on the next, so that is only an {@link Attempt} until it runs.
 */
public final class TransitionNotes {
  /** How many resources are named if the same is done to many. */
  private static final int NAMED = 5;

  /** How many moves of a transition get an entry of their own. */
  private static final int MAX_MOVES = 10;

  /**
   * The values of "is a shard" for two passes over the resources. Other services come before
   * shards, because a history entry names only the first few resources.
   */
  private static final boolean[] SHARDS_LAST = {false, true};

  private final OrderNumber number;
  private final Instant at;
  private final Map<Deed, List<String>> deeds = new LinkedHashMap<>();
  private final List<Note> moves = new ArrayList<>();
  private final Map<Move, List<String>> moved = new LinkedHashMap<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private final List<String> untold = new ArrayList<>();
  private int actions;

  /** What is done on a node, and why. */
  private record Deed(Operation operation, String node, String reason) {
    String describe(List<String> resources) {
      String named = String.join(", ", resources.subList(0, Math.min(NAMED, resources.size())));
      int more = resources.size() - NAMED;
      return "%s %s%s on %s (%s)"
          .formatted(
              operation.name().toLowerCase(Locale.ROOT),
              named,
              more > 0 ? " and " + more + " more" : "",
              node,
              reason);
    }
  }

  record Move(String from, String to, MoveReason reason) {}

  /** The start of a failed resource on another node, which is a move if it succeeds. */
  record Attempt(OrderNumber number, String resource, Move move) {}

  private TransitionNotes(OrderNumber number, Instant at) {
    this.number = number;
    this.at = at;
  }

  /**
   * Describes a transition.
   *
   * @param number its number; only what has that is new in the orders
   * @param homes says where a resource has been, or null if that is not known or no one place
   * @param reasons why they are there no more
   */
  static TransitionNotes of(
      OrderNumber number,
      SortedMap<String, OrdersDocument> orders,
      Function<String, @Nullable String> homes,
      MoveReasons reasons,
      Instant at) {
    TransitionNotes ordered = new TransitionNotes(number, at);
    for (boolean shards : SHARDS_LAST) {
      for (Map.Entry<String, OrdersDocument> node : orders.entrySet()) {
        for (OrderedAction action : node.getValue().actions()) {
          if (action.token() == number.token()
              && InstanceName.isNumbered(action.resource()) == shards) {
            ordered.add(node.getKey(), action, homes.apply(action.resource()), reasons);
          }
        }
      }
    }
    return ordered;
  }

  /** Describes the moves of a transition whose attempts have succeeded. */
  static TransitionNotes succeeded(OrderNumber number, List<Attempt> attempts, Instant at) {
    TransitionNotes notes = new TransitionNotes(number, at);
    for (boolean shards : SHARDS_LAST) {
      for (Attempt attempt : attempts) {
        if (InstanceName.isNumbered(attempt.resource()) == shards) {
          notes.addMove(attempt.resource(), attempt.move());
        }
      }
    }
    return notes;
  }

  /** Returns the event that tells of a transition. */
  public static ClusterEvent event(
      OrderNumber number, SortedMap<String, OrdersDocument> orders, String remark) {
    int actions = 0;
    List<String> words = new ArrayList<>();
    for (Map.Entry<String, OrdersDocument> entry : orders.entrySet()) {
      for (OrderedAction action : entry.getValue().actions()) {
        if (action.token() == number.token()) {
          actions++;
          if (words.size() < 6) {
            words.add(
                "%s %s on %s%s"
                    .formatted(
                        action.operation().name().toLowerCase(Locale.ROOT),
                        action.resource(),
                        entry.getKey(),
                        action.migrates() || action.state() != null ? " (live migration)" : ""));
          }
        }
      }
    }
    String more = actions > words.size() ? " and " + (actions - words.size()) + " more" : "";
    boolean notifies = orders.values().stream().anyMatch(one -> !one.clones().isEmpty());
    String purpose = notifies ? "notifies instances of clones" : "asks nodes for a report";
    String what = actions == 0 ? purpose : String.join(", ", words) + more;
    return new ClusterEvent.TransitionOrdered(number.toString(), actions, what + remark);
  }

  private void add(String node, OrderedAction action, @Nullable String home, MoveReasons reasons) {
    String words = action.reason();
    if (action.operation() == Operation.STOP) {
      words = reasons.ofStop(node, action).words();
    } else if (action.operation() == Operation.START && home != null) {
      MoveReason reason = reasons.ofStart(node, action, home);
      if (!home.equals(node)) {
        words = reason.words();
        addStart(action.resource(), new Move(home, node, reason));
      }
    }
    actions++;
    deeds
        .computeIfAbsent(new Deed(action.operation(), node, words), deed -> new ArrayList<>())
        .add(action.resource());
  }

  private void addStart(String resource, Move move) {
    if (move.reason().cause() == ClusterEvent.MoveCause.FAILURE) {
      attempts.add(new Attempt(number, resource, move));
    } else {
      addMove(resource, move);
    }
  }

  private void addMove(String resource, Move move) {
    moved.computeIfAbsent(move, same -> new ArrayList<>()).add(resource);
    if (moves.size() < MAX_MOVES) {
      String text =
          new MoveEntry(resource, move.from(), move.to(), number.toString(), move.reason().words())
              .format();
      moves.add(new Note(at, Kind.MOVE, move.to(), resource, number.token(), text));
    } else {
      untold.add(resource);
    }
  }

  List<Attempt> attempts() {
    return attempts;
  }

  /** Returns the events that tell of the moves. */
  List<ClusterEvent> moves() {
    List<ClusterEvent> events = new ArrayList<>();
    moved.forEach((move, resources) ->
        events.add(
            new ClusterEvent.ResourcesMoved(
                resources, move.from(), move.to(), move.reason().cause(), move.reason().words())));
    return events;
  }

  /** Returns an entry for the transition, and one for each move. */
  List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    if (moves.size() < actions) {
      List<String> all = deeds.values().stream().flatMap(List::stream).toList();
      notes.add(transition(all).about(all));
    }
    notes.addAll(moves);
    if (!untold.isEmpty()) {
      String rest = untold.size() + " more resources move in transition " + number;
      notes.add(
          new Note(at, Kind.MOVE, null, shardsOwner(untold), number.token(), rest).about(untold));
    }
    return notes;
  }

  /**
   * Returns the entry for the transition. It is left out if every action is a move that has its own
   * entry.
   */
  private Note transition(List<String> all) {
    List<String> words = new ArrayList<>();
    deeds.forEach((deed, resources) -> words.add(deed.describe(resources)));
    Deed first = deeds.keySet().iterator().next();
    boolean oneNode = deeds.keySet().stream().allMatch(deed -> deed.node().equals(first.node()));
    return new Note(
        at,
        Kind.TRANSITION,
        oneNode ? first.node() : null,
        actions == 1 ? all.get(0) : shardsOwner(all),
        number.token(),
        "transition %s, %s action%s: %s"
            .formatted(number, actions, actions == 1 ? "" : "s", String.join("; ", words)));
  }

  /**
   * Returns the resource's id if all {@code instances} are shards of one resource, or else null.
   */
  private static @Nullable String shardsOwner(List<String> instances) {
    String id = InstanceName.resource(instances.get(0));
    for (String name : instances) {
      if (!InstanceName.isNumbered(name) || !InstanceName.isOf(name, id)) {
        return null;
      }
    }
    return id;
  }
}
