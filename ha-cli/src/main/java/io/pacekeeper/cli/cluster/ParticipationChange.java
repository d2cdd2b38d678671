package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.store.ClusterClient;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Collects changes to which JVMs take part in the cluster, so that they are stored together. */
final class ParticipationChange {
  private final SortedMap<String, Participation> byNode;
  private final ChangeNote note;

  private ParticipationChange(SortedMap<String, Participation> byNode, ChangeNote note) {
    this.byNode = byNode;
    this.note = note;
  }

  /** Starts from the participation in this configuration. */
  static ParticipationChange of(ConfigDocument config, ChangeNote note) {
    return new ParticipationChange(new TreeMap<>(config.participation()), note);
  }

  /**
   * Starts or stops a running node's participation. Does nothing if the node is down or already in
   * that state.
   */
  ParticipationChange want(NodeSnapshot node, boolean started) {
    String process = node.process();
    if (process != null && !process.isEmpty() && before(node.name()).isWanted(process) != started) {
      Participation.Wish wish = new Participation.Wish(started, process, note.by(), note.at());
      byNode.put(node.name(), before(node.name()).withWish(wish));
    }
    return this;
  }

  /** Sets whether a node's JVMs join when they start. A running JVM keeps its current state. */
  ParticipationChange enable(NodeSnapshot node, boolean enabled) {
    boolean wanted = node.isWanted();
    byNode.put(node.name(), before(node.name()).withEnabled(enabled));
    return want(node, wanted);
  }

  private Participation before(String node) {
    return byNode.getOrDefault(node, Participation.ENABLED);
  }

  /** Returns the configuration with these changes applied. */
  ConfigDocument in(ConfigDocument config) {
    return byNode.equals(config.participation())
        ? config
        : config.withParticipation(byNode).with(note);
  }

  /** Starts or stops the participation of these nodes in one write. */
  static void want(
      ClusterClient client, Collection<NodeSnapshot> snapshot, boolean started, ChangeNote note) {
    change(
        client,
        config -> {
          ParticipationChange change = of(config, note);
          snapshot.forEach(node -> change.want(node, started));
          return change.in(config);
        });
  }

  /**
   * Changes the configuration of a cluster that is set up.
   *
   * @return whether anything was written
   */
  @SuppressWarnings("ReferenceEquality") // A stored configuration may equal the placeholder.
  static boolean change(ClusterClient client, UnaryOperator<ConfigDocument> change) {
    ConfigDocument absent = ConfigDocument.EMPTY.withNodes(null);
    return client.change(
        DocumentKey.CONFIG,
        absent,
        config -> {
          if (config == absent) {
            throw new HaException(
                "cluster %s is not set up; run pk cluster setup %s NODE..."
                    .formatted(client.cluster(), client.cluster()));
          }
          return change.apply(config);
        });
  }
}
