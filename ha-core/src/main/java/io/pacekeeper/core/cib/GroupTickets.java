package io.pacekeeper.core.cib;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.document.ConfigDocument;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The tickets of a whole group that are stored with one member, under an id that names the group.
 * Imports store them so, and so do commands that cannot use {@link GroupSettings} yet.
 */
public final class GroupTickets {
  private GroupTickets() {}

  /** Returns the id of the constraint by which a resource or group needs a ticket. */
  public static String id(String ticket, String resourceOrGroup) {
    return "ticket-" + ticket + "-" + resourceOrGroup;
  }

  /** Returns the ticket that an override of a member gives to its whole group, or null. */
  public static @Nullable TicketConstraint of(String group, String name, String value) {
    if (!name.startsWith(AddedConstraint.PREFIX)) {
      return null;
    }
    TicketConstraint needed;
    try {
      needed = AddedConstraint.parse(value).ticket();
    } catch (IllegalArgumentException unreadable) {
      return null; // Overrides warns of it.
    }
    if (needed == null) {
      return null;
    }
    String ofGroup = AddedConstraint.PREFIX + id(needed.ticket(), group);
    return name.equals(ofGroup) || name.equals(ofGroup + "-clone") ? needed : null;
  }

  /** Gives the tickets of each group to all of its members. */
  static void share(SortedMap<String, ResourceDefinition> definitions, ConfigDocument config) {
    Map<String, List<TicketConstraint>> byGroup = new HashMap<>();
    config
        .overrides()
        .forEach((id, overrides) -> {
          ResourceDefinition member = definitions.get(id);
          GroupMembership group = member == null ? null : member.group();
          if (group != null) {
            overrides.forEach((name, value) -> {
              TicketConstraint needed = of(group.name(), name, value);
              if (needed != null) {
                byGroup.computeIfAbsent(group.name(), any -> new ArrayList<>()).add(needed);
              }
            });
          }
        });
    definitions.replaceAll((id, member) -> {
      GroupMembership group = member.group();
      List<TicketConstraint> tickets = group == null ? null : byGroup.get(group.name());
      return tickets == null ? member : with(member, tickets);
    });
  }

  private static ResourceDefinition with(ResourceDefinition member, List<TicketConstraint> all) {
    EditedDefinition edited = new EditedDefinition(member);
    for (TicketConstraint needed : all) {
      if ((needed.role() == Role.STARTED || member.isPromotable())
          && !edited.constraints.tickets().contains(needed)) {
        edited.constraints = new AddedConstraint(null, null, needed).in(edited.constraints);
      }
    }
    return edited.build();
  }
}
