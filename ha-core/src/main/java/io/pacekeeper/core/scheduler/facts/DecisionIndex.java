package io.pacekeeper.core.scheduler.facts;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Rule;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.cib.MaintenanceAdvice;
import io.pacekeeper.core.cib.MultiplyActive;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.RuleLocations;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.explain.Remedy;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers for everything in a decision, so that the stages can use arrays: nodes by name, then
 * resources by id, then orphans, which are active although no application declares them. It also
 * translates between the names of users and those of the policy engine, which contain {@code @}
 * where an id cannot.
 */
public final class DecisionIndex {
  /** On no node. */
  public static final int NOWHERE = -1;

  private static final String GROUP_SIGN = "@group";
  private static final String CLONE_SIGN = "@clone";

  public final Cib cib;
  public final ClusterOptions options;
  public final List<NodeState> nodes;
  public final List<ResourceDefinition> resources;

  /** The resources that cannot start in any order, each with its circle in words. */
  final SortedMap<String, String> circles;

  public final SortedMap<String, TicketStatus> tickets;
  public final ShardPlacement shards;
  public final ConstraintGraph graph;

  /** The nodes on which each service was last promoted, by the service's id. */
  final ListMultimap<String, LastPrimary> lastPrimaries;

  final ListMultimap<String, ReplicaScores> replicaScores;

  /** The source of each location that stands for an extended one on a single node. */
  public final IdentityHashMap<LocationConstraint, RuleLocations.Preference> preferences =
      new IdentityHashMap<>();

  /** Why nothing may start if too few nodes are online, and otherwise null. */
  public final @Nullable String lackOfMembers;

  /** The resources that are left alone because they are active twice, each with its nodes. */
  final SortedMap<String, String> activeTwice;

  private final Supplier<Optional<String>> beforeMaintenanceEnds;
  private final int declared;
  private final BitSet[] code;

  /** The living nodes that lack the code of any resource. */
  private final int[] lacking;

  private final Map<Rule, BitSet> matches = new HashMap<>();
  private final Map<String, Integer> nodeNumbers = new HashMap<>();
  private final Map<String, Integer> resourceNumbers;
  private final Map<String, Integer> orphans = new HashMap<>();
  private final List<String> orphanNames = new ArrayList<>(0);
  private final SortedMap<String, List<Integer>> groups = new TreeMap<>();

  private DecisionIndex(Cib cib, List<NodeState> nodes, List<ResourceDefinition> declared) {
    this.cib = cib;
    this.options = cib.options();
    this.circles = cib.circles();
    this.tickets = cib.tickets();
    this.shards = cib.shards();
    this.graph = cib.graph();
    this.lastPrimaries = Multimaps.index(cib.lastPrimaries(), LastPrimary::resource);
    this.replicaScores = Multimaps.index(cib.replicaScores(), ReplicaScores::resource);
    this.lackOfMembers = cib.lackOfMembers();
    this.activeTwice = MultiplyActive.with(MultipleActive.BLOCK, cib);
    this.nodes = nodes;
    this.beforeMaintenanceEnds =
        Suppliers.memoize(() -> Optional.ofNullable(MaintenanceAdvice.beforeItsEnd(nodes)));
    this.resources = declared;
    this.declared = declared.size();
    this.resourceNumbers = new HashMap<>(2 * declared.size());
    for (int n = 0; n < nodes.size(); n++) {
      nodeNumbers.put(nodes.get(n).name(), n);
    }
    for (int r = 0; r < declared.size(); r++) {
      resourceNumbers.put(declared.get(r).id(), r);
    }
    addPreferences();
    addOrphans();
    this.code = code();
    this.lacking =
        IntStream.range(0, nodes.size())
            .filter(n -> isUp(n) && code[n].cardinality() < declared.size())
            .toArray();
    graph
        .groups()
        .all()
        .forEach((name, ids) -> groups.put(name, ids.stream().map(this::resource).toList()));
  }

  public static DecisionIndex of(Cib cib) {
    List<NodeState> nodes = new ArrayList<>(cib.nodes().values());
    nodes.sort(Comparator.comparing(NodeState::name));
    List<ResourceDefinition> resources = new ArrayList<>(cib.resources().values());
    resources.sort(Comparator.comparing(ResourceDefinition::id));
    return new DecisionIndex(cib, nodes, resources);
  }

  private void addPreferences() {
    if (graph.locations().isEmpty()) {
      return;
    }
    ListMultimap<String, LocationConstraint> more = ArrayListMultimap.create();
    for (NodeState node : nodes) {
      for (RuleLocations.Preference one : graph.locations().on(node.name(), node.attributes())) {
        more.put(one.resource(), one.location());
        preferences.put(one.location(), one);
      }
    }
    resources.replaceAll(one -> DefinitionChanges.withLocations(one, more.get(one.id())));
  }

