package io.pacekeeper.spring;

import io.pacekeeper.zookeeper.ZooKeeperNode;

/**
 * A bean that sets options of the application's node for which there is no property, such as {@code
 * builder -> builder.restartDelay(Duration.ofMinutes(1))}. It gets this builder with every store.
 */
@FunctionalInterface
public interface NodeCustomizer {
  /** Sets options. The properties are set already. */
  void customize(ZooKeeperNode.Builder builder);
}
