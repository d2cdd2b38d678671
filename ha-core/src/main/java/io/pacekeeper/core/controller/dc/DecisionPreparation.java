package io.pacekeeper.core.controller.dc;

import com.google.common.collect.Maps;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Has the scheduler decide in advance what would follow if a node died or left, once the cluster is
 * quiet. Nothing is written. A prepared decision is used only for an equal input, so this changes
 * when a decision is ready, and never what it says.
 */
public final class DecisionPreparation {
  /** A scheduler that can work ahead. */
  public interface Target {
    /** Replaces the inputs that are expected, the most urgent first. Must not block. */
    void prepare(List<Cib> inputs, Instant now);
  }

  private static final long QUIET_NANOS = Duration.ofSeconds(2).toNanos();
  private static final int MOST_INPUTS = 12;

  /** Beyond this, a preparation beside a real decision would need too much time and heap. */
  private static final int MOST_RESOURCES = 10_000;

  private final NodeContext self;
  private final LeaseObservations observations;
  private final @Nullable Target target;
  private long dueAtNanos = Long.MAX_VALUE;

  /** Creates it. It does nothing unless the scheduler is a {@link Target}. */
  public DecisionPreparation(
      NodeContext self,
      LeaseObservations observations,
      BiFunction<Cib, Instant, Transition> scheduler) {
    this.self = self;
    this.observations = observations;
    this.target = scheduler instanceof Target able ? able : null;
  }

  /** A document has changed. */
  public void changed(DocumentKey key, Moment now) {
    if (target != null && self.observes() && key.kind() != DocumentKey.Kind.HISTORY) {
      dueAtNanos = now.nanos() + QUIET_NANOS;
    }
  }

  public void advance(Moment now) {
    if (target == null || dueAtNanos == Long.MAX_VALUE || now.nanos() - dueAtNanos < 0) {
      return;
    }
    dueAtNanos = Long.MAX_VALUE;
    TermDocument term = self.documents.get(DocumentKey.TERM, TermDocument.class);
    if (term != null && self.observes() && self.mayAct(now)) {
      try {
        target.prepare(inputs(term, now), now.wall());
      } catch (RuntimeException e) {
        // The real decision fails in the same way, and says so.
      }
    }
  }

  private List<Cib> inputs(TermDocument term, Moment now) {
    NodeTracker tracker = new NodeTracker(self, observations);
    SortedMap<String, NodeTracker.Entry> nodes =
        tracker.entries(self.effective().definitions().keySet(), now);
    if (self.effective().definitions().size() > MOST_RESOURCES
        || !nodes.values().stream().allMatch(NodeTracker.Entry::consumed)) {
      return List.of();
    }
    List<Map<String, NodeFacts>> changes = new ArrayList<>();
    List<Map<String, NodeFacts>> leaves = new ArrayList<>();
    nodes.entrySet().stream()
        .sorted(Comparator.comparingInt(node -> -node.getValue().facts().resources().size()))
        .forEachOrdered(
            node -> {
              String name = node.getKey();
              NodeFacts facts = node.getValue().facts();
              if (!facts.resources().isEmpty()) {
                // A candidate decides only if the DC is lost.
                if (self.isDc() != name.equals(term.node())) {
                  changes.add(Map.of(name, tracker.revoked(name, node.getValue()).facts()));
                }
                leaves.add(Map.of(name, leaving(facts)));
              }
            });
    if (self.isDc()) {
      changes.addAll(leaves);
    }
    return changes.stream()
        .limit(MOST_INPUTS)
        .map(
            change ->
                CibAssembly.assemble(
                    self.effective(),
                    Maps.transformEntries(
                        nodes, (name, entry) -> change.getOrDefault(name, entry.facts())),
                    now.wall()))
        .toList();
  }

  private static NodeFacts leaving(NodeFacts facts) {
    return new NodeFacts(
        facts.membership(),
        facts.node(),
        facts.member(),
        true,
        facts.resources(),
        facts.released());
  }

  public long wakeAtNanos() {
    return dueAtNanos;
  }
}
