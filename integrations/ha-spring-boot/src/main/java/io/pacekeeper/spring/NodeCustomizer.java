package io.pacekeeper.spring;

import io.pacekeeper.zookeeper.ZooKeeperNode;

/**
 * A {@link NodeBuilderCustomizer} that can also set the options of ZooKeeper. It receives a {@code
 * ZooKeeperNode.Builder} even if the cluster is in another store, so it always needs {@code
 * ha-zookeeper}.
 *
 * <p>An application on PostgreSQL may exclude {@code ha-zookeeper} from the starter, unless it has
 * a bean of this type or a standalone node. {@code @AutoConfigureTestNode} needs that module in the
 * scope {@code test}.
 */
@FunctionalInterface
public interface NodeCustomizer {
  /** Sets options. The properties are set already. */
  void customize(ZooKeeperNode.Builder builder);
}
