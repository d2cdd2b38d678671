package io.pacekeeper.store.json;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TicketConstraint;
import org.jspecify.annotations.Nullable;

/** The JSON format of a resource's group, cloning and constraints on other resources. */
final class CompositionFormats {
  private CompositionFormats() {}

  static void write(JsonWriter out, ResourceDefinition resource) {
    GroupMembership group = resource.group();
    ClonePolicy clone = resource.cloning();
    if (group != null) {
      JsonWriter membership =
          JsonWriter.empty().text("name", group.name()).number("position", group.position(), 0);
      // Nested in the group, where older nodes ignore it: they do not support cloned groups.
      out.object("group", clone == null ? membership : membership.object("clone", clone(clone)));
    } else if (clone != null) {
      out.object("clone", clone(clone));
    }
    out.array("colocations", resource.constraints().colocations(), CompositionFormats::colocation)
        .array("orders", resource.constraints().orders(), CompositionFormats::order)
        .array("tickets", resource.constraints().tickets(), CompositionFormats::ticket);
  }

  static @Nullable GroupMembership group(@Nullable JsonReader fields) {
    return fields == null
        ? null
        : new GroupMembership(fields.text("name"), fields.integer("position", 0));
  }

  private static JsonWriter clone(ClonePolicy clone) {
    ClonePolicy absent = ClonePolicy.DEFAULTS;
    JsonWriter out =
        JsonWriter.empty()
            .number("max", clone.max(), absent.max())
            .number("nodeMax", clone.nodeMax(), absent.nodeMax())
            .number("min", clone.min(), absent.min())
            .flag("interleave", clone.interleave(), absent.interleave())
            .flag("ordered", clone.ordered(), absent.ordered())
            .flag("globallyUnique", clone.globallyUnique(), absent.globallyUnique())
            .flag("sharded", clone.sharded(), absent.sharded())
            .number("from", clone.from(), absent.from());
    PromotionPolicy promotion = clone.promotion();
    if (promotion != null) {
      PromotionPolicy usual = PromotionPolicy.DEFAULTS;
      out.object(
          "promotion",
          JsonWriter.empty()
              .number("max", promotion.max(), usual.max())
              .number("nodeMax", promotion.nodeMax(), usual.nodeMax())
              .objectUnlessEmpty(
                  "promote", ConfigFormat.operation(promotion.promote(), usual.promote()))
              .objectUnlessEmpty(
                  "demote", ConfigFormat.operation(promotion.demote(), usual.demote())));
    }
    return out;
  }

  /**
   * Reads how a resource is cloned.
   *
   * @param resourceOrGroup the fields of its group membership if it has one, otherwise its own
   */
  static @Nullable ClonePolicy clone(JsonReader resourceOrGroup) {
    JsonReader fields = resourceOrGroup.objectOrNull("clone");
    ClonePolicy absent = ClonePolicy.DEFAULTS;
    return fields == null
        ? null
        : new ClonePolicy(
            fields.integer("max", absent.max()),
            fields.integer("nodeMax", absent.nodeMax()),
            fields.integer("min", absent.min()),
            fields.flag("interleave", absent.interleave()),
            fields.flag("ordered", absent.ordered()),
            fields.flag("globallyUnique", absent.globallyUnique()),
            promotion(fields.objectOrNull("promotion")),
            fields.flag("sharded", absent.sharded()),
            fields.integer("from", absent.from()));
  }

  private static @Nullable PromotionPolicy promotion(@Nullable JsonReader fields) {
    PromotionPolicy usual = PromotionPolicy.DEFAULTS;
    return fields == null
        ? null
        : new PromotionPolicy(
            fields.integer("max", usual.max()),
            fields.integer("nodeMax", usual.nodeMax()),
            ConfigFormat.operation(fields.objectOrNull("promote"), usual.promote()),
            ConfigFormat.operation(fields.objectOrNull("demote"), usual.demote()));
  }

  static ResourceConstraints constraints(JsonReader resource) {
    return new ResourceConstraints(
        resource.array("colocations", CompositionFormats::colocation),
        resource.array("orders", CompositionFormats::order),
        resource.array("tickets", CompositionFormats::ticket));
  }

  private static void colocation(JsonWriter out, ColocationConstraint colocation) {
    out.text("with", colocation.with())
        .number("score", colocation.score())
        .word("role", colocation.role(), Role.STARTED)
        .word("withRole", colocation.withRole(), Role.STARTED);
  }

  private static ColocationConstraint colocation(JsonReader fields) {
    return new ColocationConstraint(
        fields.text("with"),
        fields.integer("score"),
        fields.word("role", Role.class, Role.STARTED),
        fields.word("withRole", Role.class, Role.STARTED));
  }

  private static void order(JsonWriter out, OrderConstraint order) {
    out.text("first", order.first())
        .word("kind", order.kind(), OrderKind.MANDATORY)
        .flag("symmetrical", order.symmetrical(), true)
        .word("firstRole", order.firstRole(), Role.STARTED);
  }

  private static OrderConstraint order(JsonReader fields) {
    return new OrderConstraint(
        fields.text("first"),
        fields.word("kind", OrderKind.class, OrderKind.MANDATORY),
        fields.flag("symmetrical", true),
        fields.word("firstRole", Role.class, Role.STARTED));
  }

  private static void ticket(JsonWriter out, TicketConstraint ticket) {
    out.text("ticket", ticket.ticket())
        .word("lossPolicy", ticket.lossPolicy())
        .word("role", ticket.role(), Role.STARTED);
  }

  private static TicketConstraint ticket(JsonReader fields) {
    return new TicketConstraint(
        fields.text("ticket"),
        fields.word("lossPolicy", LossPolicy.class),
        fields.word("role", Role.class, Role.STARTED));
  }
}
