package io.pacekeeper.core.cib;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What starts after what, as a graph in which circles can be found. */
final class OrderGraph {
  private static final int NAMED = 5;

  private final SortedMap<String, SortedSet<String>> next = new TreeMap<>();

  void add(String first, String then) {
    next.computeIfAbsent(first, name -> new TreeSet<>()).add(then);
    next.computeIfAbsent(then, name -> new TreeSet<>());
  }

  /** Returns the shortest way from one name to another, with both, or an empty list. */
  List<String> way(String from, String to) {
    return from.equals(to) ? List.of(from) : way(from, to, next);
  }

  /** Returns the same through some part of the graph. If both names are equal, it is a circle. */
  private static List<String> way(
      String from, String to, SortedMap<String, SortedSet<String>> part) {
    Map<String, String> cameFrom = new HashMap<>();
    Deque<String> open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty() && !cameFrom.containsKey(to)) {
      String at = open.remove();
      for (String name : part.getOrDefault(at, Collections.emptySortedSet())) {
        if (part.containsKey(name) && cameFrom.putIfAbsent(name, at) == null) {
          open.add(name);
        }
      }
    }
    List<String> way = new ArrayList<>();
    for (String at = cameFrom.containsKey(to) ? to : null; at != null; at = cameFrom.get(at)) {
      way.add(at);
      if (way.size() > 1 && at.equals(from)) {
        break;
      }
    }
    Collections.reverse(way);
    return way;
  }

  /** Returns a circle for each name that is in one; a circle begins and ends with the same name. */
  SortedMap<String, List<String>> circles() {
    // What no circle leads to, or what leads to none, is removed first: that is nearly everything.
    SortedMap<String, SortedSet<String>> left = reversed(withoutBeginnings(next));
    left = reversed(withoutBeginnings(left));
    SortedMap<String, List<String>> circles = new TreeMap<>();
    for (String name : left.keySet()) {
      if (!circles.containsKey(name)) {
        List<String> circle = way(name, name, left);
        circle.forEach(member -> circles.putIfAbsent(member, circle));
      }
    }
    return circles;
  }

  private static SortedMap<String, SortedSet<String>> withoutBeginnings(
      SortedMap<String, SortedSet<String>> graph) {
    Map<String, Integer> before = new HashMap<>();
    graph.values().forEach(all -> all.forEach(name -> before.merge(name, 1, Integer::sum)));
    Deque<String> beginnings = new ArrayDeque<>(graph.keySet());
    beginnings.removeIf(before::containsKey);
    SortedMap<String, SortedSet<String>> left = new TreeMap<>(graph);
    while (!beginnings.isEmpty()) {
      String beginning = beginnings.remove();
      left.remove(beginning);
      for (String name : graph.getOrDefault(beginning, Collections.emptySortedSet())) {
        if (before.merge(name, -1, Integer::sum) == 0) {
          beginnings.add(name);
        }
      }
    }
    return left;
  }

  /** Returns the same backwards, without ways to what is not in the graph. */
  private static SortedMap<String, SortedSet<String>> reversed(
      SortedMap<String, SortedSet<String>> graph) {
    SortedMap<String, SortedSet<String>> reversed = new TreeMap<>();
    graph.keySet().forEach(name -> reversed.put(name, new TreeSet<>()));
    graph.forEach((first, all) ->
        all.forEach(then -> reversed.computeIfPresent(then, (name, before) -> add(before, first))));
    return reversed;
  }

  private static SortedSet<String> add(SortedSet<String> names, String name) {
    names.add(name);
    return names;
  }

  /** Returns a way in words: {@code b after a, c after b}. */
  static String describe(List<String> way) {
    List<String> words = new ArrayList<>();
    for (int i = 1; i < way.size(); i++) {
      words.add(way.get(i) + " after " + way.get(i - 1));
    }
    int more = words.size() - NAMED;
    return String.join(", ", words.subList(0, Math.min(NAMED, words.size())))
        + (more > 0 ? " and " + more + " more" : "");
  }
}
