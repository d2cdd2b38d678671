package io.pacekeeper.spring;

import io.pacekeeper.zookeeper.ZooKeeperNode;

/**
 * A {@link NodeBuilderCustomizer} that can also set the options of ZooKeeper. It gets this builder
 * with every store, so it always needs {@code ha-zookeeper}.
 */
@FunctionalInterface
public interface NodeCustomizer {
  /** Sets options. The properties are set already. */
  void customize(ZooKeeperNode.Builder builder);
}
