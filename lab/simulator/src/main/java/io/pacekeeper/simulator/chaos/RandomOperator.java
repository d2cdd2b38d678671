package io.pacekeeper.simulator.chaos;

import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.BanResource;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.ClearMoves;
import io.pacekeeper.core.admin.EndClaims;
import io.pacekeeper.core.admin.MoveResource;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedAdministrator.Step;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who does the daily work amid the chaos, as {@code pk} does: claims that end by themselves, moves
 * and bans that somebody forgets to take back, and requests to nodes that nobody waits for.
 */
final class RandomOperator {
  /** What is left behind ends so much after it was wanted, so that a healed cluster serves. */
  private static final int MAX_SECONDS = 20;

  private static final int MAX_ATTEMPTS = 4;
  private static final long CLEANUP_AGAIN = Duration.ofSeconds(5).toNanos();

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final SimulatedStore store;
  private @Nullable Step lastRequest;
  private int cleanups;

  RandomOperator(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.store = cluster.store();
  }

  /** Does one of these at random. */
  void strike(Chaos.Fault fault) {
    switch (fault) {
      case CLAIM -> claim();
      case MOVE -> move();
      default -> ask();
    }
  }

  /**
   * Takes back what does not end by itself; what ends soon is left for the cluster to clear. This
   * uses no verbs: they refuse damaged documents, and the configuration that was just restored.
   *
   * @param clocksAreRight whether the cluster knows when that is
   */
  void repair(boolean clocksAreRight) {
    Instant soon = clocksAreRight ? cluster.wall().plusSeconds(MAX_SECONDS) : Instant.MIN;
    Stored stored = store.log().get(DocumentKey.DIRECTIVES);
    if (stored != null) {
      DirectivesDocument wanted = stored.as(DirectivesDocument.class);
      store.write(
          DocumentKey.DIRECTIVES, wanted == null ? DirectivesDocument.EMPTY : ending(wanted, soon));
    }
    // Again, for whoever was not there, or still had an operation that did not return.
    cleanup();
    cluster.queue().after(CLEANUP_AGAIN, this::cleanup);
    cluster.queue().after(3 * CLEANUP_AGAIN, this::cleanup);
  }

  /** Has every node forget what failed there, so that what is blocked is stopped again. */
  private void cleanup() {
    for (SimulatedNode node : cluster.nodes()) {
      Instant now = node.clock().now().wall();
      NodeRequest request =
          new NodeRequest("r" + ++cleanups, NodeRequest.Kind.CLEANUP, null, "", "somebody", now);
      store.write(DocumentKey.requests(node.name()), new RequestsDocument(List.of(request)));
    }
  }

  private static DirectivesDocument ending(DirectivesDocument wanted, Instant soon) {
    DirectivesDocument left = DirectivesDocument.EMPTY;
    left = left.withMaintenance(ending(wanted.maintenance(), soon), note());
    for (String resource : wanted.resourceMaintenance().keySet()) {
      left =
          left.withResourceMaintenance(
              resource, ending(wanted.resourceMaintenance().get(resource), soon), note());
    }
    for (String resource : wanted.stopped().keySet()) {
      left = left.withStopped(resource, ending(wanted.stopped().get(resource), soon), note());
    }
    return left.withLocations(
        wanted.locations().stream().filter(of -> endsBy(of.until(), soon)).toList(), note());
  }

  private static List<Claim> ending(@Nullable List<Claim> claims, Instant soon) {
    return claims == null
        ? List.of()
        : claims.stream().filter(claim -> endsBy(claim.until(), soon)).toList();
  }

  private static boolean endsBy(@Nullable Instant until, Instant soon) {
    return until != null && !until.isAfter(soon);
  }

  private static ChangeNote note() {
    return new ChangeNote("somebody", "pk", Instant.EPOCH);
  }

  /** Returns how long something is wanted, or null for ever. */
  private @Nullable Duration length() {
    return random.chance(0.7) ? Duration.ofMillis(random.between(1, MAX_SECONDS * 1000L)) : null;
  }

  /** Wants something left alone, stopped or empty for a while, or takes that back. */
  private void claim() {
    String owner = random.pick(List.of("ann", "bob"));
    Claimable state = random.pick(List.of(Claimable.values()));
    List<String> names =
        List.of(
            switch (state) {
              case DISABLED, RESOURCE_MAINTENANCE -> resource();
              case STANDBY, NODE_MAINTENANCE -> node();
              case CLUSTER_MAINTENANCE -> "cluster";
            });
    attempt(
        random.chance(0.3)
            ? new EndClaims(state, names, owner, random.chance(0.7))
            : new AddClaim(state, names, owner, "somebody wants it", length()));
  }

  /** Moves a resource to a node, keeps it away from one, or takes that back. */
  private void move() {
    if (random.chance(0.2)) {
      attempt(new ClearMoves(resource(), null));
    } else if (random.chance(0.6)) {
      insist(() -> attempt(new MoveResource(resource(), node(), true, length())));
    } else {
      attempt(new BanResource(resource(), node(), length()));
    }
  }

  /** Asks a node for something. Sometimes the last request is withdrawn first. */
  private void ask() {
    if (lastRequest != null && random.chance(0.3)) {
      cluster.administrator().undo(lastRequest);
    }
    lastRequest = insist(() -> ask(node()));
  }

  private @Nullable Step ask(String node) {
    NodeRequest.Kind kind = random.pick(List.of(NodeRequest.Kind.values()));
    boolean all = kind != NodeRequest.Kind.RUN && random.chance(0.3);
    String operation = random.pick(List.of("stop", "stop", "monitor", "start"));
    Verb verb = new AskNodes(kind, all ? null : resource(), node, operation);
    happen(verb.toString());
    Instant now = random.chance(0.8) ? cluster.node(node).clock().now().wall() : cluster.wall();
    return cluster.administrator().attempt(verb, now);
  }

  /** Tries other nodes and resources after a refusal, which is common amid faults. */
  private static @Nullable Step insist(Supplier<@Nullable Step> attempt) {
    Step step = null;
    for (int i = 0; i < MAX_ATTEMPTS && step == null; i++) {
      step = attempt.get();
    }
    return step;
  }

  private @Nullable Step attempt(Verb verb) {
    happen(verb.toString());
    return cluster.administrator().attempt(verb);
  }

  private String resource() {
    return random.pick(cluster.options().resourceNames());
  }

  private String node() {
    return random.pick(cluster.nodes()).name();
  }

  private void happen(String what) {
    cluster.happen(new Happening.Fault(what));
  }
}
