package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.NodeHealth;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.constraint.DetailedColocation;
import io.pacekeeper.core.constraint.HeldOrder;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.HealthOptions;
import io.pacekeeper.core.document.HealthStrategy;
import io.pacekeeper.core.document.PlacementOptions;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.policy.model.Attribute;
import io.pacekeeper.core.policy.model.AttributeSet;
import io.pacekeeper.core.policy.model.CloneDefinition;
import io.pacekeeper.core.policy.model.ClusterHeader;
import io.pacekeeper.core.policy.model.ConstraintDefinition;
import io.pacekeeper.core.policy.model.GroupDefinition;
import io.pacekeeper.core.policy.model.LocationDefinition;
import io.pacekeeper.core.policy.model.NodeDefinition;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.model.PrimitiveDefinition;
import io.pacekeeper.core.policy.model.TicketDefinition;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Translates the cluster's options, resources and constraints into the policy engine's model, which
 * is that of Pacemaker's CIB. Resources that the cluster must leave alone become unmanaged.
 *
 * <p>The engine gets the constraints rather than the edges of the {@code ConstraintGraph}, because
 * an order between two groups has an edge for each pair of members, and a score must count only
 * once.
 *
 * <p>See {@code docs/design/scheduler.md#why-the-engine-follows-pacemaker}.
 */
public final class EngineInput {
  /** The id prefix of the bans that prevent starts while members are missing. */
  public static final String MIN_MEMBERS = "min-members";

  /** The id prefix of the bans that keep a group from being promoted. */
  public static final String UNPROMOTED = "unpromoted";

  /** The id prefix of the bans of promotions without a ticket. */
  public static final String NO_TICKET = "no-ticket";

  /** The id prefix of the bans that keep a resource away from a pinned one. */
  public static final String PINNED = "pinned";

  /** The id prefix of a ban from a node that lacks the code of an earlier member. */
  public static final String NO_MEMBER = "no-member";

  private static final String FEATURE_SET = "3.19.7";
  private static final ClusterHeader HEADER =
      new ClusterHeader(true, null, FEATURE_SET, null, false);
  private static final String STANDARD = "ocf";
  private static final String PROVIDER = "pacekeeper";
  private static final String TYPE = "Service";
  private static final Map<String, String> ATTRIBUTES =
      Map.of("class", STANDARD, "provider", PROVIDER, "type", TYPE);

  private final DecisionIndex decisionIndex;
  private final ReportedResources reported;
  private final EnginePins pins;
  private final BannedFollowers followers;
  private final List<ConstraintDefinition> constraints = new ArrayList<>();
  private final IndependentResources independent;
  private final Map<BitSet, List<String>> nodeNames = new HashMap<>();
  private final @Nullable Map<String, LocationConstraint> origins;

  private EngineInput(
      DecisionIndex decisionIndex,
      ReportedResources reported,
      IndependentResources independent,
      @Nullable Map<String, LocationConstraint> origins) {
    this.decisionIndex = decisionIndex;
    this.reported = reported;
    this.pins = new EnginePins(decisionIndex, reported);
    this.followers = new BannedFollowers(decisionIndex, reported);
    this.origins = origins;
    this.independent = independent;
  }

  /**
   * Returns the definitions for the engine, without the state of the nodes.
   *
   * @param origins receives the location constraint behind each of the engine's constraints, by its
   *     id; null if it is not needed
   */
  static PolicyInput of(
      DecisionIndex decisionIndex,
      ReportedResources reported,
      IndependentResources independent,
      @Nullable Map<String, LocationConstraint> origins) {
    EngineInput input = new EngineInput(decisionIndex, reported, independent, origins);
    List<io.pacekeeper.core.policy.model.ResourceDefinition> resources = input.resources();
    input.addConstraints();
    return new PolicyInput(
        HEADER,
        List.of(input.options()),
        input.nodes(),
        resources,
        input.constraints,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  private List<NodeDefinition> nodes() {
    List<NodeDefinition> nodes = new ArrayList<>();
    for (int n = 0; n < decisionIndex.nodes.size(); n++) {
      String name = decisionIndex.nodeName(n);
      nodes.add(
          new NodeDefinition(
              name,
              name,
              "member",
              null,
              List.of(),
              utilization(name + "-utilization", pins.capacity(n))));
    }
    return nodes;
  }

  private AttributeSet options() {
    List<Attribute> options = new ArrayList<>();
    options.add(
        new Attribute(
            "symmetric-cluster", Boolean.toString(decisionIndex.options.symmetricCluster())));
    options.add(new Attribute("stop-all-resources", Boolean.toString(stopsAll())));
    // The lease does the fencing. The scheduler, not the engine, makes starts wait for it.
    options.add(new Attribute("stonith-enabled", "false"));
    options.add(new Attribute("enable-startup-probes", "false"));
    TransitionOptions transition = decisionIndex.options.transition();
    if (transition.shutdownLock()) {
      options.add(new Attribute("shutdown-lock", "true"));
      long limit = transition.shutdownLockLimit().toSeconds();
      options.add(new Attribute("shutdown-lock-limit", limit + "s"));
    }
    addPlacement(decisionIndex.options.placement(), options);
    return set("cib-bootstrap-options", options);
  }

  private boolean stopsAll() {
    return decisionIndex.options.stopAllResources();
  }

  /** Returns the utilization attributes without those that are zero. */
  private static List<AttributeSet> utilization(String id, SortedMap<String, Integer> amounts) {
    List<Attribute> said = new ArrayList<>();
    amounts.forEach((name, amount) -> said.add(new Attribute(name, Integer.toString(amount))));
    return said.isEmpty() ? List.of() : List.of(set(id, said));
  }

  private static AttributeSet set(String id, List<Attribute> attributes) {
    return new AttributeSet(id, 0, List.of(), attributes);
  }

  /** Returns the resources by id and group name, with the orphans last. */
  private List<io.pacekeeper.core.policy.model.ResourceDefinition> resources() {
    Map<String, io.pacekeeper.core.policy.model.ResourceDefinition> byName = new TreeMap<>();
    for (Map.Entry<String, List<Integer>> group : decisionIndex.groups().entrySet()) {
      if (!independent.contains(group.getValue().getFirst())) {
        byName.put(group.getKey(), group(group.getKey(), group.getValue()));
      }
    }
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      ClonePolicy cloning = decisionIndex.resources.get(r).cloning();
      if (decisionIndex.groupOf(r) == null && !independent.contains(r)) {
        PrimitiveDefinition primitive = primitive(r);
        // A group may have the same name, and then comes first.
        byName.put(
            primitive.id() + ' ',
            cloning == null ? primitive : clone(cloning, List.of(r), meta(r), primitive));
      }
    }
    return new ArrayList<>(byName.values());
  }

  private io.pacekeeper.core.policy.model.ResourceDefinition group(
      String name, List<Integer> members) {
    int priority = 0;
    boolean tolerant = true;
    List<PrimitiveDefinition> primitives = new ArrayList<>();
    for (int member : members) {
      priority = Math.max(priority, decisionIndex.resources.get(member).priority());
      tolerant &= decisionIndex.resources.get(member).needs().allowUnhealthyNodes();
      primitives.add(primitive(member));
    }
    String id = DecisionIndex.groupId(name);
    List<Attribute> meta = new ArrayList<>();
    meta.add(new Attribute("priority", Integer.toString(priority)));
    if (tolerant) {
      meta.add(new Attribute("allow-unhealthy-nodes", "true"));
    }
    GroupDefinition group =
        new GroupDefinition(id, Map.of(), List.of(set(id, meta)), List.of(), List.of(), primitives);
    ClonePolicy cloning = decisionIndex.cloning(name);
    return cloning == null ? group : clone(cloning, members, new ArrayList<>(meta), group);
  }

  /**
   * Returns a clone.
   *
   * @param meta its meta-attributes other than the clone settings
   */
  private CloneDefinition clone(
      ClonePolicy cloning,
      List<Integer> members,
      List<Attribute> meta,
      io.pacekeeper.core.policy.model.ResourceDefinition child) {
    if (cloning.max() > 0) {
      int most =
          cloning.globallyUnique()
              ? cloning.max()
              : reported.room(cloning.max(), members, decisionIndex);
      meta.add(new Attribute("clone-max", Integer.toString(most)));
    }
    meta.add(new Attribute("clone-node-max", Integer.toString(cloning.nodeMax())));
    meta.add(new Attribute("clone-min", Integer.toString(cloning.min())));
    meta.add(new Attribute("interleave", Boolean.toString(cloning.interleave())));
    if (cloning.ordered()) {
      // A group inherits this, and false would start its members in any order.
      meta.add(new Attribute("ordered", "true"));
    }
    meta.add(new Attribute("globally-unique", Boolean.toString(cloning.globallyUnique())));
    PromotionPolicy promotion = cloning.promotion();
    if (promotion != null) {
      meta.add(new Attribute("promotable", "true"));
      meta.add(new Attribute("promoted-max", Integer.toString(promotion.max())));
      meta.add(new Attribute("promoted-node-max", Integer.toString(promotion.nodeMax())));
    }
    String id = DecisionIndex.cloneId(child.id());
    return new CloneDefinition(
        id, false, Map.of(), List.of(set(id, meta)), List.of(), List.of(), child);
  }

  private PrimitiveDefinition primitive(int r) {
    String id = decisionIndex.engineId(r);
    return new PrimitiveDefinition(
        id,
        STANDARD,
        PROVIDER,
        TYPE,
        ATTRIBUTES,
        List.of(set(id, meta(r))),
        List.of(),
        utilization(id + "-utilization", decisionIndex.resources.get(r).needs().utilization()),
        List.of());
  }

  private List<Attribute> meta(int r) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    ResourceStatus status = reported.of(r);
    List<Attribute> meta = new ArrayList<>();
    // If a resource is active on several nodes, none is preferred, as in Pacemaker.
    int stickiness = Math.max(0, definition.stickiness());
    meta.add(new Attribute("resource-stickiness", Integer.toString(stickiness)));
    if (definition.priority() != 0) {
      meta.add(new Attribute("priority", Integer.toString(definition.priority())));
    }
    if (status.hold() != null) {
      meta.add(new Attribute("is-managed", "false"));
    }
    if (definition.targetRole() == TargetRole.STOPPED
        || status.stopped() != null
        || decisionIndex.isOrphan(r)) {
      meta.add(new Attribute("target-role", "Stopped"));
    } else if (definition.targetRole() == TargetRole.UNPROMOTED) {
      meta.add(new Attribute("target-role", word(Role.UNPROMOTED)));
    }
    if (definition.needs().allowUnhealthyNodes()) {
      meta.add(new Attribute("allow-unhealthy-nodes", "true"));
    }
    if (definition.handling().multipleActive() == MultipleActive.STOP_ONLY) {
      meta.add(new Attribute("multiple-active", "stop_only"));
    }
    if (definition.group() != null && followers.contain(r)) {
      meta.add(new Attribute("critical", "false")); // The earlier members stay.
    }
    if (definition.migrationThreshold() > 0) {
      meta.add(
          new Attribute("migration-threshold", Integer.toString(definition.migrationThreshold())));
    }
    return meta;
  }

  private void addConstraints() {
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      if (independent.contains(r)) {
        continue;
      }
      ResourceDefinition definition = decisionIndex.resources.get(r);
      for (LocationConstraint location : definition.locations()) {
        addLocation(r, location);
      }
      addLocation("location", r, decisionIndex.withoutCode(r), -Score.INFINITY, Role.STARTED);
      String id = decisionIndex.graphId(r);
      List<DetailedColocation> colocations = decisionIndex.graph.colocationsOf(id);
      if (!colocations.isEmpty()) {
        addBansOfEarlierMembers(r);
      }
      if (decisionIndex.lackOfMembers != null) {
        banWhereInactive(r);
      }
      for (TicketConstraint ticket : definition.constraints().tickets()) {
        addTicket(r, ticket);
      }
      if (definition.group() != null && definition.targetRole() == TargetRole.UNPROMOTED) {
        // A group is promoted as a whole, so the target role of one member holds for all.
        banPromotion(UNPROMOTED, r);
      }
      for (DetailedColocation colocation : colocations) {
        addColocation(r, colocation);
      }
      // Of several orders after the same resource the engine takes the first: the strongest.
      List<OrderConstraint> orders = new ArrayList<>(decisionIndex.graph.ordersOf(id));
      orders.sort(Comparator.comparing(OrderConstraint::kind));
      for (OrderConstraint order : orders) {
        addOrder(new HeldOrder(id, ActionOrder.of(order)));
      }
    }
    decisionIndex.graph.extendedOrders().forEach(this::addOrder);
    for (EnginePins.Ban ban : pins.bans()) {
      addLocation(PINNED, ban.resource(), ban.nodes(), -Score.INFINITY, ban.role());
    }
  }

  private String nextId(String kind) {
    return kind + "-" + constraints.size();
  }

  /**
   * Copies the bans of a group's earlier members to member {@code r}. For example, the first member
   * is banned from node1, and {@code r} must run beside a database. When the engine places the
   * database, it considers the bans of {@code r}, but not those of the other members. Without the
   * copied ban it could, like Pacemaker, put the database on node1, where the group cannot run.
   */
  private void addBansOfEarlierMembers(int r) {
    for (int member : decisionIndex.earlierMembers(r)) {
      addLocation(NO_MEMBER, r, decisionIndex.withoutCode(member), -Score.INFINITY, Role.STARTED);
      decisionIndex.resources.get(member).locations().stream()
          .filter(location -> location.score() <= -Score.INFINITY)
          .forEach(ban -> addLocation(r, ban));
    }
  }

  private void addLocation(int r, LocationConstraint location) {
    boolean admits = location.score() == 0 && location.role() == Role.STARTED;
    if (admits && decisionIndex.options.symmetricCluster() && decisionIndex.groupOf(r) != null) {
      return; // It would only clutter the explanation.
    }
    int before = constraints.size();
    addLocation("location", r, decisionIndex.matching(location), location.score(), location.role());
    for (int i = before; origins != null && i < constraints.size(); i++) {
      origins.put(constraints.get(i).id(), location);
    }
  }

  private void addLocation(String kind, int r, BitSet nodes, int score, Role role) {
    if (!nodes.isEmpty()) {
      constraints.add(
          new LocationDefinition(
              nextId(kind),
              decisionIndex.engineTop(r),
              null,
              null,
              Score.format(score),
              role == Role.STARTED ? null : word(role),
              null,
              List.of(),
              List.of(),
              List.of(),
              nodeNames.computeIfAbsent(nodes, this::names)));
    }
  }

  private List<String> names(BitSet nodes) {
    return List.copyOf(nodes.stream().mapToObj(decisionIndex::nodeName).toList());
  }

  private BitSet allNodes() {
    BitSet all = new BitSet();
    all.set(0, decisionIndex.nodes.size());
    return all;
  }

  /** Keeps a resource from being stopped for a move that could not be finished. */
  private void banWhereInactive(int r) {
    // A ban of one member holds for its group, so a group may stay wherever a member is.
    List<Integer> group = decisionIndex.groupOf(r);
    if (group != null && group.get(0) != r) {
      return;
    }
    BitSet inactive = allNodes();
    for (int member : group == null ? List.of(r) : group) {
      reported.of(member).active().forEach(place -> inactive.clear(place.node()));
    }
    addLocation(MIN_MEMBERS, r, inactive, -Score.INFINITY, Role.STARTED);
  }

  private void banPromotion(String kind, int r) {
    addLocation(kind, r, allNodes(), -Score.INFINITY, Role.PROMOTED);
  }

  /**
   * The engine sees only missing tickets. {@link ReportedResources} handles the loss policy freeze,
   * and the DC handles fence.
   */
  private void addTicket(int r, TicketConstraint ticket) {
    boolean frozen = ticket.lossPolicy() == LossPolicy.FREEZE && reported.of(r).hold() != null;
    if (frozen || decisionIndex.tickets.get(ticket.ticket()) == TicketStatus.GRANTED) {
      return;
    }
    if (ticket.role() == Role.PROMOTED && ticket.lossPolicy() != LossPolicy.STOP) {
      banPromotion(NO_TICKET, r);
    } else {
      constraints.add(
          new TicketDefinition(
              nextId("ticket"),
              decisionIndex.engineTop(r),
              null,
              null,
              ticket.ticket(),
              "stop",
              List.of(),
              List.of()));
    }
  }

  private void addColocation(int r, DetailedColocation detailed) {
    ColocationConstraint colocation = detailed.basic();
    String with = decisionIndex.engineRef(colocation.with());
    boolean counts = reported.supposed().hasSay(r, colocation);
    // The colocation of a member also places the rest of its group, so it cannot be left out.
    if (!reported.stuck().staysWithout(r, colocation.with())
        && (counts || decisionIndex.groupOf(r) != null)) {
      boolean influences = counts && !followers.include(r) && !onlyFollows(r, colocation);
      constraints.add(
          detailed.forEngine(nextId("colocation"), decisionIndex.engineTop(r), with, influences));
    }
  }

  /**
   * Returns whether a colocation ties a job to the service that declares it. Such a job must not
   * influence where the service runs. Its bans, or nodes that lack its code, would otherwise move
   * the service, or promote a replica that is behind.
   */
  private boolean onlyFollows(int r, ColocationConstraint colocation) {
    return colocation.with().equals(decisionIndex.resources.get(r).handling().service());
  }

  private void addOrder(HeldOrder held) {
    if (!reported.hasMet(held.order(), decisionIndex)
        && !reported.stuck().staysWithout(held)
        && !new PromotionQuorum(decisionIndex, reported).rests(held)) {
      constraints.add(
          held.order().forEngine(nextId("order"), held.holder(), decisionIndex::engineRef));
    }
  }

  private static String word(Role role) {
    return role.name().charAt(0) + role.name().substring(1).toLowerCase(Locale.ROOT);
  }

  /** Adds the options about capacity and health that differ from their defaults. */
  private static void addPlacement(PlacementOptions options, List<Attribute> said) {
    if (options.countsCapacity()) {
      said.add(new Attribute("placement-strategy", AttributeValue.wordOf(options.strategy())));
    }
    HealthOptions health = options.health();
    if (health.strategy() != HealthStrategy.NONE) {
      NodeHealth.engineOptions(health)
          .forEach((name, value) -> said.add(new Attribute(name, value)));
    }
  }
}
