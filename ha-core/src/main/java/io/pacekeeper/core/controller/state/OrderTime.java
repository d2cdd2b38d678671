package io.pacekeeper.core.controller.state;

import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** How long the orders of a resource may take before the DC takes their node for wedged. */
public final class OrderTime {
  private OrderTime() {}

  /** Returns the time to stop, start and change the role, by the definition in force, if any. */
  public static Duration of(@Nullable ResourceDefinition definition) {
    if (definition == null) {
      return OperationDefinition.DEFAULT_TIMEOUT;
    }
    Duration takes = definition.start().timeout().plus(definition.stop().timeout());
    if (definition.isPromotable()) {
      PromotionPolicy promotion = PromotionPolicies.of(definition);
      takes = takes.plus(promotion.promote().timeout()).plus(promotion.demote().timeout());
    }
    MigrationPolicy migration = definition.handling().migration();
    if (migration != null) {
      takes = takes.plus(migration.toTimeout()).plus(migration.fromTimeout());
    }
    Duration notification = definition.handling().notifyTimeout();
    return notification == null ? takes : takes.plus(notification);
  }
}
