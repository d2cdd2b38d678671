package io.pacekeeper.core.controller.dc.nodes;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeReferences;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.fencing.FencingSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Warns once in a term of a node that a definition names, and that does not come. The warning is
 * only an event: the node may be a spare, and a warning in the status would degrade the health.
 */
public final class MissingNodeWarnings {
  /** The nodes of an ordinary start come within this time. */
  private static final long GRACE = Duration.ofMinutes(5).toNanos();

  private static final int MAX_NAMED = 5;

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;

  /** The named nodes that have neither come nor been warned of, and when their time is over. */
  private final NavigableMap<String, Long> awaited = new TreeMap<>();

  private Map<String, String> named = Map.of();
  private @Nullable EffectiveResources checked;

  public MissingNodeWarnings(NodeIdentity self, ClusterDocuments documents, Outbox out) {
    this.self = self;
    this.documents = documents;
    this.out = out;
  }

  @SuppressWarnings("ReferenceEquality") // The object stays until a document changes.
  public void advance(Moment now) {
    ConfigDocument config = documents.config();
    if (config == null) {
      awaited.clear();
      return;
    }
    EffectiveResources effective = documents.effective();
    if (effective != checked) {
      checked = effective;
      follow(NodeReferences.of(effective.definitions().values(), FencingSetup.of(config)), now);
    }
    awaited.keySet().removeIf(node -> isKnown(node, config));
    List<String> overdue = new ArrayList<>();
    awaited.forEach((node, until) -> {
      if (now.nanos() - until >= 0) {
        overdue.add(node);
      }
    });
    if (!overdue.isEmpty()) {
      overdue.forEach(awaited::remove);
      out.publish(new ClusterEvent.Warned(self.node(), text(overdue), Warning.Kind.CONFIGURATION));
    }
  }

  private void follow(Map<String, String> current, Moment now) {
    for (String node : current.keySet()) {
      if (!named.containsKey(node)) {
        awaited.put(node, now.nanos() + GRACE);
      }
    }
    awaited.keySet().retainAll(current.keySet());
    named = current;
  }

  private boolean isKnown(String node, ConfigDocument config) {
    Map<String, Integer> listed = config.nodes();
    return documents.has(DocumentKey.lease(node))
        || documents.has(DocumentKey.host(node))
        || (listed != null && listed.containsKey(node));
  }

  private String text(List<String> nodes) {
    String first =
        nodes.stream()
            .limit(MAX_NAMED)
            .map(node -> named.get(node) + " names the node " + node)
            .collect(Collectors.joining(", "));
    return "%s%s, which the cluster does not have: correct the name, or start that node"
        .formatted(
            first, nodes.size() > MAX_NAMED ? " and " + (nodes.size() - MAX_NAMED) + " more" : "");
  }

  public long wakeAtNanos() {
    return awaited.values().stream().reduce(Long.MAX_VALUE, WakeTimes::earlier);
  }
}
