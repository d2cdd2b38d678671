package io.pacekeeper.api;

import java.util.Objects;

/**
 * Lets a resource run only while an administrator has granted the cluster a ticket.
 *
 * @param ticket the name of the ticket
 * @param lossPolicy what happens to the active resource when the ticket is revoked
 * @param role {@link Role#PROMOTED} if the ticket is about promoted instances, which {@link
 *     LossPolicy#DEMOTE} implies; otherwise {@link Role#STARTED}
 */
public record TicketConstraint(String ticket, LossPolicy lossPolicy, Role role) {
  public TicketConstraint {
    Names.requireValid("ticket", ticket);
    Objects.requireNonNull(lossPolicy, "lossPolicy");
    if (Objects.requireNonNull(role, "role") == Role.UNPROMOTED) {
      throw new IllegalArgumentException(
          "the role of ticket " + ticket + " must be STARTED or PROMOTED");
    }
    role = lossPolicy == LossPolicy.DEMOTE ? Role.PROMOTED : role;
  }
}
