package io.pacekeeper.cli.cluster;

import static io.pacekeeper.store.ClusterClient.MAX_ATTEMPTS;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Takes a node off the list and its traces away, when its lease is over. The lease and the election
 * record are left to the DC, which knows when they can go.
 */
final class NodeRemoval {

  private final ClusterClient client;
  private final String node;
  private final ChangeNote note;

  NodeRemoval(ClusterClient client, String node, ChangeNote note) {
    this.client = client;
    this.node = node;
    this.note = note;
  }

  /**
   * Removes the node.
   *
   * @param force whether that is done though its host is still to be confirmed dead
   * @throws HaException if its lease is not over
   */
  void remove(boolean force) {
    requireOver(ClusterSnapshot.of(client), force);
    // Off the list first, so that it cannot come back before its traces are gone.
    leaveList();
    forgetLocations();
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      ClusterSnapshot snapshot = ClusterSnapshot.of(client);
      requireOver(snapshot, force);
      Transaction removal = transaction(snapshot, node);
      if (removal == null || client.write(removal) == WriteResult.WRITTEN) {
        return;
      }
    }
    throw new HaException(
        "the data of %s could not be deleted in %s attempts because others keep changing it; try again"
            .formatted(node, MAX_ATTEMPTS));
  }

  private void requireOver(ClusterSnapshot snapshot, boolean force) {
    NodeSnapshot current = snapshot.node(node);
    if (current.state() == NodeSnapshot.State.STARTED
        || current.state() == NodeSnapshot.State.UNCLEAN) {
      throw new HaException(
          "%s was not deleted: it %s; stop it and try again".formatted(node, current.describe()));
    }
    FencingDocument fencing = current.fencing();
    if (fencing != null && fencing.request() != null && !force) {
      throw new HaException(
          "%s was not deleted: %s has requested to fence it; wait for that, cancel it with pk fence withdraw %s, or use --force"
              .formatted(node, fencing.request().by(), node));
    }
  }

  private void leaveList() {
    ParticipationChange.change(
        client,
        config -> {
          NodeSnapshot current = ClusterSnapshot.of(client).node(node);
          SortedMap<String, Integer> nodes = config.nodes();
          ParticipationChange said = ParticipationChange.of(config, note);
          if (nodes == null && current.process() != null) {
            // It may join an open cluster: the JVM that is there is not to come back by itself.
            said.want(current, false);
          } else {
            said.forget(node);
          }
          ConfigDocument changed = said.in(config);
          // The history has the deletion, also if the configuration has nothing else of the node.
          ConfigDocument next = changed.equals(config) ? config.with(note) : changed;
          if (nodes != null && nodes.containsKey(node)) {
            SortedMap<String, Integer> others = new TreeMap<>(nodes);
            others.remove(node);
            next = next.withNodes(others);
          }
          List<ResourceLocation> left = without(next.constraints());
          return left.equals(next.constraints()) ? next : next.withConstraints(left);
        });
  }

  private void forgetLocations() {
    client.change(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY,
        directives -> {
          List<ResourceLocation> left = without(directives.locations());
          return left.equals(directives.locations())
              ? directives
              : directives.withLocations(left, note);
        });
  }

  private List<ResourceLocation> without(List<ResourceLocation> locations) {
    return locations.stream().filter(one -> !node.equals(one.location().node())).toList();
  }

  /**
   * Returns what takes the traces of a node away if its lease has not moved meanwhile; null if
   * there are none.
   */
  static @Nullable Transaction transaction(ClusterSnapshot snapshot, String node) {
    List<Transaction.Step> steps = new ArrayList<>();
    for (Kind kind : Kind.TRACES) {
      Stored trace = snapshot.stored(new DocumentKey(kind, node));
      if (trace != null) {
        steps.add(new Transaction.Delete(trace.key(), trace.version()));
      }
    }
    Stored lease = snapshot.stored(DocumentKey.lease(node));
    if (steps.isEmpty()) {
      return null;
    }
    if (lease != null) {
      steps.add(0, new Transaction.Check(lease.key(), lease.version()));
    }
    return new Transaction(steps).restingOn(lease);
  }

  /** Returns whether nothing of a lease's holder can be active any more. */
  static boolean isOver(Stored lease) {
    LeaseDocument read = lease.as(LeaseDocument.class);
    return read != null && read.state().isOver();
  }
}
