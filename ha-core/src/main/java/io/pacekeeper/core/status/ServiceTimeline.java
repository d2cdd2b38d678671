package io.pacekeeper.core.status;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterHistory.Event;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where each resource ran, and when it ran nowhere, as far as the history and the status tell. The
 * history names only some resources of a large transition; what it leaves open has no span.
 */
public final class ServiceTimeline {
  // The sentences of TransitionNotes. Histories of all versions have them.
  private static final Pattern MOVE = Pattern.compile("^(\\S+) moves from (\\S+) to (\\S+) in ");
  private static final Pattern ACTION =
      Pattern.compile(
          "(?:actions?:|\\);) (start|stop) ([^ ,]+(?:, [^ ,]+)*)(?: and \\d+ more)? on (\\S+) \\(");
  private static final Pattern INCOMPLETE = Pattern.compile("\\d+ more|\\.\\.\\.$");
  private static final Pattern LOSS = Pattern.compile("^\\S+ is (unclean|confirmed dead)");

  /**
   * A time in which a resource ran on one node, or nowhere.
   *
   * @param node the node, or null for a gap without service
   * @param until the end, or null if it lasts
   */
  public record Span(@Nullable String node, Instant from, @Nullable Instant until) {}

  private final Map<String, List<Span>> spans = new HashMap<>();
  private final Map<String, Instant> losses = new HashMap<>();
  private final SortedMap<Instant, Integer> restarts = new TreeMap<>();
  private final Instant beginning;

  /** From when on the history has named everything. */
  private Instant complete;

  /** Reads the history of a cluster. */
  public ServiceTimeline(ClusterHistory history, ClusterStatus status) {
    beginning =
        history.events().stream()
            .filter(event -> !event.kind().equals("change") && !event.kind().equals("fencing"))
            .map(Event::at)
            .findFirst()
            .orElse(status.lastUpdated());
    complete = beginning;
    history.events().stream().filter(event -> !event.at().isBefore(beginning)).forEach(this::read);
    status.resources().forEach(resource -> correct(resource, status.lastUpdated()));
  }

  /** Returns how far back the history reaches. */
  public Instant beginning() {
    return beginning;
  }

  /** Returns the spans of a resource. Those of a clone overlap. */
  public List<Span> of(String resource) {
    return List.copyOf(spans.getOrDefault(resource, List.of()));
  }

  /** Returns how many resources were started again or moved, by minute. */
  public SortedMap<Instant, Integer> restarts() {
    return Collections.unmodifiableSortedMap(restarts);
  }

  private void read(Event event) {
    String node = event.node();
    String resource = event.resource();
    Instant at = event.at();
    switch (event.kind()) {
      case "move", "transition" -> readOrders(event.text(), at);
      case "failure" -> {
        if (node != null && resource != null) {
          end(list(resource), node, at);
        }
      }
      case "node", "fencing" -> {
        if (node != null && LOSS.matcher(event.text()).find()) {
          losses.put(node, at);
          spans.values().forEach(list -> end(list, node, at));
        }
      }
      default -> {
        // Nothing else starts or stops a resource.
      }
    }
  }

  private void readOrders(String text, Instant at) {
    Matcher move = MOVE.matcher(text);
    if (move.find()) {
      Instant lost = text.endsWith("was lost") ? losses.getOrDefault(move.group(2), at) : at;
      stop(list(move.group(1)), move.group(2), lost);
      start(list(move.group(1)), move.group(3), at);
      return;
    }
    for (Matcher action = ACTION.matcher(text); action.find(); ) {
      for (String name : action.group(2).split(", ", -1)) {
        if (action.group(1).equals("start")) {
          start(list(name), action.group(3), at);
        } else {
          stop(list(name), action.group(3), at);
        }
      }
    }
    if (INCOMPLETE.matcher(text).find()) {
      complete = at;
      spans.values().forEach(list -> close(list, span -> span.from().isBefore(at), at));
    }
  }

  private void start(List<Span> list, String node, Instant at) {
    if (list.stream().noneMatch(span -> span.until() == null && node.equals(span.node()))) {
      if (list.stream().anyMatch(span -> span.until() != null)) {
        restarts.merge(at.truncatedTo(ChronoUnit.MINUTES), 1, Integer::sum);
      }
      close(list, span -> span.node() == null, at);
      list.add(new Span(node, at, null));
    }
  }

  /** What stops has run until then, even if the history does not have its start. */
  private void stop(List<Span> list, String node, Instant at) {
    if (complete.isBefore(at)
        && list.stream()
            .allMatch(span -> span.until() != null && !span.until().isAfter(complete))) {
      list.add(new Span(node, complete, null));
    }
    end(list, node, at);
  }

  private static void end(List<Span> list, String node, Instant at) {
    if (close(list, span -> node.equals(span.node()), at)
        && list.stream().allMatch(span -> span.until() != null)) {
      list.add(new Span(null, at, null));
    }
  }

  private static boolean close(List<Span> list, Predicate<Span> which, Instant at) {
    List<Span> before = List.copyOf(list);
    list.replaceAll(
        span ->
            span.until() == null && which.test(span)
                ? new Span(span.node(), span.from(), at)
                : span);
    return !before.equals(list);
  }

  /**
   * The history has when a start was ordered. The status knows when it ended, and what runs now.
   */
  private void correct(ClusterStatus.ResourceStatus resource, Instant now) {
    List<Span> list = list(resource.id());
    Set<String> running = new HashSet<>();
    for (ClusterStatus.Activity activity : resource.active()) {
      Instant since = activity.since();
      if (since != null
          && activity.confirmed()
          && activity.phase() == ClusterStatus.Phase.STARTED
          && running.add(activity.node())) {
        runs(list, activity.node(), since);
      }
    }
    close(list, span -> span.node() != null && !running.contains(span.node()), now);
  }

  private static void runs(List<Span> list, String node, Instant since) {
    Predicate<Span> lasts = span -> span.until() == null || span.until().isAfter(since);
    Instant ordered =
        list.stream()
            .filter(lasts)
            .filter(span -> node.equals(span.node()))
            .map(Span::from)
            .findFirst()
            .orElse(since);
    list.removeIf(
        span ->
            span.node() == null
                ? span.from().isAfter(since)
                : node.equals(span.node()) && lasts.test(span));
    list.replaceAll(
        span ->
            span.node() == null && (lasts.test(span) || ordered.equals(span.until()))
                ? new Span(null, span.from(), since)
                : span);
    list.add(new Span(node, since, null));
  }

  private List<Span> list(String name) {
    return spans.computeIfAbsent(InstanceName.resource(name), any -> new ArrayList<>());
  }
}
