package io.pacekeeper.simulator.history;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.BanResource;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.ClearMoves;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.SetTicket;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.NodeConfirmations;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedAdministrator.Step;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Happening.Command;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Administrators who forbid something, wait for the nodes as {@code pk} does, and take it back a
 * little later. What each command forbids is stated here, and not asked of the product.
 */
final class RandomCommands {
  /** The ticket that resources may need in these histories. */
  static final String TICKET = "site";

  private static final long MILLI = 1_000_000;
  private static final String OWNER = "carol";
  private static final SortedMap<String, String> UNMANAGED =
      new TreeMap<>(Map.of("is-managed", "false"));
  private static final Set<Operation> RUNNING = EnumSet.of(Operation.START, Operation.PROMOTE);
  private static final Set<Operation> CHANGES = EnumSet.complementOf(EnumSet.of(Operation.MONITOR));
  private static final Set<Operation> ALL = EnumSet.allOf(Operation.class);

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final long meanNanos;
  private final List<ResourceDefinition> definitions = new ArrayList<>();

  /** The commands that nobody has taken back, each with the test for that. */
  private final Map<Command, Predicate<DocumentChange>> inForce = new LinkedHashMap<>();

  private int issued;
  private boolean over;

  RandomCommands(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random().fork();
    definitions.addAll(cluster.options().resources().definitions());
    definitions.addAll(cluster.hosts().definitions());
    this.meanNanos = random.pick(List.of(200 * MILLI, 600 * MILLI, 1_500 * MILLI));
    cluster.store().observe(entry -> entry.changes().forEach(this::changed));
  }

  void begin() {
    cluster
        .queue()
        .after(
            random.between(0, 2 * meanNanos),
            () -> {
              if (!over) {
                issue();
                begin();
              }
            });
  }

  /** Issues no more commands. Those in force are soon taken back. */
  void end() {
    over = true;
  }

  /**
   * Grants the ticket in a new or repaired configuration, whose feature set is too low for verbs.
   */
  void grantTicket() {
    ConfigDocument config =
        Objects.requireNonNull(cluster.stored(DocumentKey.CONFIG)).as(ConfigDocument.class);
    cluster.store().write(DocumentKey.CONFIG, config.withTicket(TICKET, TicketStatus.GRANTED));
  }

  /** Issues one command. */
  void issue() {
    Set<String> nodes = new TreeSet<>(cluster.nodes().stream().map(SimulatedNode::name).toList());
    Set<String> all = ids(one -> true);
    String node = random.pick(List.copyOf(nodes));
    ResourceDefinition resource = random.pick(definitions);
    String id = resource.id();
    switch (random.below(9)) {
      case 0 ->
          claim(
              command("standby " + node, Set.of(node), all, RUNNING),
              Claimable.STANDBY,
              node,
              ofNode(node, settings -> isClaimed(settings.standby())));
      case 1 ->
          claim(
              command("maintenance " + node, Set.of(node), all, ALL),
              Claimable.NODE_MAINTENANCE,
              node,
              ofNode(node, settings -> isClaimed(settings.maintenance())));
      case 2 ->
          claim(
              command("maintenance on", nodes, all, ALL),
              Claimable.CLUSTER_MAINTENANCE,
              "cluster",
              ofDirectives(directives -> isClaimed(directives.maintenance())));
      case 3 ->
          claim(
              command("maintenance " + id, nodes, Set.of(id), ALL),
              Claimable.RESOURCE_MAINTENANCE,
              id,
              ofDirectives(directives -> isClaimed(directives.resourceMaintenance().get(id))));
      case 4 ->
          claim(
              command("disable " + id, nodes, Set.of(id), RUNNING),
              Claimable.DISABLED,
              id,
              ofDirectives(directives -> isClaimed(directives.stopped().get(id))));
      case 5 -> ban(resource, node);
      case 6 -> unmanage(id, nodes);
      default -> withdrawTicket(nodes);
    }
  }

