package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Names;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * What a service has published in one activation. Every node of the cluster reads it, so its size
 * is limited.
 */
final class PublishedTexts {
  /** How many values a service can publish. */
  static final int MAX_KEYS = 20;

  /** The length of the longest value. */
  static final int MAX_VALUE = 1_000;

  /** How many characters all services of a node can publish, keys included. */
  static final int MAX_ON_NODE = 64_000;

  private final String resource;
  private final AtomicInteger onNode;
  private final SortedMap<String, String> values = new TreeMap<>();
  private volatile Map<String, String> copy = Map.of();
  private int size;
  private boolean ended;

  /**
   * Creates an empty one.
   *
   * @param onNode how many characters the services of this node have published
   */
  PublishedTexts(String resource, AtomicInteger onNode) {
    this.resource = resource;
    this.onNode = onNode;
  }

  /**
   * Sets or removes a value.
   *
   * @param changed receives all values if that changes anything; called in the order of the changes
   */
  synchronized void put(
      String key, String value, Consumer<? super SortedMap<String, String>> changed) {
    Names.requireValid("published value", key);
    if (value.length() > MAX_VALUE) {
      throw new IllegalArgumentException(
          "%s can publish up to %s characters as '%s', but these are %s: publish where to find them"
              .formatted(resource, MAX_VALUE, key, value.length()));
    }
    String before = values.get(key);
    if (ended || value.equals(before == null ? "" : before)) {
      return;
    }
    if (before == null && values.size() >= MAX_KEYS) {
      throw new IllegalArgumentException(
          "%s can publish up to %s values: publish an empty one under another key before '%s'"
              .formatted(resource, MAX_KEYS, key));
    }
    int grows = size(key, value) - size(key, before == null ? "" : before);
    if (onNode.addAndGet(grows) > MAX_ON_NODE && grows > 0) {
      onNode.addAndGet(-grows);
      throw new IllegalStateException(
          "%s cannot publish '%s': the services of a node can publish %s characters together"
              .formatted(resource, key, MAX_ON_NODE));
    }
    size += grows;
    if (value.isEmpty()) {
      values.remove(key);
    } else {
      values.put(key, value);
    }
    copy = Map.copyOf(values);
    changed.accept(new TreeMap<>(values));
  }

  /** Returns the values, without waiting for a thread that publishes. */
  Map<String, String> values() {
    return copy;
  }

  private int size(String key, String value) {
    return value.isEmpty() ? 0 : resource.length() + key.length() + value.length();
  }

  /** Makes room for others. */
  synchronized void end() {
    ended = true;
    onNode.addAndGet(-size);
    size = 0;
  }
}
