package io.pacekeeper.simulator.chaos;

import io.pacekeeper.core.admin.RemoveNode;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An administrator who has JVMs take part and step out, and makes nodes of the cluster and takes
 * them away again, as {@code pk cluster} does.
 */
final class MembershipChanges {
  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final SimulatedStore store;
  private final Supplier<ConfigDocument> config;

  MembershipChanges(SimulatedCluster cluster, Supplier<ConfigDocument> config) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.store = cluster.store();
    this.config = config;
  }

  /** Does one of these at random. */
  void strike(Chaos.Fault fault) {
    String node = random.pick(cluster.nodes()).name();
    switch (fault) {
      case STOP -> {
        boolean all = random.chance(0.2);
        want(all ? names() : List.of(node), random.chance(0.5));
      }
      case DISABLE -> enable(node, random.chance(0.5));
      default -> {
        if (random.chance(0.5)) {
          remove(node);
        } else {
          add(node);
        }
      }
    }
  }

  /** Wants the JVMs of these nodes to take part or not, in one write. */
  void want(Collection<String> nodes, boolean started) {
    happen("somebody " + (started ? "starts " : "stops ") + nodes);
    SortedMap<String, Participation> said = new TreeMap<>(config.get().participation());
    for (String node : nodes) {
      String process = process(node);
      if (process != null) {
        Participation.Wish wish =
            new Participation.Wish(started, process, "somebody", Instant.EPOCH);
        said.put(node, config.get().participation(node).withWish(wish));
      }
    }
    store.write(DocumentKey.CONFIG, config.get().withParticipation(said));
  }

  private void enable(String node, boolean wanted) {
    happen("somebody " + (wanted ? "enables " : "disables ") + node);
    SortedMap<String, Participation> said = new TreeMap<>(config.get().participation());
    said.put(node, config.get().participation(node).withEnabled(wanted));
    store.write(DocumentKey.CONFIG, config.get().withParticipation(said));
  }

  private void add(String node) {
    happen("somebody adds " + node);
    SortedMap<String, Integer> nodes = nodes();
    nodes.put(node, nodes.size() + 1);
    store.write(DocumentKey.CONFIG, config.get().withNodes(nodes));
  }

  /** Removes a node. One that cannot be removed is only taken off the list, so that it leaves. */
  private void remove(String node) {
    happen("somebody removes " + node);
    Stored orders = store.log().get(DocumentKey.orders(node));
    if ((orders != null && isLastTraceOfTerm(orders))
        || cluster.administrator().attempt(new RemoveNode(node, true)) == null) {
      SortedMap<String, Integer> nodes = nodes();
      nodes.remove(node);
      store.write(DocumentKey.CONFIG, config.get().withNodes(nodes));
    }
  }

  /** Other faults may have destroyed the rest. Without any trace, no cluster can know the term. */
  private boolean isLastTraceOfTerm(Stored stored) {
    return Chaos.termOf(stored) > 0
        && store.log().documents().values().stream()
            .noneMatch(other ->
                !other.key().equals(stored.key()) && Chaos.termOf(other) >= Chaos.termOf(stored));
  }

  private SortedMap<String, Integer> nodes() {
    SortedMap<String, Integer> nodes = new TreeMap<>();
    SortedMap<String, Integer> listed = config.get().nodes();
    if (listed != null) {
      nodes.putAll(listed);
    } else {
      names().forEach(name -> nodes.put(name, nodes.size() + 1));
    }
    return nodes;
  }

  private List<String> names() {
    return cluster.nodes().stream().map(SimulatedNode::name).toList();
  }

  private @Nullable String process(String node) {
    MemberDocument member = read(DocumentKey.member(node), MemberDocument.class);
    HostDocument host = read(DocumentKey.host(node), HostDocument.class);
    return member != null ? member.process() : host == null ? null : host.process();
  }

  private <D extends io.pacekeeper.core.document.Document> @Nullable D read(
      DocumentKey key, Class<D> type) {
    Stored stored = store.log().get(key);
    return stored == null ? null : stored.as(type);
  }

  private void happen(String what) {
    cluster.happen(new Happening.Fault(what));
  }
}
