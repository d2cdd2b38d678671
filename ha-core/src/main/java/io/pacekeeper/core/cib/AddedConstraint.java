package io.pacekeeper.core.cib;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.constraint.ConstraintOptions;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An order, a colocation or a ticket that an administrator added to a resource. It is stored as an
 * override such as {@code constraint.o1=after database kind=optional}: older nodes keep it, ignore
 * it and warn.
 *
 * @param order the order, or null
 * @param colocation the colocation, or null
 * @param ticket the ticket, or null
 */
public record AddedConstraint(
    @Nullable OrderConstraint order,
    @Nullable ColocationConstraint colocation,
    @Nullable TicketConstraint ticket) {
  /** The prefix of the override; the id of the constraint follows. */
  public static final String PREFIX = ExtendedConstraint.PREFIX;

  private static final String FORM =
      "it must be 'after RESOURCE', with kind, symmetrical or role, or 'with RESOURCE', with score,"
          + " role or with-role";

  /** Creates an order or a colocation. */
  public AddedConstraint(
      @Nullable OrderConstraint order, @Nullable ColocationConstraint colocation) {
    this(order, colocation, null);
  }

  /**
   * Reads the value of an override.
   *
   * @throws IllegalArgumentException if it is none, with what it must be
   */
  public static AddedConstraint parse(String value) {
    String[] words = value.trim().split("\\s+");
    if (words.length < 2) {
      throw new IllegalArgumentException(FORM);
    }
    SortedMap<String, String> settings = new TreeMap<>();
    for (int i = 2; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException(FORM);
      }
      settings.put(words[i].substring(0, equals), words[i].substring(equals + 1));
    }
    Role role = ConstraintOptions.role(taken(settings, "role", "started"));
    AddedConstraint read =
        switch (words[0]) {
          case "after" -> new AddedConstraint(order(words[1], settings, role), null);
          case "with" ->
              new AddedConstraint(
                  null,
                  new ColocationConstraint(
                      words[1],
                      AttributeValue.score(taken(settings, "score", "INFINITY")),
                      role,
                      ConstraintOptions.role(taken(settings, "with-role", "started"))));
          case "ticket" ->
              new AddedConstraint(
                  null,
                  null,
                  new TicketConstraint(
                      words[1],
                      AttributeValue.word(LossPolicy.class, taken(settings, "loss-policy", "stop")),
                      role));
          default -> throw new IllegalArgumentException(FORM);
        };
    if (!settings.isEmpty()) {
      throw new IllegalArgumentException(FORM);
    }
    return read;
  }

  /** Returns the value of an override, in a form that older nodes know if there is one. */
  public static String stored(ExtendedConstraint constraint) {
    if (constraint instanceof ActionOrder order && order.plain() != null) {
      return new AddedConstraint(order.plain(), null).format();
    } else if (constraint instanceof DetailedColocation one && one.details().isEmpty()) {
      return new AddedConstraint(null, one.basic()).format();
    }
    return constraint.format();
  }

  private static OrderConstraint order(
      String first, SortedMap<String, String> settings, Role role) {
    OrderKind kind = AttributeValue.word(OrderKind.class, taken(settings, "kind", "mandatory"));
    String symmetrical = String.valueOf(kind != OrderKind.SERIALIZE);
    return new OrderConstraint(
        first, kind, AttributeValue.flag(taken(settings, "symmetrical", symmetrical)), role);
  }

  private static String taken(SortedMap<String, String> settings, String name, String absent) {
    String value = settings.remove(name);
    return value == null ? absent : value;
  }

  /** Returns the value of the override, without what is at its default. */
  public String format() {
    StringBuilder text = new StringBuilder();
    if (order != null) {
      text.append("after ").append(order.first());
      add(text, "kind", AttributeValue.wordOf(order.kind()), "mandatory");
      boolean symmetrical = order.kind() != OrderKind.SERIALIZE;
      add(text, "symmetrical", "" + order.symmetrical(), "" + symmetrical);
      add(text, "role", AttributeValue.wordOf(order.firstRole()), "started");
    } else if (colocation != null) {
      text.append("with ").append(colocation.with());
      add(text, "score", Score.format(colocation.score()), "INFINITY");
      add(text, "role", AttributeValue.wordOf(colocation.role()), "started");
      add(text, "with-role", AttributeValue.wordOf(colocation.withRole()), "started");
    } else if (ticket != null) {
      text.append("ticket ").append(ticket.ticket());
      add(text, "loss-policy", AttributeValue.wordOf(ticket.lossPolicy()), "stop");
      add(text, "role", AttributeValue.wordOf(ticket.role()), "started");
    }
    return text.toString();
  }

  private static void add(StringBuilder text, String name, String value, String absent) {
    if (!value.equals(absent)) {
      text.append(' ').append(name).append('=').append(value);
    }
  }

  ResourceConstraints in(ResourceConstraints declared) {
    List<ColocationConstraint> colocations = new ArrayList<>(declared.colocations());
    List<OrderConstraint> orders = new ArrayList<>(declared.orders());
    if (order != null) {
      orders.add(order);
    }
    if (colocation != null) {
      colocations.add(colocation);
    }
    List<TicketConstraint> tickets = new ArrayList<>(declared.tickets());
    if (ticket != null) {
      tickets.add(ticket);
    }
    return new ResourceConstraints(colocations, orders, tickets);
  }
}
