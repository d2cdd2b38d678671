package io.pacekeeper.spring;

import io.pacekeeper.runtime.NodeBuilder;

/**
 * A bean that sets options of the application's node for which there is no property, such as {@code
 * builder -> builder.restartDelay(Duration.ofMinutes(1))}. It works with every store.
 */
@FunctionalInterface
public interface NodeBuilderCustomizer {
  /**
   * Sets options. It is called after the properties and any {@link NodeCustomizer} have been
   * applied.
   */
  void customize(NodeBuilder<?> builder);
}
