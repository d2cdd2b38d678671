package io.pacekeeper.runtime;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.ReportDocument;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates records with defaults for the components that a test does not care about. */
public final class Fixtures {
  private Fixtures() {}

  public static Effect.Located located(
      List<ActiveInstance> instances,
      @Nullable Map<String, ReportDocument> reports,
      Map<String, ResourceDefinition> definitions,
      boolean followed,
      @Nullable Long untilNanos) {
    return new Effect.Located(
        instances, reports, definitions, followed, untilNanos, Map.of(), Map.of());
  }

  public static Effect.RunOperation runOperation(
      long id, Operation operation, String resource, long token, String reason) {
    return new Effect.RunOperation(
        id,
        operation,
        resource,
        new Effect.Grant(Role.STARTED, token, true),
        reason,
        /* callback= */ null,
        /* external= */ null,
        OperationDefinition.DEFAULT_TIMEOUT);
  }

  public static Effect.RunOperation runOperation(
      long id, Operation operation, String resource, Effect.Grant grant, String reason) {
    return new Effect.RunOperation(
        id,
        operation,
        resource,
        grant,
        reason,
        /* callback= */ null,
        /* external= */ null,
        OperationDefinition.DEFAULT_TIMEOUT);
  }
}
