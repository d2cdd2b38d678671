package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.Backoff;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the attempts to start a service during an outage from filling the history. The first
 * failure on each node is told. Further ones are summed up at growing intervals, and their
 * transitions are told only if the start succeeds.
 */
final class RepeatedStarts {
  private static final Backoff INTERVAL = new Backoff(Duration.ofMinutes(5), Duration.ofDays(1));

  /** A failure that comes so long after the last one is news again. */
  private static final Duration REMEMBERED = Duration.ofHours(1);

  private static final int NAMED = 3;

  private final Consumer<ClusterEvent> events;

  /** The last failed starts, by instance and node. */
  private final Map<String, Map<String, FailedStart>> failing = new HashMap<>();

  /** The resources with failures that are not told yet. */
  private final SortedSet<String> untold = new TreeSet<>();

  private int count;
  private String last = "";
  private Instant toldAt = Instant.EPOCH;
  private int summaries;

  /**
   * A start that has failed.
   *
   * @param next the transition that tries it again, or null if none has yet
   */
  private record FailedStart(long token, Instant at, @Nullable Withheld next) {}

  /** What is to be told of a transition. The lists are emptied when that is done. */
  private record Withheld(long token, List<Note> notes, List<ClusterEvent> events) {}

  RepeatedStarts(Consumer<ClusterEvent> events) {
    this.events = events;
  }

  /** Takes in a new failure, and returns whether it is a repeat. May add notes that come first. */
  boolean failed(
      String name,
      String node,
      ResourceState state,
      Failure failure,
      Instant at,
      List<Note> notes) {
    if (failure.retry() == null || failure.operation() != Operation.START) {
      started(name, node, state.token(), at, notes); // It has failed after its start.
      return false;
    }
    if (failing.isEmpty()) {
      summaries = 0;
      toldAt = at;
    }
    FailedStart failed = new FailedStart(state.token(), at, null);
    if (failing.computeIfAbsent(name, any -> new HashMap<>()).put(node, failed) == null) {
      return false;
    }
    count++;
    untold.add(InstanceName.resource(name));
    last = "last on %s: %s".formatted(node, failure.reason());
    if (hasPassed(INTERVAL.after(summaries), toldAt, at)) {
      sumUp(at, notes);
      summaries++;
    }
    return true;
  }

  /** Takes in that an instance runs, and adds what was withheld of that. */
  void started(String name, String node, long token, Instant at, List<Note> notes) {
    Map<String, FailedStart> nodes = failing.get(name);
    if (nodes == null) {
      return;
    }
    FailedStart here = nodes.remove(node);
    // The instances of an anonymous clone have one name, and another attempt may be under way.
    boolean ended = nodes.values().removeIf(one -> one.token() < token && one.next() == null);
    if (nodes.isEmpty()) {
      failing.remove(name);
    }
    if (here != null || ended) {
      sumUp(at, notes);
    }
    Withheld attempt = here == null ? null : here.next();
    if (attempt != null && attempt.token() == token) {
      for (Note note : attempt.notes()) {
        notes.add(
            new Note(
                at,
                note.kind(),
                note.node(),
                note.resource(),
                token,
                note.text(),
                note.goodNews(),
                note.instances()));
      }
      attempt.events().forEach(events);
      attempt.notes().clear();
      attempt.events().clear();
    }
  }

  /** Forgets the instances that are not tried any more. */
  void expire(Instant now, List<Note> notes) {
    for (Map<String, FailedStart> nodes : failing.values()) {
      nodes.values().removeIf(one -> hasPassed(REMEMBERED, one.at(), now));
    }
    if (failing.values().removeIf(Map::isEmpty)) {
      sumUp(now, notes);
    }
  }

  /** Returns whether a transition only repeats failed starts, or cleans up after them. */
  boolean areAll(OrderNumber number, Map<String, OrdersDocument> orders) {
    boolean any = false;
    for (Map.Entry<String, OrdersDocument> node : orders.entrySet()) {
      for (OrderedAction action : node.getValue().actions()) {
        if (action.token() == number.token()) {
          if (!failing.getOrDefault(action.resource(), Map.of()).containsKey(node.getKey())) {
            return false;
          }
          any = true;
        }
      }
    }
    return any;
  }

  /** Keeps what is to be told of such a transition until one of its starts succeeds. */
  void withhold(
      OrderNumber number,
      Map<String, OrdersDocument> orders,
      List<Note> notes,
      List<ClusterEvent> told) {
    Withheld attempt = new Withheld(number.token(), new ArrayList<>(notes), new ArrayList<>(told));
    orders.forEach((node, document) -> {
      for (OrderedAction action : document.actions()) {
        Map<String, FailedStart> nodes = failing.get(action.resource());
        if (nodes != null
            && action.token() == number.token()
            && action.operation() == Operation.START) {
          nodes.computeIfPresent(
              node, (same, one) -> new FailedStart(one.token(), one.at(), attempt));
        }
      }
    });
  }

  private void sumUp(Instant at, List<Note> notes) {
    if (count == 0) {
      return;
    }
    int more = untold.size() - NAMED;
    String text =
        "start of %s%s failed %s, %s"
            .formatted(
                String.join(", ", untold.stream().limit(NAMED).toList()),
                more > 0 ? " and " + more + " more" : "",
                count == 1 ? "once more" : count + " more times",
                last);
    notes.add(
        new Note(at, Kind.FAILURE, null, untold.size() == 1 ? untold.first() : null, 0, text)
            .about(untold));
    untold.clear();
    count = 0;
    toldAt = at;
  }

  /** A clock that was set back must not keep anything for ever. */
  private static boolean hasPassed(Duration time, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(time) >= 0;
  }
}
