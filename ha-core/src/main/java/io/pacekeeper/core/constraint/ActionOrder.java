package io.pacekeeper.core.constraint;

import static io.pacekeeper.core.constraint.ConstraintOptions.lower;

import io.pacekeeper.api.Names;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.policy.model.OrderDefinition;
import io.pacekeeper.core.policy.model.ResourceSetDefinition;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An ordering constraint between any two actions, such as {@code demote db then stop address}.
 *
 * <ul>
 *   <li>If the first action is a stop or demotion, its node may be lost. A start or promotion that
 *       is ordered after it then waits until that node is fenced. A stop or demotion that is
 *       ordered after it goes ahead without waiting.
 *   <li>{@code start a then stop b} must not be symmetrical, because the moves of {@code a} and
 *       {@code b} would then wait for each other.
 *   <li>If the application no longer declares one of several {@code others}, the constraint still
 *       applies to the rest, and the status warns.
 * </ul>
 *
 * @param others the resources or groups that act first; the action of any one of them is enough
 * @param first the action of {@code others}
 * @param then the action of the resource that has this constraint
 * @param symmetrical whether the opposite actions happen in the opposite order
 */
public record ActionOrder(
    List<String> others, Operation first, Operation then, OrderKind kind, boolean symmetrical)
    implements ExtendedConstraint {
  public ActionOrder {
    others = List.copyOf(others);
    others.forEach(name -> Names.requireValid("resource", name));
    if (kind == OrderKind.SERIALIZE && symmetrical) {
      throw new IllegalArgumentException(
          "an order of kind serialize cannot be symmetrical: set symmetrical to false");
    }
  }

  /** Returns an order of starts in this form. */
  public static ActionOrder of(OrderConstraint order) {
    Operation first = order.firstRole() == Role.PROMOTED ? Operation.PROMOTE : Operation.START;
    return new ActionOrder(
        List.of(order.first()), first, Operation.START, order.kind(), order.symmetrical());
  }

  static ActionOrder of(String others, ConstraintOptions options) {
    OrderKind kind = options.word("kind", OrderKind.MANDATORY);
    ActionOrder order =
        new ActionOrder(
            List.of(others.split(",", -1)),
            ConstraintOptions.action(options.text("first-action", "start")),
            ConstraintOptions.action(options.text("then-action", "start")),
            kind,
            options.flag("symmetrical", kind != OrderKind.SERIALIZE));
    options.requireNoOthers();
    return order;
  }

  /** Returns the same as code would declare it, or null if code cannot. */
  public @Nullable OrderConstraint plain() {
    return isPlain()
        ? new OrderConstraint(
            others.get(0),
            kind,
            symmetrical,
            first == Operation.PROMOTE ? Role.PROMOTED : Role.STARTED)
        : null;
  }

  boolean isPlain() {
    return others.size() == 1 && activates(first) && then == Operation.START;
  }

  public ActionOrder withOthers(List<String> names) {
    return new ActionOrder(names, first, then, kind, symmetrical);
  }

  /** Returns whether an action is a start or a promotion. */
  public static boolean activates(Operation action) {
    return action == Operation.START || action == Operation.PROMOTE;
  }

  /** Returns the action that undoes another one. */
  public static Operation opposite(Operation action) {
    return switch (action) {
      case START -> Operation.STOP;
      case STOP -> Operation.START;
      case PROMOTE -> Operation.DEMOTE;
      case DEMOTE -> Operation.PROMOTE;
      case MONITOR -> throw new IllegalArgumentException("a monitor cannot be ordered");
    };
  }

  /**
   * Returns it for the policy engine.
   *
   * @param names gives the engine's name of a resource or group
   */
  public OrderDefinition forEngine(String id, String holder, UnaryOperator<String> names) {
    List<String> firsts = others.stream().map(names).toList();
    String own = names.apply(holder);
    boolean pair = firsts.size() == 1;
    return new OrderDefinition(
        id,
        pair ? firsts.get(0) : null,
        pair ? own : null,
        lower(first),
        lower(then),
        null,
        null,
        lower(kind),
        null,
        String.valueOf(symmetrical),
        null,
        pair
            ? List.of()
            : List.of(set(id + "-first", first, firsts), set(id + "-then", then, List.of(own))),
        List.of());
  }

  private static ResourceSetDefinition set(String id, Operation action, List<String> members) {
    // The kind serialize would order the members, unseen by the search for contradictions.
    return new ResourceSetDefinition(
        id, false, members.size() == 1, null, lower(action), null, null, "optional", null, members);
  }

  @Override
  public String format() {
    return "order %s first-action=%s then-action=%s kind=%s symmetrical=%s"
        .formatted(String.join(",", others), lower(first), lower(then), lower(kind), symmetrical);
  }
}
