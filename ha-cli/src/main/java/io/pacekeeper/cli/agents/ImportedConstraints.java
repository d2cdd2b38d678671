package io.pacekeeper.cli.agents;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.ResourceSets;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.GroupTickets;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.constraint.HeldOrder;
import io.pacekeeper.core.constraint.RuleLocation;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.policy.model.ConstraintDefinition;
import io.pacekeeper.core.policy.model.LocationDefinition;
import io.pacekeeper.core.policy.model.OrderDefinition;
import io.pacekeeper.core.policy.model.ResourceSetDefinition;
import io.pacekeeper.core.policy.model.Tag;
import io.pacekeeper.core.policy.model.TicketDefinition;
import io.pacekeeper.core.policy.rule.Rule;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.Discovery;
import io.pacekeeper.core.policy.working.Location;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.time.ZoneId;
import java.util.HashMap;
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
          if (location.discovery() == Discovery.ALWAYS) {
            addLocation(source, location, node, location.scores()[n]);
          } else {
            addRule(source, location, RuleText.ofNode(node), location.scores()[n], null);
          }
        }
      } else {
        // For each resource, the engine has made one location of each rule, in order.
        ImportedRule rule = rules.get(i % rules.size());
        cib.attempt(
            "constraint " + source.id(),
            () -> addRule(source, location, rule.translate(), rule.score(), rule.scoreAttribute()));
      }
    }
  }

  private void addRule(
      LocationDefinition source,
      Location location,
      Rule rule,
      int score,
      @Nullable String attribute) {
    Role role = role(location.role().name());
    ResourceDefinition owner = owner(location.resource());
    if (owner == null || (role != Role.STARTED && !owner.isPromotable())) {
      return;
    }
    ZoneId zone = cib.decided().time().zone();
    RuleLocation imported = new RuleLocation(rule, score, attribute, role, Discovery.ALWAYS, zone);
    try {
      imported = new RuleLocation(rule, score, attribute, role, location.discovery(), zone);
    } catch (IllegalArgumentException e) {
      cib.unsupported().add("constraint " + source.id() + ": " + e.getMessage());
    }
    add(source.id(), location.resource(), imported);
  }

  private void addLocation(LocationDefinition source, Location location, String node, int score) {
    Role role = role(location.role().name());
    // A ban of a group holds for each member; a preference must count only once. The others
    // need a 0 if the cluster is not symmetric.
    boolean ban = score <= -Score.INFINITY;
    boolean all = ban || !edit.config().options().symmetricCluster();
    List<ResourceDefinition> members = members(location.resource());
    for (int i = 0; i < members.size() && (all || i == 0); i++) {
      ResourceDefinition owner = members.get(i);
      if (role == Role.STARTED || owner.isPromotable()) {
        edit.add(
            new ResourceLocation(
                newId(source.id()),
                owner.id(),
                new LocationConstraint(node, null, ban || i == 0 ? score : 0, role),
                null));
      }
    }
  }

  private void addColocation(Colocation one) {
    if (owner(one.primary()) != null) {
      add(
          one.id(),
          one.dependent(),
          new DetailedColocation(
              new ColocationConstraint(
                  PacemakerCluster.name(one.primary()),
                  one.score(),
                  role(one.dependentRole().name()),
                  role(one.primaryRole().name())),
              Objects.requireNonNullElse(one.attribute(), RuleText.NODE_NAME),
              one.influence()));
    }
  }

  private void addOrders(OrderDefinition order) {
    String byScore =
        order.score() != null && Words.score(order.score()) == 0 ? "optional" : "mandatory";
    OrderKind kind =
        AttributeValue.word(OrderKind.class, Objects.requireNonNullElse(order.kind(), byScore));
    String action = Objects.requireNonNullElse(order.firstAction(), "start");
    List<ResourceSetDefinition> sets =
        order.sets().isEmpty()
            ? List.of(
                side(order.first(), action),
                side(order.then(), Objects.requireNonNullElse(order.thenAction(), action)))
            : order.sets();
    Map<String, WorkingResource> named = new HashMap<>();
    List<ResourceSetDefinition> resolved = sets.stream().map(set -> resolved(set, named)).toList();
    for (HeldOrder held :
        ResourceSets.orders(resolved, kind, Words.truth(order.symmetrical(), true))) {
      cib.attempt(
          "constraint " + order.id(),
          () -> add(order.id(), Objects.requireNonNull(named.get(held.holder())), held.order()));
    }
    if (!Words.truth(order.requireAll(), true)) {
      throw new HaException("require-all=false counts only in a set: give the clone clone-min=1");
    }
  }

  private static ResourceSetDefinition side(@Nullable String id, String action) {
    return new ResourceSetDefinition(
        "",
        false,
        null,
        null,
        action,
        null,
        null,
        null,
        null,
        id == null ? List.of() : List.of(id));
  }

  /** Returns a set with the names of the imported resources, which it also adds to the map. */
  private ResourceSetDefinition resolved(
      ResourceSetDefinition set, Map<String, WorkingResource> named) {
    List<WorkingResource> members =
        set.members().stream()
            .flatMap(id -> resources(id).stream())
            .filter(one -> owner(one) != null)
            .toList();
    members.forEach(one -> named.put(PacemakerCluster.name(one), one));
    return new ResourceSetDefinition(
        set.id(),
        set.sequential(),
        set.requireAll(),
        null,
        set.action(),
        null,
        null,
        set.kind(),
        set.symmetrical(),
        members.stream().map(PacemakerCluster::name).toList());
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

  private void add(String id, WorkingResource resource, ExtendedConstraint constraint) {
    ResourceDefinition owner = owner(resource);
    if (owner != null) {
      String name = AddedConstraint.PREFIX + newId(id);
      String value = AddedConstraint.stored(constraint);
      Overrides.apply(owner, name, value);
      edit.set(
          ExtendedConstraint.isOne(name, value) ? PacemakerCluster.name(resource) : owner.id(),
          Map.of(name, value));
    }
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
