package io.pacekeeper.api;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * An active resource and what it has published, such as its address. {@link HaNode#locate} finds
 * it.
 *
 * @param resource the id of the resource
 * @param instance the number of the instance of a globally unique clone; 0 for other resources
 * @param node the name of the node on which it is active
 * @param role its role
 * @param fencingToken its fencing token, or 0 if it has none; the newest activation has the largest
 * @param published what it has published, by key
 */
public record ActiveInstance(
    String resource,
    int instance,
    String node,
    Role role,
    long fencingToken,
    Map<String, String> published) {
  public ActiveInstance {
    Objects.requireNonNull(resource, "resource");
    Objects.requireNonNull(node, "node");
    Objects.requireNonNull(role, "role");
    published = Collections.unmodifiableMap(new TreeMap<>(published));
  }
}