  private void addOrphans() {
    TreeSet<String> found = new TreeSet<>();
    for (NodeState node : nodes) {
      node.resources()
          .forEach((name, state) -> {
            if (state.phase().isPossiblyActive() && declared(name, state.phase()) < 0) {
              found.add(name);
            }
          });
    }
    for (String orphan : found) {
      orphans.put(orphan, resources.size());
      orphanNames.add(orphan);
      resources.add(ResourceDefinition.ofDefaults(InstanceName.resource(orphan)));
    }
  }

  /** Returns the resources that each node has code for. Nodes often share one list. */
  private BitSet[] code() {
    IdentityHashMap<Set<String>, BitSet> known = new IdentityHashMap<>();
    return nodes.stream()
        .map(node -> known.computeIfAbsent(node.agents(), this::numbers))
        .toArray(BitSet[]::new);
  }

  private BitSet numbers(Set<String> ids) {
    BitSet numbers = new BitSet();
    for (String id : ids) {
      Integer resource = resourceNumbers.get(id);
      if (resource != null) {
        numbers.set(resource);
      }
    }
    return numbers;
  }

  /** Returns whether a node has the code of a resource. */
  public boolean hasCode(int resource, int node) {
    return code[node].get(resource);
  }

  /** Returns the living nodes that lack the code of a resource. */
  public BitSet withoutCode(int resource) {
    BitSet without = new BitSet();
    for (int node : lacking) {
      if (!hasCode(resource, node)) {
        without.set(node);
      }
    }
    return without;
  }

  /** Returns the members before this one in a plain group. */
  public List<Integer> earlierMembers(int resource) {
    List<Integer> group = groupOf(resource);
    return group == null || resources.get(resource).cloning() != null
        ? List.of()
        : group.subList(0, group.indexOf(resource));
  }

  /** Returns whether a node is alive. */
  public boolean isUp(int node) {
    Membership membership = nodes.get(node).membership();
    return membership == Membership.ONLINE || membership == Membership.PENDING;
  }

  /** Returns the nodes that a constraint is for. The set must not be changed. */
  public BitSet matching(LocationConstraint location) {
    String name = location.node();
    BitSet matching =
        name == null ? matches.computeIfAbsent(location.rule(), this::matching) : new BitSet();
    if (name != null && node(name) >= 0) {
      matching.set(node(name));
    }
    return matching;
  }

  /** Returns the nodes whose attributes match a rule. */
  public BitSet matching(Rule rule) {
    BitSet matching = new BitSet();
    for (int n = 0; n < nodes.size(); n++) {
      Map<String, String> attributes = new TreeMap<>(nodes.get(n).attributes());
      attributes.put("#uname", nodeName(n));
      if (rule.matches(attributes)) {
        matching.set(n);
      }
    }
    return matching;
  }

  /** Returns the names of the orphans that were instances of a resource. */
  public List<String> orphansOf(int resource) {
    String id = resources.get(resource).id();
    return orphanNames.stream().filter(name -> InstanceName.resource(name).equals(id)).toList();
  }

  /** Returns whether a name of a resource means one of its shards. */
  public boolean isShard(int resource, String name) {
    return resources.get(resource).isSharded() && InstanceName.isNumbered(name);
  }

  public boolean isOrphan(int resource) {
    return resource >= declared;
  }

  public String nodeName(int node) {
    return nodes.get(node).name();
  }

  /** Returns the number of a node, or -1 if the name is unknown. */
  public int node(String name) {
    return nodeNumbers.getOrDefault(name, -1);
  }

  /** Returns the number of a declared resource, or -1 if the id is unknown. */
  public int resource(String id) {
    return resourceNumbers.getOrDefault(id, -1);
  }

  /** Returns the id of a resource in the graph. An orphan has none, though it may share one. */
  public String graphId(int resource) {
    return isOrphan(resource) ? "" : resources.get(resource).id();
  }

  /**
   * Returns these resources and all that constraints tie to them, transitively, within a filter.
   */
  public Set<Integer> tiedTo(List<Integer> some, Predicate<Integer> admits) {
    return ConstraintGraph.reach(
        some,
        r ->
            graph
                .ties(graphId(r), Edge.class)
                .map(edge -> resource(edge.other(graphId(r))))
                .filter(admits));
  }

  /** Returns the number of the resource with this name in the engine, or -1. */
  public int ofEngine(String engineId) {
    for (int r = declared; r < resources.size(); r++) {
      if (engineId(r).equals(engineId)) {
        return r;
      }
    }
    return resource(engineId);
  }

  /**
   * Returns the user's name for a name of the engine.
   *
   * @param definition the engine's name of the underlying definition
   */
  public String name(String engineName, String definition) {
    int number = ofEngine(definition);
    if (number >= 0) {
      return reportName(number, engineName);
    }
    int at = engineName.indexOf('@');
    String name = at < 0 ? engineName : engineName.substring(0, at);
    return engineName.contains(GROUP_SIGN) ? "group " + name : name;
  }

