package io.pacekeeper.simulator.history;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.NodeConfirmations;
import io.pacekeeper.testkit.invariant.Happening;
import io.pacekeeper.testkit.invariant.Happening.Command;
import io.pacekeeper.testkit.simulation.SeededRandom;
import io.pacekeeper.testkit.simulation.SimulatedCluster;
import io.pacekeeper.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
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
  private static final ChangeNote NOTE = new ChangeNote("carol", "pk", Instant.EPOCH);
  private static final List<Claim> CLAIMS = List.of(new Claim("carol", "", Instant.EPOCH, null));
  private static final Set<Operation> RUNNING = EnumSet.of(Operation.START, Operation.PROMOTE);
  private static final Set<Operation> CHANGES = EnumSet.complementOf(EnumSet.of(Operation.MONITOR));
  private static final Set<Operation> ALL = EnumSet.allOf(Operation.class);

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final long meanNanos;
  private final List<ResourceDefinition> definitions = new ArrayList<>();

  /** The commands that nobody has taken back, each with the test for that. */
  private final Map<Command, Predicate<Happening.Change>> inForce = new LinkedHashMap<>();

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

  /** Grants the ticket, which a new or repaired configuration does not. */
  void grantTicket() {
    write(
        DocumentKey.CONFIG,
        ConfigDocument.EMPTY,
        (config, on) -> config.withTicket(TICKET, TicketStatus.GRANTED),
        true);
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
          issue(
              command("standby " + node, Set.of(node), all, RUNNING),
              DocumentKey.node(node),
              NodeDocument.EMPTY,
              (before, on) -> before.withStandby(claims(on), NOTE),
              settings -> settings.standby().equals(CLAIMS));
      case 1 ->
          issue(
              command("maintenance " + node, Set.of(node), all, ALL),
              DocumentKey.node(node),
              NodeDocument.EMPTY,
              (before, on) -> before.withMaintenance(claims(on), NOTE),
              settings -> settings.maintenance().equals(CLAIMS));
      case 2 ->
          direct(
              command("maintenance on", nodes, all, ALL),
              (before, on) -> before.withMaintenance(claims(on), NOTE),
              directives -> directives.maintenance().equals(CLAIMS));
      case 3 ->
          direct(
              command("maintenance " + id, nodes, Set.of(id), ALL),
              (before, on) -> before.withResourceMaintenance(id, claims(on), NOTE),
              directives -> CLAIMS.equals(directives.resourceMaintenance().get(id)));
      case 4 ->
          direct(
              command("disable " + id, nodes, Set.of(id), RUNNING),
              (before, on) -> before.withStopped(id, claims(on), NOTE),
              directives -> CLAIMS.equals(directives.stopped().get(id)));
      case 5 -> ban(resource, node);
      case 6 -> unmanage(id, nodes);
      default -> withdrawTicket(nodes);
    }
  }

  private void ban(ResourceDefinition resource, String node) {
    Set<String> group = ids(one -> one.equals(resource) || isLaterInGroup(one, resource));
    ResourceLocation ban =
        new ResourceLocation(
            "ban-" + issued, resource.id(), LocationConstraint.onNode(node, -Score.INFINITY), null);
    direct(
        command("ban " + resource.id() + " " + node, Set.of(node), group, RUNNING),
        (before, on) -> {
          List<ResourceLocation> locations = new ArrayList<>(before.locations());
          locations.remove(ban);
          locations.addAll(on ? List.of(ban) : List.of());
          return before.withLocations(locations, NOTE);
        },
        directives -> directives.locations().contains(ban));
  }

  private static boolean isLaterInGroup(ResourceDefinition one, ResourceDefinition other) {
    return one.group() != null
        && other.group() != null
        && one.group().name().equals(other.group().name())
        && one.group().position() > other.group().position();
  }

  private void unmanage(String id, Set<String> nodes) {
    SortedMap<String, String> unmanaged = new TreeMap<>(Map.of("is-managed", "false"));
    issue(
        command("unmanage " + id, nodes, Set.of(id), CHANGES),
        DocumentKey.CONFIG,
        ConfigDocument.EMPTY,
        (before, on) -> {
          SortedMap<String, SortedMap<String, String>> all = new TreeMap<>(before.overrides());
          all.compute(id, (key, old) -> on ? unmanaged : null);
          return before.withOverrides(all);
        },
        config -> unmanaged.equals(config.overrides().get(id)));
  }

  private void withdrawTicket(Set<String> nodes) {
    TicketStatus status =
        random.pick(List.of(TicketStatus.REVOKED, TicketStatus.REVOKED, TicketStatus.STANDBY));
    if (status == TicketStatus.REVOKED) {
      // Unlike pk, this does not check that the resources have stopped, so nodes may be fenced.
      cluster.happen(new Happening.Fault("an administrator revokes the ticket with --force"));
    }
    Role role = random.pick(List.of(Role.STARTED, Role.STARTED, Role.PROMOTED));
    Set<String> needing =
        ids(
            one ->
                one.constraints().tickets().stream()
                    .map(TicketConstraint::role)
                    .anyMatch(role::equals));
    issue(
        command(
            "ticket " + status,
            nodes,
            needing,
            role == Role.STARTED ? RUNNING : Set.of(Operation.PROMOTE)),
        DocumentKey.CONFIG,
        ConfigDocument.EMPTY,
        (before, on) -> before.withTicket(TICKET, on ? status : TicketStatus.GRANTED),
        config -> config.tickets().get(TICKET) != TicketStatus.GRANTED);
  }

  private Set<String> ids(Predicate<ResourceDefinition> which) {
    return new TreeSet<>(definitions.stream().filter(which).map(ResourceDefinition::id).toList());
  }

  private Command command(
      String text, Set<String> nodes, Set<String> resources, Set<Operation> operations) {
    return new Command("command " + ++issued + " (" + text + ")", nodes, resources, operations);
  }

  private static List<Claim> claims(boolean on) {
    return on ? CLAIMS : List.of();
  }

  private void direct(
      Command command,
      BiFunction<DirectivesDocument, Boolean, DirectivesDocument> change,
      Predicate<DirectivesDocument> holds) {
    issue(command, DocumentKey.DIRECTIVES, DirectivesDocument.EMPTY, change, holds);
  }

  /**
   * Writes a command, waits for the nodes, and takes it back later.
   *
   * @param change returns the document with the command in force, or without it
   * @param holds whether the command is in force in a document
   */
  private <D extends Document> void issue(
      Command command,
      DocumentKey key,
      D absent,
      BiFunction<D, Boolean, D> change,
      Predicate<D> holds) {
    if (!cluster.store().hasQuorum() || !isDeclared()) {
      return;
    }
    cluster.happen(new Happening.CommandIssued(command));
    if (!write(key, absent, change, true)) {
      return;
    }
    inForce.put(
        command,
        written -> {
          D after = written.after() == null ? null : read(written.after(), absent);
          return written.key().equals(key) && (after == null || !holds.test(after));
        });
    await(command, new NodeConfirmations(documents(), command.nodes()::contains), MILLI);
    long lease = cluster.options().lease().length().toNanos();
    takeBack(random.logBetween(50 * MILLI, 2 * lease), () -> write(key, absent, change, false));
  }

  /** {@code pk} refuses commands about resources that the cluster does not know. */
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

  private void changed(Happening.Change change) {
    for (Command command : List.copyOf(inForce.keySet())) {
      if (inForce.getOrDefault(command, any -> false).test(change) || isDamage(change)) {
        inForce.remove(command);
        cluster.happen(new Happening.CommandUndone(command));
      }
    }
  }

  /** Without the configuration nobody knows any more what a command is about. */
  private static boolean isDamage(Happening.Change change) {
    return change.key().equals(DocumentKey.CONFIG)
        && (change.after() == null || change.after().problem() != null);
  }

  private <D extends Document> boolean write(
      DocumentKey key, D absent, BiFunction<D, Boolean, D> change, boolean on) {
    Stored stored = cluster.stored(key);
    D before =
        stored != null ? read(stored, absent) : key.equals(DocumentKey.CONFIG) ? null : absent;
    if (before != null) {
      cluster.store().write(key, change.apply(before, on));
    }
    return before != null;
  }

  @SuppressWarnings("unchecked")
  private static <D extends Document> @Nullable D read(Stored stored, D sample) {
    return stored.as((Class<D>) sample.getClass());
  }

  private Collection<Stored> documents() {
    return cluster.store().log().documents().values();
  }
}
