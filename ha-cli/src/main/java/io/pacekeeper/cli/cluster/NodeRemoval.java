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
 * Removes a node from the list and deletes its documents, once its lease has ended. The lease and
 * the election record are left to the DC, which knows when it is safe to delete them.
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
   * @param force whether to remove it even if a request to fence it is pending
   * @throws HaException if its lease has not ended
   */
  void remove(boolean force) {
    requireOver(ClusterSnapshot.of(client), force);
    // Remove it from the list first, so that it cannot rejoin while its documents are deleted.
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
          ParticipationChange edit = ParticipationChange.of(config, note);
          if (nodes == null && current.process() != null) {
            // Any node may join an open cluster, so keep the running JVM from rejoining by itself.
            edit.want(current, false);
          } else {
            edit.forget(node);
          }
          ConfigDocument changed = edit.in(config);
          // Record the deletion for the history, even if nothing else in the configuration changes.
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
   * Returns a transaction that deletes a node's documents if its lease is unchanged, or null if
   * there is nothing to delete.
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

  /** Returns whether the lease has ended, so that its holder can no longer run resources. */
  static boolean isOver(Stored lease) {
    LeaseDocument read = lease.as(LeaseDocument.class);
    return read != null && read.state().isOver();
  }
}
