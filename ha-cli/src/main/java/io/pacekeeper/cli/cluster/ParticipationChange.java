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

/** Which JVMs should take part in the cluster, stored in one change. */
final class ParticipationChange {
  private final SortedMap<String, Participation> said;
  private final ChangeNote note;

  private ParticipationChange(SortedMap<String, Participation> said, ChangeNote note) {
    this.said = said;
    this.note = note;
  }

  /** Begins with what is said already. */
  static ParticipationChange of(ConfigDocument config, ChangeNote note) {
    return new ParticipationChange(new TreeMap<>(config.participation()), note);
  }

  /**
   * Wants the JVM of a node that is there to take part or not; says nothing where none is, or where
   * that follows from what is said already.
   */
  ParticipationChange want(NodeSnapshot node, boolean started) {
    String process = node.process();
    if (process != null && !process.isEmpty() && before(node.name()).isWanted(process) != started) {
      Participation.Wish wish = new Participation.Wish(started, process, note.by(), note.at());
      said.put(node.name(), before(node.name()).withWish(wish));
    }
    return this;
  }

  /** Has JVMs of a node take part when they start, or not; one that is there goes on as it is. */
  ParticipationChange enable(NodeSnapshot node, boolean enabled) {
    boolean wanted = node.isWanted();
    said.put(node.name(), before(node.name()).withEnabled(enabled));
    return want(node, wanted);
  }

  /** Forgets a node. */
  ParticipationChange forget(String node) {
    said.remove(node);
    return this;
  }

  private Participation before(String node) {
    return said.getOrDefault(node, Participation.ENABLED);
  }

  /** Returns a configuration with what is said. */
  ConfigDocument in(ConfigDocument config) {
    return said.equals(config.participation()) ? config : config.withParticipation(said).with(note);
  }

  /** Has the JVMs of these nodes take part or not, all in one change. */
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
  @SuppressWarnings("ReferenceEquality") // Any other that says the same was read.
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