  private void ban(ResourceDefinition resource, String node) {
    Set<String> group = ids(one -> one.equals(resource) || isLaterInGroup(one, resource));
    String id = resource.id();
    LocationConstraint banned = LocationConstraint.onNode(node, -Score.INFINITY);
    Predicate<ResourceLocation> isBan =
        one -> one.resource().equals(id) && one.location().equals(banned) && one.until() == null;
    issue(
        command("ban " + id + " " + node, Set.of(node), group, RUNNING),
        new BanResource(id, node, null),
        new ClearMoves(id, node),
        ofDirectives(directives -> directives.locations().stream().anyMatch(isBan)));
  }

  /** Bans a resource from a node by an extended location. */
  void banByRule() {
    String node = random.pick(cluster.nodes()).name();
    String id = random.pick(definitions).id();
    String name = "constraint.ban" + issued;
    String rule =
        "location score=-INFINITY resource-discovery=%s rule #uname eq %s and date lt 2999-01-01"
            .formatted(random.pick(List.of("always", "never")), node);
    issue(
        command(id + " " + rule, Set.of(node), Set.of(id), RUNNING),
        RandomConstraints.set(id, name, rule),
        RandomConstraints.set(id, name, ""),
        ofConfig(
            config -> config.overrides().values().stream().anyMatch(all -> all.containsKey(name))));
  }

  private static boolean isLaterInGroup(ResourceDefinition one, ResourceDefinition other) {
    return one.group() != null
        && other.group() != null
        && one.group().name().equals(other.group().name())
        && one.group().position() > other.group().position();
  }

  private void unmanage(String id, Set<String> nodes) {
    issue(
        command("unmanage " + id, nodes, Set.of(id), CHANGES),
        override(id, UNMANAGED),
        override(id, null),
        ofConfig(config -> UNMANAGED.equals(config.overrides().get(id))));
  }

  /** Stands in for {@code pk resource meta}, which has no verb. */
  private static Verb override(String id, @Nullable SortedMap<String, String> attributes) {
    return (view, caller) -> {
      ConfigDocument config = ClusterLookup.config(view);
      SortedMap<String, SortedMap<String, String>> all = new TreeMap<>(config.overrides());
      all.compute(id, (key, old) -> attributes);
      Stored read =
          view.stored().stream()
              .filter(one -> one.key().equals(DocumentKey.CONFIG))
              .findAny()
              .orElse(null);
      Transaction.Step write =
          Transaction.write(DocumentKey.CONFIG, read, config.withOverrides(all));
      return new Plan(List.of(write), List.of(), node -> true, null, null, null);
    };
  }

  private void withdrawTicket(Set<String> nodes) {
    TicketStatus status =
        random.pick(List.of(TicketStatus.REVOKED, TicketStatus.REVOKED, TicketStatus.STANDBY));
    if (status == TicketStatus.REVOKED) {
      // The resources may not have stopped, so nodes may be fenced.
      cluster.happen(new Happening.Fault("an administrator revokes the ticket with --force"));
    }
    Role role = random.pick(List.of(Role.STARTED, Role.STARTED, Role.PROMOTED));
    Set<String> needing =
        ids(one ->
            one.constraints().tickets().stream()
                .map(TicketConstraint::role)
                .anyMatch(role::equals));
    issue(
        command(
            "ticket " + status,
            nodes,
            needing,
            role == Role.STARTED ? RUNNING : Set.of(Operation.PROMOTE)),
        new SetTicket(TICKET, status, true),
        new SetTicket(TICKET, TicketStatus.GRANTED, true),
        ofConfig(config -> config.tickets().get(TICKET) != TicketStatus.GRANTED));
  }

  private Set<String> ids(Predicate<ResourceDefinition> which) {
    return new TreeSet<>(definitions.stream().filter(which).map(ResourceDefinition::id).toList());
  }

  private Command command(
      String text, Set<String> nodes, Set<String> resources, Set<Operation> operations) {
    return new Command("command " + ++issued + " (" + text + ")", nodes, resources, operations);
  }

