package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.cib.OlderClusters;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.LeaseRevocation;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.promise.OutageLimits;
import io.pacekeeper.core.protocol.FeatureSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Waits out the nodes of a cluster whose feature set is too low for this node, and then raises it.
 * The transaction that raises it also ends their leases, so it fails if one of them has renewed.
 */
final class OlderNodes {
  private final NodeIdentity self;
  private final JoinOptions options;
  private final ClusterDocuments documents;
  private final ReadState reads;

  /** The leases that are not over, by node. */
  private final SortedMap<String, LeaseObservation> open = new TreeMap<>();

  private long wakeAtNanos = Long.MAX_VALUE;

  OlderNodes(NodeIdentity self, ClusterDocuments documents, ReadState reads) {
    this.self = self;
    this.options = self.options.settings().joining();
    this.documents = documents;
    this.reads = reads;
  }

  /** Returns whether the cluster's feature set is too low for this node. */
  boolean arePossible() {
    ConfigDocument config = documents.config();
    return config != null && config.featureSet() < options.oldestFeatureSet();
  }

  /** After an outage every lease looks old, but its holder is about to renew it. */
  void reconnected() {
    open.clear();
  }

  /**
   * Returns what to write now, which may be nothing.
   *
   * @param delayed is told why the node waits, and for how long if that is for promises
   */
  List<Transaction.Step> steps(BiConsumer<String, Duration> delayed, Moment now) {
    Stored stored = documents.get(DocumentKey.CONFIG);
    if (stored == null || !(stored.document() instanceof ConfigDocument config)) {
      delayed.accept(
          "the cluster's feature set must be raised, but its configuration is unreadable: repair it",
          Duration.ZERO);
      return List.of();
    }
    if (!reads.observes()) {
      return List.of();
    }
    observe(config, now);
    List<String> renewing = new ArrayList<>();
    List<String> promised = new ArrayList<>();
    open.forEach(
        (node, seen) -> {
          if (!seen.hasLapsed(now.nanos())) {
            boolean renews = !seen.ofRenewals().hasLapsed(now.nanos());
            (renews ? renewing : promised).add(node);
            wakeAtNanos =
                WakeTimes.earlier(wakeAtNanos, (renews ? seen.ofRenewals() : seen).dueAtNanos());
          }
        });
    if (!renewing.isEmpty()) {
      delayed.accept(advice(config, renewing.get(0)), Duration.ZERO);
      return List.of();
    }
    List<Transaction.Step> steps = new ArrayList<>();
    for (String node : open.keySet()) {
      Stored lease = documents.get(DocumentKey.lease(node));
      LeaseDocument held = documents.get(DocumentKey.lease(node), LeaseDocument.class);
      if (!promised.contains(node) && documents.expiryProvesDeath(held)) {
        // If it is a witness, this also shortens the wait for the others.
        steps.addAll(LeaseRevocation.steps(self, documents, node, now));
      } else if (promised.isEmpty() && held != null) {
        // It cannot be renewed, and the DC waits for a proof of its death.
        steps.add(Transaction.write(DocumentKey.lease(node), lease, held.lapsed()));
      }
    }
    if (promised.isEmpty()) {
      steps.addAll(raise(stored, config, now));
    } else {
      long longest =
          promised.stream().mapToLong(n -> open.get(n).dueAtNanos() - now.nanos()).max().orElse(0);
      Duration left = Duration.ofNanos(longest);
      delayed.accept(
          "%s of an older release may run on the promises of its peers for %s s more: if you are sure that it is dead, run pk fence confirm %1$s"
              .formatted(promised.get(0), left.toSeconds()),
          left);
    }
    return steps;
  }

  private void observe(ConfigDocument config, Moment now) {
    Map<String, LeaseObservation> before = Map.copyOf(open);
    open.clear();
    for (Stored stored : documents.all(Kind.LEASE)) {
      String node = stored.key().node();
      LeaseDocument lease = stored.as(LeaseDocument.class);
      if (lease == null || !lease.state().isOver()) {
        Duration length =
            lease == null ? OutageLimits.maxLease(node, config, documents, null) : lease.length();
        open.put(
            node,
            LeaseObservation.of(before.get(node), stored, length, now.nanos())
                .withEndedWitnesses(stored, documents::get, now.nanos()));
      }
    }
  }

  private String advice(ConfigDocument config, String example) {
    return "the cluster works at feature set %s, which is too old for this node, and the lease of %s has not ended: %s"
        .formatted(
            config.featureSet(),
            example,
            options.comparesLeases()
                ? "upgrade through %s, or stop the old nodes first"
                    .formatted(FeatureSet.PREVIOUS_RELEASE)
                : "stop the old nodes first");
  }

  private List<Transaction.Step> raise(Stored stored, ConfigDocument config, Moment now) {
    List<Transaction.Step> steps = new ArrayList<>();
    // An old node may be joining just now. Forgotten names are left out: there can be thousands.
    for (Stored lease : documents.all(Kind.LEASE)) {
      String node = lease.key().node();
      if (!open.containsKey(node) && documents.has(DocumentKey.report(node))) {
        steps.add(new Transaction.Check(lease.key(), lease.version()));
      }
    }
    Stored term = documents.get(DocumentKey.TERM);
    if (term != null) {
      steps.add(new Transaction.Check(term.key(), term.version()));
    }
    int featureSet = options.oldestFeatureSet();
    ChangeNote note =
        new ChangeNote(
            self.node(),
            "join of " + self.node(),
            now.wall(),
            self.node(),
            "the cluster works at feature set %s, because no older node runs"
                .formatted(featureSet));
    steps.add(
        new Transaction.Set(
            stored.key(), stored.version(), OlderClusters.raised(config, featureSet).with(note)));
    return steps;
  }

  void forgetWait() {
    wakeAtNanos = Long.MAX_VALUE;
  }

  long wakeAtNanos() {
    return wakeAtNanos;
  }
}
