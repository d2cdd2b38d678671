package io.pacekeeper.core.document;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One action of an order.
 *
 * @param token the token of the order that first named it: with the resource and the operation its
 *     identity, and for a start or a promotion its fencing token
 * @param operation what is to be done
 * @param resource to which resource or instance, see {@link InstanceName}
 * @param after the resources whose action in the same order must have succeeded before
 * @param reason why, in a few words
 * @param locks whether what is stopped is kept for the node, which leaves, until it comes back
 * @param migrates whether the resource returns its state before this stop
 * @param state the state that the resource gets with this start, in Base64; or null
 * @param whenIdle whether the node drops this stop of a job if the job is in a run
 */
public record OrderedAction(
    long token,
    Operation operation,
    String resource,
    List<After> after,
    String reason,
    boolean locks,
    boolean migrates,
    @Nullable String state,
    boolean whenIdle) {

  /** The reason of a start for which the scheduler knows no cause. This text is stored. */
  public static final String INACTIVE = "inactive";

  /** An action of the same order that must have succeeded before. */
  public record After(Operation operation, String resource) {}

  public OrderedAction {
    Objects.requireNonNull(operation, "operation");
    Objects.requireNonNull(resource, "resource");
    Objects.requireNonNull(reason, "reason");
    after = List.copyOf(after);
  }
}
