package io.pacekeeper.runtime;

import io.pacekeeper.api.internal.ToolApi;

/**
 * A store in this JVM, with a network that can be cut, for test kits. A module that connects nodes
 * to a kind of store provides one as a {@linkplain java.util.ServiceLoader service}.
 */
@ToolApi
public interface LocalStore extends AutoCloseable {
  /** Starts the store. Called once, before all other methods. */
  void start();

  /** Returns the builder of a node that is connected by a network of its own. */
  NodeBuilder<?> newBuilder(String node);

  /** Breaks the connections of a node, and lets it make no others. */
  void cutOff(String node);

  /** Delays everything that a node sends or hears. */
  void hold(String node);

  /** Ends what {@link #cutOff} or {@link #hold} began. */
  void heal(String node);

  /** Ends a session, as the store does when it has not heard of it for too long. */
  void expire(long session);

  /** Stops the store and deletes its data. */
  @Override
  void close();
}
