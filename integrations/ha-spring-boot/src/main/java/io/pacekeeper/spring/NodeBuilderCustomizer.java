package io.pacekeeper.spring;

import io.pacekeeper.runtime.NodeBuilder;

/**
 * A bean that sets options of the application's node for which there is no property, such as {@code
 * builder -> builder.restartDelay(Duration.ofMinutes(1))}. It works with every store.
 */
@FunctionalInterface
public interface NodeBuilderCustomizer {
  /** Sets options. The properties and any {@link NodeCustomizer} have set theirs already. */
  void customize(NodeBuilder<?> builder);
}