  /** Returns the number of a resource or an orphan, or -1 if the name is unknown. */
  public int known(String name) {
    int number = resource(name);
    return number >= 0 ? number : orphans.getOrDefault(name, -1);
  }

  /** Returns the number of the resource with this name in a report, or -1. */
  public int resource(String name, Phase phase) {
    int number = declared(name, phase);
    return number >= 0 ? number : orphans.getOrDefault(name, -1);
  }

  /**
   * Returns the declared resource that a name stands for, or -1. A possibly active instance must
   * have a number exactly if the resource is globally unique. Only an {@code UNKNOWN} instance may
   * lack its number.
   */
  private int declared(String name, Phase phase) {
    int number = resourceNumbers.getOrDefault(InstanceName.resource(name), -1);
    if (number < 0) {
      return -1;
    }
    boolean unique = resources.get(number).isGloballyUnique();
    boolean numbered = InstanceName.isNumbered(name);
    // An instance beyond the clone's maximum is an orphan, too.
    boolean fits =
        unique == numbered
            ? !numbered || InstanceName.instance(name) < instances(resources.get(number))
            : unique && phase == Phase.UNKNOWN;
    return fits || !phase.isPossiblyActive() ? number : -1;
  }

  private int instances(ResourceDefinition definition) {
    ClonePolicy cloning = definition.cloning();
    int max = cloning == null ? 0 : cloning.max();
    return max == 0 ? Math.max(1, nodes.size()) : max;
  }

  /** Returns the groups, and their members in order. */
  public SortedMap<String, List<Integer>> groups() {
    return groups;
  }

  /** Returns the resource that a constraint names, or the members of the group. */
  public List<Integer> members(String name) {
    int resource = resource(name);
    return resource >= 0 ? List.of(resource) : groups.getOrDefault(name, List.of());
  }

  /** Returns the members of the group that a resource is in, or null if it is in none. */
  public @Nullable List<Integer> groupOf(int resource) {
    GroupMembership group = resources.get(resource).group();
    return group == null ? null : groups.get(group.name());
  }

  /** Returns the clone settings that all members of a group share, or null. */
  public @Nullable ClonePolicy cloning(String group) {
    return resources.get(groups.getOrDefault(group, List.of()).get(0)).cloning();
  }

  public static String groupId(String group) {
    return group + GROUP_SIGN;
  }

  public static String cloneId(String resource) {
    return resource + CLONE_SIGN;
  }

  /** Returns the engine's name of a resource, or of each of its instances. */
  public String engineId(int resource) {
    return isOrphan(resource)
        ? String.format(Locale.ROOT, "~orphan@%06d", resource - declared)
        : resources.get(resource).id();
  }

  /** Replaces the engine's names in a text with the user's names. */
  public String inNamesOfUser(String text) {
    String said = text.replace(GROUP_SIGN, "").replace(CLONE_SIGN, "");
    for (int r = declared; r < resources.size(); r++) {
      said = said.replace(engineId(r), orphanNames.get(r - declared));
    }
    return said;
  }

  /** Returns the engine's name of a resource with all its instances. */
  public String engineTop(int resource) {
    String id = engineId(resource);
    ResourceDefinition definition = resources.get(resource);
    if (definition.cloning() == null) {
      return id;
    }
    GroupMembership group = definition.group();
    return cloneId(group == null ? id : groupId(group.name()));
  }

  /** Returns the engine's name of a resource or group that the graph knows. */
  public String engineRef(String name) {
    int resource = resource(name);
    if (resource >= 0) {
      return engineTop(resource);
    }
    return cloning(name) == null ? groupId(name) : cloneId(groupId(name));
  }

  /** Returns the engine's name for a name in a report. */
  public String engineName(int resource, String name) {
    String id = engineId(resource);
    return resources.get(resource).isGloballyUnique()
        ? InstanceName.of(id, InstanceName.instance(name))
        : id;
  }

  /** Returns the name in orders and reports for a name of the engine. */
  public String reportName(int resource, String engineName) {
    if (isOrphan(resource)) {
      return orphanNames.get(resource - declared);
    }
    return resources.get(resource).isGloballyUnique() ? engineName : resources.get(resource).id();
  }

  /** Returns the remedy that ends a maintenance, or the step that must come first. */
  public Remedy endOfMaintenance(Remedy remedy) {
    return beforeMaintenanceEnds.get().<Remedy>map(Remedy.Text::new).orElse(remedy);
  }

  /** Returns the remedy for the maintenance of a node. */
  public Remedy endOfNodeMaintenance(String node) {
    return endOfMaintenance(new Remedy.Command("pk node unmaintenance " + node + " --everybody"));
  }

  /** Returns the command that clears the failures of a resource, or of an instance's resource. */
  public Remedy cleanup(String name) {
    int r = known(InstanceName.resource(name));
    return ReportedResources.cleanup(name, r < 0 || isOrphan(r) ? null : resources.get(r));
  }
}
