package io.pacekeeper.cli.cluster;

import static io.pacekeeper.store.ClusterClient.MAX_ATTEMPTS;

import com.google.common.collect.Lists;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.LingeringRuns;
import io.pacekeeper.core.admin.RemoveNode;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk cluster destroy}: stops the cluster and deletes it. */
@Command(
    name = "destroy",
    sortOptions = false,
    description =
        "Stops the cluster on all nodes, waits until every lease has ended, and deletes everything"
            + " except the leases, the terms of its DCs and its access lists. This cannot be"
            + " undone.")
final class ClusterDestroy implements Callable<Integer> {

  @Spec private CommandSpec spec;
  @ParentCommand private ClusterCommand parent;

  @Option(names = "--force", description = "Does not ask for confirmation.")
  private boolean force;

  @Mixin private ClusterCommand.WaitOption wait;

  @Override
  public Integer call() throws InterruptedException {
    Duration limit = wait.duration();
    try (ClusterClient client = parent.connect()) {
      PrintWriter out = spec.commandLine().getOut();
      ClusterSnapshot snapshot = ClusterSnapshot.of(client);
      snapshot.config();
      if (!force) {
        ask(client.cluster(), snapshot.nodes());
      }
      Set<String> stopping = stopAll(client, CommandAuthor.note(spec, "destroy"), out);
      new LeaseExpiryWait(client, stopping, out).await(limit, "nothing was deleted");
      new VerbRunner(spec)
          .run(client, LingeringRuns.awaitOn(node -> true, limit, "nothing was deleted"));
      ClusterSnapshot stopped = ClusterSnapshot.of(client);
      stopped.nodes(stopped.nodes()).forEach(node -> node.leftovers().ifPresent(out::println));
      delete(client, out);
      out.println("Cluster %s has been destroyed.".formatted(client.cluster()));
    }
    return ExitStatus.DONE;
  }

  private void ask(String name, SortedSet<String> nodes) {
    String answer =
        parent
            .pk()
            .prompt()
            .line(
                "This stops the cluster on %s and deletes it with its configuration. Type its name (%s) to continue: "
                    .formatted(nodes.isEmpty() ? "no node" : String.join(", ", nodes), name));
    if (answer == null) {
      throw new HaException(
          "nothing was destroyed: cannot ask for confirmation without a terminal; use --force");
    }
    if (!answer.strip().equals(name)) {
      throw new HaException("nothing was destroyed: that is not the name of the cluster");
    }
  }

  /** Asks every node to leave, and keeps other nodes from joining. */
  private static Set<String> stopAll(ClusterClient client, ChangeNote note, PrintWriter out) {
    Set<String> stopping = new LinkedHashSet<>();
    ParticipationChange.change(
        client,
        config -> {
          ClusterSnapshot snapshot = ClusterSnapshot.of(client);
          SortedMap<String, Integer> nodes = new TreeMap<>();
          SortedMap<String, Participation> participation = new TreeMap<>();
          for (String node : snapshot.nodes()) {
            SortedMap<String, Integer> listed = config.nodes();
            nodes.put(node, listed == null ? nodes.size() + 1 : listed.getOrDefault(node, 0));
            participation.put(node, config.participation(node).withEnabled(false));
          }
          ConfigDocument closed = config.withNodes(nodes).withParticipation(participation);
          ParticipationChange change = ParticipationChange.of(closed, note);
          stopping.clear();
          for (NodeSnapshot node : snapshot.nodes(nodes.keySet())) {
            change.want(node, false);
            if (node.state() == NodeSnapshot.State.STARTED) {
              stopping.add(node.name());
            }
          }
          return change.in(closed);
        });
    stopping.forEach(node -> out.println(node + ": stopping"));
    out.flush();
    return stopping;
  }

  /** Deletes the configuration last, because it keeps nodes from joining if this is interrupted. */
  private static void delete(ClusterClient client, PrintWriter out) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      ClusterSnapshot snapshot = ClusterSnapshot.of(client);
      Stored config = snapshot.storedConfig();
      if (config == null) {
        return;
      }
      requireOver(snapshot);
      boolean done = deleteCheckpoints(client);
      for (String node : withTraces(snapshot)) {
        List<Transaction.Step> steps = RemoveNode.deletions(node, snapshot::stored);
        boolean removed =
            steps.isEmpty()
                || client.write(new Transaction(steps).restingOnLeases(snapshot::stored))
                    == WriteResult.WRITTEN;
        done &= removed;
        if (removed) {
          out.println(node + ": removed");
        }
      }
      if (done && client.write(last(snapshot, config)) == WriteResult.WRITTEN) {
        return;
      }
    }
    throw new HaException(
        "the cluster was stopped, but could not be deleted in %s attempts because others keep changing it; try again"
            .formatted(MAX_ATTEMPTS));
  }

  private static boolean deleteCheckpoints(ClusterClient client) {
    List<Transaction.Step> steps =
        client.store().readCheckpoints().stream()
            .<Transaction.Step>map(one -> new Transaction.Delete(one.key(), one.version()))
            .toList();
    return Lists.partition(steps, 1_000).stream()
        .allMatch(some -> client.write(new Transaction(some)) == WriteResult.WRITTEN);
  }

  private static Transaction last(ClusterSnapshot snapshot, Stored config) {
    List<Transaction.Step> steps = new ArrayList<>();
    for (Stored lease : snapshot.all(Kind.LEASE)) {
      steps.add(new Transaction.Check(lease.key(), lease.version()));
    }
    for (DocumentKey key : List.of(DocumentKey.DIRECTIVES, DocumentKey.HISTORY, DocumentKey.TERM)) {
      Stored stored = snapshot.stored(key);
      if (stored != null) {
        steps.add(new Transaction.Delete(key, stored.version()));
      }
    }
    steps.add(new Transaction.Delete(config.key(), config.version()));
    return new Transaction(steps).restingOnLeases(snapshot::stored);
  }

  private static SortedSet<String> withTraces(ClusterSnapshot snapshot) {
    SortedSet<String> nodes = new TreeSet<>(snapshot.nodes());
    for (Kind kind : Kind.TRACES) {
      snapshot.all(kind).forEach(stored -> nodes.add(stored.key().node()));
    }
    return nodes;
  }

  private static void requireOver(ClusterSnapshot snapshot) {
    for (Stored lease : snapshot.all(Kind.LEASE)) {
      if (!LeaseExpiryWait.isOver(lease)) {
        throw new HaException(
            "nothing was deleted: %s has joined again; try again".formatted(lease.key().node()));
      }
    }
  }
}
