package io.pacekeeper.cli.config;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.MoveConstraints;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.constraint.RuleLocation;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A constraint as it is shown.
 *
 * @param kind its kind
 * @param id its id, or null for one from code
 * @param resource the resource that has it
 * @param source where it comes from: {@code code}, {@code administrator} or {@code move}
 * @param application the application whose code declares it, or null
 * @param until when it ends, or null for never
 * @param text the constraint in the syntax of pcs
 * @param json its fields
 */
record ConstraintEntry(
    Kind kind,
    @Nullable String id,
    String resource,
    String source,
    @Nullable String application,
    @Nullable Instant until,
    String text,
    JsonObject json) {
  enum Kind {
    LOCATION("Location"),
    COLOCATION("Colocation"),
    ORDER("Order"),
    TICKET("Ticket");

    final String title;

    Kind(String title) {
      this.title = title;
    }
  }

  private static final String CODE = "code";
  private static final String ADMINISTRATOR = "administrator";

  /** Returns all constraints of a cluster: from code, from administrators, from moves and bans. */
  static List<ConstraintEntry> of(ClusterView view) {
    ConfigDocument config = ClusterLookup.config(view);
    List<ConstraintEntry> all = new ArrayList<>();
    config
        .applications()
        .forEach((application, declared) ->
            declared
                .resources()
                .values()
                .forEach(definition -> addDeclared(all, application, definition)));
    config.constraints().forEach(one -> all.add(location(one, ADMINISTRATOR)));
    all.addAll(added(config));
    MoveConstraints.directives(view).locations().forEach(one -> all.add(location(one, "move")));
    return all;
  }

  /** Returns the orders and colocations of administrators. */
  static List<ConstraintEntry> added(ConfigDocument config) {
    List<ConstraintEntry> added = new ArrayList<>();
    config
        .overrides()
        .forEach((resource, overrides) ->
            overrides.forEach((name, value) -> {
              if (name.startsWith(AddedConstraint.PREFIX)) {
                String id = name.substring(AddedConstraint.PREFIX.length());
                added.add(added(resource, id, value));
              }
            }));
    return added;
  }

  private static ConstraintEntry added(String resource, String id, String value) {
    try {
      if (ExtendedConstraint.isOne(AddedConstraint.PREFIX, value)) {
        return extended(resource, id, ExtendedConstraint.parse(value));
      }
      AddedConstraint one = AddedConstraint.parse(value);
      OrderConstraint order = one.order();
      ColocationConstraint colocation = one.colocation();
      TicketConstraint ticket = one.ticket();
      if (ticket != null) {
        return ticket(resource, ticket, id, ADMINISTRATOR, null);
      } else if (order != null) {
        return order(resource, order, id, ADMINISTRATOR, null);
      } else if (colocation != null) {
        return colocation(resource, colocation, id, ADMINISTRATOR, null);
      }
    } catch (IllegalArgumentException unreadable) {
      // A newer version may have written it. Show its raw text, so that it can be removed.
    }
    return new ConstraintEntry(
        Kind.ORDER,
        id,
        resource,
        ADMINISTRATOR,
        null,
        null,
        "resource '%s' %s (ignored, because this version does not know it)"
            .formatted(resource, value),
        new JsonObject());
  }

  private static ConstraintEntry extended(String of, String id, ExtendedConstraint constraint) {
    JsonObject json = new JsonObject();
    Kind kind;
    String text;
    if (constraint instanceof ActionOrder one) {
      kind = Kind.ORDER;
      text = describe(of, one);
      json.put("first", one.others().get(0))
          .put("firstRole", one.first() == Operation.PROMOTE ? "promoted" : "started");
      json.put("orderKind", AttributeValue.wordOf(one.kind()))
          .put("symmetrical", one.symmetrical());
      json.put("firstAction", AttributeValue.wordOf(one.first()))
          .put("thenAction", AttributeValue.wordOf(one.then()));
      one.others().forEach(json.putArray("anyOf")::add);
    } else if (constraint instanceof DetailedColocation one) {
      kind = Kind.COLOCATION;
      text = describe(of, one.basic()) + one.details();
      json.putAll(colocation(of, one.basic(), id, ADMINISTRATOR, null).json());
      json.put("nodeAttribute", one.attribute()).put("influence", one.influence());
    } else {
      RuleLocation one = (RuleLocation) constraint;
      kind = Kind.LOCATION;
      text = describe(of, one);
      json.put("node", null).put("rule", RuleText.format(one.rule()));
      json.put("score", one.scoreAttribute() == null ? Score.format(one.score()) : null);
      json.put("role", AttributeValue.wordOf(one.role()))
          .put("scoreAttribute", one.scoreAttribute());
      json.put("resourceDiscovery", AttributeValue.wordOf(one.discovery()))
          .put("timeZone", one.zone().getId());
    }
    return new ConstraintEntry(kind, id, of, ADMINISTRATOR, null, null, text, json);
  }

  /** Returns the other resources and groups that it names. */
  List<String> others() {
    List<String> names = new ArrayList<>(List.of(json.text("with"), json.text("first")));
    if (json.get("anyOf") instanceof JsonArray anyOf) {
      anyOf.forEach(name -> names.add(String.valueOf(name)));
    }
    return names;
  }

  private static void addDeclared(
      List<ConstraintEntry> all, String application, ResourceDefinition definition) {
    String of = definition.id();
    for (LocationConstraint one : definition.locations()) {
      all.add(location(of, one, null, CODE, application, null));
    }
    for (ColocationConstraint one : definition.constraints().colocations()) {
      all.add(colocation(of, one, null, CODE, application));
    }
    for (OrderConstraint one : definition.constraints().orders()) {
      all.add(order(of, one, null, CODE, application));
    }
    definition
        .constraints()
        .tickets()
        .forEach(one -> all.add(ticket(of, one, null, CODE, application)));
  }

  private static ConstraintEntry ticket(
      String of,
      TicketConstraint one,
      @Nullable String id,
      String source,
      @Nullable String application) {
    String policy = AttributeValue.wordOf(one.lossPolicy());
    JsonObject json = new JsonObject();
    json.put("ticket", one.ticket())
        .put("lossPolicy", policy)
        .put("role", AttributeValue.wordOf(one.role()));
    String text =
        "%sresource '%s' depends on ticket '%s' loss-policy=%s"
            .formatted(role("", one.role(), " "), of, one.ticket(), policy);
    return new ConstraintEntry(Kind.TICKET, id, of, source, application, null, text, json);
  }

  private static ConstraintEntry location(ResourceLocation of, String source) {
    return location(of.resource(), of.location(), of.id(), source, null, of.until());
  }

  private static ConstraintEntry location(
      String of,
      LocationConstraint one,
      @Nullable String id,
      String source,
      @Nullable String application,
      @Nullable Instant until) {
    JsonObject json = new JsonObject();
    json.put("node", one.node());
    json.put("rule", one.rule() == null ? null : one.rule().toString());
    json.put("score", Score.format(one.score())).put("role", AttributeValue.wordOf(one.role()));
    String text = ConstraintCommand.describe(of, one) + role(", only for the role ", one.role());
    return new ConstraintEntry(Kind.LOCATION, id, of, source, application, until, text, json);
  }

  private static ConstraintEntry colocation(
      String of,
      ColocationConstraint one,
      @Nullable String id,
      String source,
      @Nullable String application) {
    JsonObject json = new JsonObject();
    json.put("with", one.with()).put("score", Score.format(one.score()));
    json.put("role", AttributeValue.wordOf(one.role()));
    json.put("withRole", AttributeValue.wordOf(one.withRole()));
    String text = describe(of, one);
    return new ConstraintEntry(Kind.COLOCATION, id, of, source, application, null, text, json);
  }

  static String describe(String of, ColocationConstraint one) {
    return "%sresource '%s' with %sresource '%s' with score %s"
        .formatted(
            role("", one.role(), " "),
            of,
            role("", one.withRole(), " "),
            one.with(),
            Score.format(one.score()));
  }

  private static ConstraintEntry order(
      String of,
      OrderConstraint one,
      @Nullable String id,
      String source,
      @Nullable String application) {
    JsonObject json = new JsonObject();
    json.put("first", one.first()).put("firstRole", AttributeValue.wordOf(one.firstRole()));
    json.put("orderKind", AttributeValue.wordOf(one.kind()));
    json.put("symmetrical", one.symmetrical());
    return new ConstraintEntry(
        Kind.ORDER, id, of, source, application, null, describe(of, ActionOrder.of(one)), json);
  }

  static String describe(String of, RuleLocation one) {
    return "resource '%s' %s nodes where '%s' with %s%s%s"
        .formatted(
            of,
            one.score() < 0 ? "avoids" : "prefers",
            RuleText.format(one.rule()),
            one.scoreAttribute() == null
                ? "score " + Score.format(Math.abs(one.score()))
                : "score-attribute=" + one.scoreAttribute(),
            one.details(),
            role(", only for the role ", one.role()));
  }

  static String describe(String of, ActionOrder one) {
    return "%s resource '%s' then %s resource '%s'%s%s"
        .formatted(
            AttributeValue.wordOf(one.first()),
            String.join("' or '", one.others()),
            AttributeValue.wordOf(one.then()),
            of,
            one.kind() == OrderKind.MANDATORY ? "" : " kind=" + AttributeValue.wordOf(one.kind()),
            one.symmetrical() ? "" : " symmetrical=false");
  }

  static String role(String before, Role role) {
    return role(before, role, "");
  }

  private static String role(String before, Role role, String after) {
    return role == Role.STARTED ? "" : before + AttributeValue.wordOf(role) + after;
  }

  /** Returns one line: the constraint, and its id or where it comes from. */
  String line(Instant now, boolean full) {
    String origin = id == null ? "from code" : "id: " + id;
    if (full) {
      origin =
          switch (source) {
            case CODE -> "from code of application " + application;
            case ADMINISTRATOR -> origin + ", from an administrator";
            default -> origin + ", from a move or ban";
          };
    }
    Instant end = until;
    String ends =
        end == null ? "" : (now.isBefore(end) ? ", until " : ", ended ") + DisplayText.time(end);
    return "%s (%s%s)".formatted(text, origin, ends);
  }

  JsonObject toJson() {
    JsonObject all = new JsonObject();
    all.put("kind", AttributeValue.wordOf(kind)).put("id", id).put("resource", resource);
    all.putAll(json);
    all.put("until", until == null ? null : until.toString());
    return all.put("source", source).put("application", application);
  }

  /**
   * Throws if the id is taken, unless by an equal constraint from an attempt whose answer was lost.
   */
  static void requireNew(ClusterView view, String id, @Nullable ResourceLocation same) {
    boolean taken =
        of(view).stream().anyMatch(one -> id.equals(one.id()))
            && (same == null || !ClusterLookup.config(view).constraints().contains(same));
    if (taken) {
      throw taken(id);
    }
  }

  static HaException taken(String id) {
    return new HaException(
        "constraint %s already exists; remove it first, or choose another id".formatted(id));
  }
}
