package io.pacekeeper.cli.agents;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Rule;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.GroupTickets;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.policy.model.ConstraintDefinition;
import io.pacekeeper.core.policy.model.LocationDefinition;
import io.pacekeeper.core.policy.model.OrderDefinition;
import io.pacekeeper.core.policy.model.ResourceSetDefinition;
import io.pacekeeper.core.policy.model.Tag;
import io.pacekeeper.core.policy.model.TicketDefinition;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.Location;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Imports the constraints of a CIB. Sets, tags, templates and patterns become plain constraints.
 */
final class ImportedConstraints {
  private static final int MAX_ID = 120;

  private final PacemakerCluster cib;
  private final ConfigEdit edit;
  private final Set<String> ids = new HashSet<>();

  /** One side of an order. */
  private record Step(WorkingResource resource, String action) {}

  ImportedConstraints(PacemakerCluster cib, ConfigEdit edit) {
    this.cib = cib;
    this.edit = edit;
  }

  void addAll() {
    for (ConstraintDefinition constraint : cib.input().constraints()) {
      cib.attempt(
          "constraint " + constraint.id(),
          () -> {
            if (constraint instanceof LocationDefinition location) {
              addLocations(location);
            } else if (constraint instanceof OrderDefinition order) {
              addOrders(order);
            } else if (constraint instanceof TicketDefinition ticket) {
              addTickets(ticket);
            }
          });
    }
    // The engine has resolved the sets of colocations.
    cib.decided().colocations().stream()
        .filter(Colocation::explicit)
        .forEach(one -> cib.attempt("constraint " + one.id(), () -> addColocation(one)));
  }

  private void addLocations(LocationDefinition source) {
    if (!source.lifetime().isEmpty()) {
      throw new HaException("it has a lifetime, so it is left out");
    }
    List<Location> locations =
        cib.decided().locations().stream().filter(one -> one.id().equals(source.id())).toList();
    List<ImportedRule> rules = ImportedRule.of(cib, source);
    for (int i = 0; i < locations.size(); i++) {
      Location location = locations.get(i);
      if (rules.isEmpty()) {
        for (int n = 0; n < location.nodes().length; n++) {
          String node = cib.decided().nodes().get(location.nodes()[n]).name();
          addLocation(source, location, node, null, location.scores()[n]);
        }
      } else {
        // For each resource, the engine has made one location of each rule, in order.
        ImportedRule rule = rules.get(i % rules.size());
        cib.attempt(
            "constraint " + source.id(),
            () -> addLocation(source, location, null, rule.translate(location), rule.score()));
      }
    }
    if (source.discovery() != null && !source.discovery().equals("always")) {
      throw new HaException(
          "resource-discovery is ignored: every host is probed, and may be chosen");
    }
  }

  private void addLocation(
      LocationDefinition source,
      Location location,
      @Nullable String node,
      @Nullable Rule rule,
      int score) {
    Role role = role(location.role().name());
    // A ban of a group holds for each member; a preference must count only once.
    long most = score <= -Score.INFINITY ? Long.MAX_VALUE : 1;
    for (ResourceDefinition owner : members(location.resource()).stream().limit(most).toList()) {
      if (role == Role.STARTED || owner.isPromotable()) {
        edit.add(
            new ResourceLocation(
                newId(source.id()),
                owner.id(),
                new LocationConstraint(node, rule, score, role),
                null));
      }
    }
  }

  private void addColocation(Colocation one) {
    if (one.attribute() != null && !one.attribute().equals("#uname")) {
      throw new HaException("resources can share a node, but not a node-attribute");
    }
    ResourceDefinition owner = owner(one.dependent());
    ResourceDefinition primary = owner(one.primary());
    if (owner != null && primary != null) {
      add(
          one.id(),
          owner,
          new AddedConstraint(
              null,
              new ColocationConstraint(
                  PacemakerCluster.name(one.primary()),
                  one.score(),
                  role(one.dependentRole().name()),
                  role(one.primaryRole().name()))));
    }
    if (!one.influence()) {
      throw new HaException("influence=false is ignored");
    }
  }

  private void addOrders(OrderDefinition order) {
    String action = Objects.requireNonNullElse(order.firstAction(), "start");
    addOrders(
        order,
        steps(order.first(), action),
        steps(order.then(), Objects.requireNonNullElse(order.thenAction(), action)));
    List<Step> before = List.of();
    boolean any = !Words.truth(order.requireAll(), true);
    for (ResourceSetDefinition set : order.sets()) {
      List<Step> steps =
          set.members().stream()
              .flatMap(id -> steps(id, Objects.requireNonNullElse(set.action(), "start")).stream())
              .toList();
      List<List<Step>> stages =
          Objects.equals(set.sequential(), false)
              ? List.of(steps)
              : steps.stream().map(List::of).toList();
      for (List<Step> stage : stages) {
        addOrders(order, before, stage);
        before = stage;
      }
      any |= Objects.equals(set.requireAll(), false);
    }
    if (any) {
      throw new HaException("require-all=false is ignored, so all must have started");
    }
  }