  private static boolean isClaimed(@Nullable List<Claim> claims) {
    return claims != null && claims.stream().anyMatch(claim -> claim.owner().equals(OWNER));
  }

  private static Predicate<DocumentChange> ofNode(String node, Predicate<NodeDocument> holds) {
    return endsUnless(DocumentKey.node(node), NodeDocument.class, holds);
  }

  private static Predicate<DocumentChange> ofDirectives(Predicate<DirectivesDocument> holds) {
    return endsUnless(DocumentKey.DIRECTIVES, DirectivesDocument.class, holds);
  }

  private static Predicate<DocumentChange> ofConfig(Predicate<ConfigDocument> holds) {
    return endsUnless(DocumentKey.CONFIG, ConfigDocument.class, holds);
  }

  /** Returns the test whether a write ends a command that holds by this document. */
  private static <D extends Document> Predicate<DocumentChange> endsUnless(
      DocumentKey key, Class<D> type, Predicate<D> holds) {
    return written -> {
      D after = written.after() == null ? null : written.after().as(type);
      return written.key().equals(key) && (after == null || !holds.test(after));
    };
  }

  private void claim(
      Command command, Claimable state, String name, Predicate<DocumentChange> ends) {
    issue(
        command,
        new AddClaim(state, List.of(name), OWNER, "", null),
        new EndClaims(state, List.of(name), OWNER, false),
        ends);
  }

  /**
   * Writes a command, waits for the nodes that its verb names, and takes it back later.
   *
   * @param ends whether a write takes the command back
   */
  private void issue(Command command, Verb verb, Verb opposite, Predicate<DocumentChange> ends) {
    Step step =
        cluster.store().hasQuorum() && isDeclared() ? cluster.administrator().attempt(verb) : null;
    if (step == null) {
      return;
    }
    cluster.happen(new Happening.CommandIssued(command));
    inForce.put(command, ends);
    await(command, new NodeConfirmations(documents(), step.plan().confirming()), MILLI);
    long lease = cluster.options().lease().length().toNanos();
    takeBack(
        random.logBetween(50 * MILLI, 2 * lease), () -> cluster.administrator().attempt(opposite));
  }

  /** A command says nothing about resources that the cluster does not know yet. */
  private boolean isDeclared() {
    Stored stored = cluster.stored(DocumentKey.CONFIG);
    ConfigDocument config = stored == null ? null : stored.as(ConfigDocument.class);
    return config != null && !config.applications().isEmpty();
  }

  private void takeBack(long afterNanos, Runnable write) {
    cluster
        .queue()
        .after(
            afterNanos,
            () -> {
              if (cluster.store().hasQuorum()) {
                write.run();
              } else {
                takeBack(100 * MILLI, write);
              }
            });
  }

  private void await(Command command, NodeConfirmations nodes, long pause) {
    if (!inForce.containsKey(command)) {
      return;
    }
    if (cluster.store().hasQuorum()) {
      nodes.update(documents(), cluster.nanos(), cluster.nanos(), cluster.wall());
      if (nodes.open().isEmpty()) {
        cluster.happen(new Happening.CommandSucceeded(command));
        return;
      }
    }
    cluster.queue().after(pause, () -> await(command, nodes, Math.min(2 * pause, 200 * MILLI)));
  }

  private void changed(DocumentChange change) {
    for (Command command : List.copyOf(inForce.keySet())) {
      if (inForce.getOrDefault(command, any -> false).test(change) || isDamage(change)) {
        inForce.remove(command);
        cluster.happen(new Happening.CommandUndone(command));
      }
    }
  }

  /** Without the configuration nobody knows any more what a command is about. */
  private static boolean isDamage(DocumentChange change) {
    return change.key().equals(DocumentKey.CONFIG)
        && (change.after() == null || change.after().problem() != null);
  }

  private Collection<Stored> documents() {
    return cluster.store().log().documents().values();
  }
}
