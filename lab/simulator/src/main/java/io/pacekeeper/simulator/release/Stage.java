package io.pacekeeper.simulator.release;

import io.pacekeeper.core.admin.SetTicket;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.AtMostOneActive;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.NothingStartsWhileUnclean;
import io.pacekeeper.simulator.invariant.TokensGrow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A simulated cluster with its defaults, and what its services and its administrator see. */
final class Stage {
  /** Longer than any lease, drain or lock in these lives. */
  static final Duration PATIENCE = Duration.ofMinutes(3);

  final SimulatedCluster cluster;
  final ObservedCalls observed = new ObservedCalls();

  /** The caller has the history keep the observed calls, after what judges by them. */
  Stage(long seed) {
    cluster = new SimulatedCluster(SimulationOptions.defaults(List.of()), new SeededRandom(seed));
    cluster.history().omit(DecisionsCanBeRepeated.class); // It is slow, and other lives check it.
    // It takes the promotion of a numbered instance for a second start. KindJudge stands in.
    cluster.history().omit(AtMostOneActive.class);
    cluster.supervise(false);
  }

  void start(Node node) {
    Release release = node.release();
    // These invariants know one promotion for each id, in an order after that of the start.
    if (release.services().values().stream().anyMatch(Stage::promotesOtherwise)) {
      cluster.history().omit(NothingStartsWhileUnclean.class);
      cluster.history().omit(TokensGrow.class);
    }
    cluster.deploy(node.name(), release.definitions(node.place()), release.options()).start();
  }

  private static boolean promotesOtherwise(Service service) {
    return service.has(Option.PROMOTED_MAX)
        || (service.kind().numbered() && service.kind().promotable());
  }

  void await(String otherwise, BooleanSupplier done) {
    if (!cluster.runUntil(PATIENCE, done)) {
      throw new AssertionError("Stuck: " + otherwise);
    }
  }

  void awaitJoin(Node node) {
    await(node + " does not join", () -> observed.hasJoined(node.name()));
  }

  /** Returns whether the services had only monitors for so long. */
  boolean isQuietFor(Duration time) {
    return cluster.nanos() - observed.changedNanos() >= time.toNanos();
  }

  void grantTickets() {
    for (String ticket : Option.TICKET.values) {
      cluster.administrator().attempt(new SetTicket(ticket, TicketStatus.GRANTED, true));
    }
  }

  /** Stands in for {@code pk cluster node delete}, which has no verb. */
  void delete(String node) {
    List<Transaction.Step> steps = new ArrayList<>();
    for (DocumentKey.Kind kind : DocumentKey.Kind.TRACES) {
      Stored trace = cluster.stored(new DocumentKey(kind, node));
      if (trace != null) {
        steps.add(new Transaction.Delete(trace.key(), trace.version()));
      }
    }
    cluster.store().commit(new Transaction(steps));
  }

  Outcome outcome() {
    ClusterView view = ClusterView.of(cluster.store().readAll(), cluster.wall());
    return new Outcome(
        view.cib().resources(), view.cib().options(), view.status(), observed.active());
  }
}