  private void addOrders(OrderDefinition order, List<Step> firsts, List<Step> thens) {
    for (Step first : firsts) {
      for (Step then : thens) {
        cib.attempt("constraint " + order.id(), () -> addOrder(order, first, then));
      }
    }
  }

  private void addOrder(OrderDefinition order, Step first, Step then) {
    String byScore =
        order.score() != null && Words.score(order.score()) == 0 ? "optional" : "mandatory";
    OrderKind kind =
        AttributeValue.word(OrderKind.class, Objects.requireNonNullElse(order.kind(), byScore));
    boolean symmetrical = kind != OrderKind.SERIALIZE && Words.truth(order.symmetrical(), true);
    if (symmetrical && first.action().equals("stop") && then.action().matches("stop|demote")) {
      addOrder(
          order,
          new Step(then.resource(), then.action().equals("stop") ? "start" : "promote"),
          new Step(first.resource(), "start"));
      return;
    } else if (!first.action().matches("start|promote") || !then.action().equals("start")) {
      throw new HaException("only orders from a start or a promotion to a start are supported");
    }
    ResourceDefinition owner = owner(then.resource());
    if (owner != null && owner(first.resource()) != null) {
      Role role = first.action().equals("start") ? Role.STARTED : Role.PROMOTED;
      add(
          order.id(),
          owner,
          new AddedConstraint(
              new OrderConstraint(PacemakerCluster.name(first.resource()), kind, symmetrical, role),
              null));
    }
  }

  private void addTickets(TicketDefinition ticket) {
    addTicket(ticket, ticket.resource(), ticket.role());
    ticket.sets().forEach(set -> set.members().forEach(id -> addTicket(ticket, id, set.role())));
  }

  private void addTicket(TicketDefinition ticket, @Nullable String id, @Nullable String word) {
    Role role = role(Objects.requireNonNullElse(word, "started"));
    LossPolicy policy =
        AttributeValue.word(
            LossPolicy.class,
            Objects.requireNonNullElse(
                ticket.lossPolicy(), role == Role.PROMOTED ? "demote" : "stop"));
    // Pacemaker stops a resource that needs the ticket in every role, instead of demoting it.
    LossPolicy loss =
        policy == LossPolicy.DEMOTE && role != Role.PROMOTED ? LossPolicy.STOP : policy;
    for (WorkingResource resource : resources(id)) {
      List<ResourceDefinition> members = members(resource);
      if (members.isEmpty()) {
        continue;
      }
      AddedConstraint needed =
          new AddedConstraint(null, null, new TicketConstraint(ticket.ticket(), loss, role));
      GroupMembership group = resource instanceof WorkingPrimitive ? null : members.get(0).group();
      String ofGroup = group == null ? null : GroupTickets.id(ticket.ticket(), group.name());
      if (ofGroup != null && ofGroup.length() <= MAX_ID && !ids.contains(ofGroup)) {
        // With this id it also binds the members that are added later.
        add(ofGroup, members.get(0), needed);
      } else {
        members.forEach(member -> add(ticket.id(), member, needed));
      }
    }
  }

  private void add(String id, ResourceDefinition owner, AddedConstraint constraint) {
    String name = AddedConstraint.PREFIX + newId(id);
    Overrides.apply(owner, name, constraint.format());
    edit.set(owner.id(), Map.of(name, constraint.format()));
  }

  private String newId(String wanted) {
    String valid = wanted.replaceAll("[^\\w.-]", "-").replaceFirst("^[_.-]", "c$0");
    String stem = valid.substring(0, Math.min(valid.length(), MAX_ID));
    String id = stem;
    for (int number = 2; !ids.add(id); number++) {
      id = stem + "-" + number;
    }
    return id;
  }

  private List<Step> steps(@Nullable String id, String action) {
    return resources(id).stream().map(resource -> new Step(resource, action)).toList();
  }

  /** Returns a resource, or those of a tag or template. */
  private List<WorkingResource> resources(@Nullable String id) {
    WorkingResource resource = cib.decided().find(id);
    if (id == null || resource != null) {
      return resource == null ? List.of() : List.of(resource);
    }
    Tag tag = cib.decided().tag(id);
    return tag == null
        ? List.of()
        : tag.members().stream().map(cib.decided()::find).filter(Objects::nonNull).toList();
  }

  /** Returns the imported resource that holds the constraints of this one, or null. */
  private @Nullable ResourceDefinition owner(WorkingResource resource) {
    return members(resource).stream().findFirst().orElse(null);
  }

  private List<ResourceDefinition> members(WorkingResource resource) {
    Map<String, ResourceDefinition> imported = edit.config().administered().resources();
    return PacemakerCluster.primitives(resource).stream()
        .map(one -> imported.get(one.definition().id()))
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  private static Role role(String word) {
    return word.equals("UNKNOWN") ? Role.STARTED : ResourceWords.role(word);
  }
}
