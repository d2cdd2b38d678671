package io.pacekeeper.core.scheduler;

import com.google.common.base.Splitter;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The format of a value of {@link Transition#assignment}: one node, or all nodes of an anonymous
 * clone. The map is released and stored, so its values stay strings.
 */
public final class AssignedNodes {
  private static final String SEPARATOR = ", ";

  private AssignedNodes() {}

  /** Returns the nodes of a resource or instance; none if it is not assigned. */
  public static SortedSet<String> of(Map<String, String> assignment, String name) {
    return parse(assignment.getOrDefault(name, ""));
  }

  static String joined(String nodes, String node) {
    return nodes + SEPARATOR + node;
  }

  static String sorted(String nodes) {
    return nodes.contains(SEPARATOR) ? String.join(SEPARATOR, parse(nodes)) : nodes;
  }

  private static SortedSet<String> parse(String nodes) {
    return new TreeSet<>(Splitter.on(SEPARATOR).omitEmptyStrings().splitToList(nodes));
  }
}
