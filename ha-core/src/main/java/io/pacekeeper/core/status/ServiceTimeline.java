package io.pacekeeper.core.status;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Ordering;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LoggedActivation;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.node.OpenActivations;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Shows where and when each resource ran, and when it ran nowhere. The data comes from the log of
 * activations that each node writes. The DC's orders are not used, because a node may never carry
 * out an order, or may stop a resource without one.
 *
 * <p>An activation's {@link Span} begins when the start has finished, and ends when the stop begins
 * or a failure is noticed. Promotions are not shown. The timeline reaches as far back as the
 * cluster's history.
 *
 * <p>For some periods it is unknown whether a resource ran. The timeline then shows neither an
 * activation nor an outage. These periods are:
 *
 * <ul>
 *   <li>from a lost node's last renewal of its lease until its fencing;
 *   <li>for a resource with an external agent, from the loss of its node until the host is fenced,
 *       the resource starts elsewhere, or the node is back;
 *   <li>from a failed stop until the resource has stopped;
 *   <li>the time before a node found the resource already running;
 *   <li>every gap between known activations, if a node was deleted with its log and no DC has
 *       recorded its departure yet;
 *   <li>the time before the oldest entry of a full log. A log holds the node's last 100
 *       activations. If shards fill it, it also holds up to 50 older ones, mainly of other
 *       services.
 * </ul>
 */
public final class ServiceTimeline {
  /**
   * The end of what lasts. The reader's clock would not do: it may be behind those of the nodes.
   */
  private static final Instant NEVER = Instant.MAX.truncatedTo(ChronoUnit.MILLIS);

  /**
   * A time in which a resource ran on one node, or nowhere.
   *
   * @param node the node, or null for a gap without service
   * @param until the end, or null if it lasts
   */
  public record Span(@Nullable String node, Instant from, @Nullable Instant until) {}

  private record Placed(String node, LoggedActivation activation) {}

  private final ClusterView view;
  private final DocumentSet documents;
  private final ListMultimap<String, Placed> activations = ArrayListMultimap.create();
  private final Instant beginning;

  /** From when on the runs of all nodes are known. */
  private Instant complete = Instant.EPOCH;

  /**
   * No outage of a shard is shown before this time, because a full log may have dropped the shard's
   * earlier activations. Logs keep the activations of other services longer.
   */
  private Instant shardsComplete = Instant.EPOCH;

  /** Reads the documents of a cluster. */
  public ServiceTimeline(ClusterView view) {
    this.view = view;
    documents = view.documents();
    HistoryDocument read = documents.get(DocumentKey.HISTORY, HistoryDocument.class);
    HistoryDocument history = read == null ? HistoryDocument.EMPTY : read;
    beginning = history.entries().isEmpty() ? view.now() : history.entries().get(0).at();

    ClusterHistory.departed(documents).forEach(departed -> add(departed.node(), departed.log()));
    Set<String> unknown = history.withoutLastLog();
    for (String node : documents.nodes()) {
      if (read(node)) {
        unknown.remove(node);
      }
    }
    if (!unknown.isEmpty()) {
      // These nodes have left no log, and no DC has noted yet that they have gone.
      unknownUntil(NEVER);
    }
  }

  /** Reads the report of a node, and returns whether it has a log. */
  private boolean read(String node) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    boolean living =
        lease != null
            && lease.state() == LeaseDocument.State.HELD
            && report != null
            && report.incarnation().equals(lease.incarnation())
            && documents.has(DocumentKey.member(node));
    ActivationLog log = OpenActivations.close(documents, node, !living, NEVER);
    if (log != null) {
      add(node, log);
      return true;
    }
    if (lease == null ? documents.has(DocumentKey.report(node)) : !lease.state().isOver()) {
      unknownUntil(NEVER);
    }
    return false;
  }

  private void add(String node, ActivationLog log) {
    unknownUntil(log.servicesCompleteFrom());
    shardsComplete = Ordering.natural().max(shardsComplete, log.completeFrom());
    log.activations()
        .forEach(
            activation -> activations.put(activation.resource(), new Placed(node, activation)));
  }

  private void unknownUntil(Instant time) {
    complete = time.isAfter(complete) ? time : complete;
  }

  /** Returns how far back the history reaches. */
  public Instant beginning() {
    return beginning;
  }

  /**
   * Returns the spans of a resource or numbered instance, oldest first. Those of a clone overlap.
   */
  public List<Span> of(String resource) {
    List<Placed> all = activations.get(resource);
    List<Span> spans = new ArrayList<>();
    RangeSet<Instant> possible = TreeRangeSet.create();
    Instant first = NEVER;
    for (Placed one : all) {
      LoggedActivation activation = one.activation();
      possible.add(Range.closedOpen(activation.from(), over(activation, all)));
      if (isCertain(activation)) {
        spans.add(span(one.node(), activation.from(), activation.until()));
        first = activation.from().isBefore(first) ? activation.from() : first;
      }
    }
    // A resource that has not run yet has no gap.
    possible.add(Range.lessThan(first.isAfter(complete) ? first : complete));
    if (InstanceName.isNumbered(resource)) {
      possible.add(Range.lessThan(shardsComplete));
    }
    possible.add(Range.atLeast(NEVER));
    for (Range<Instant> gap : possible.complement().asRanges()) {
      spans.add(span(null, gap.lowerEndpoint(), gap.upperEndpoint()));
    }
    spans.removeIf(span -> span.until() != null && span.until().isBefore(beginning));
    spans.sort(Comparator.comparing(Span::from));
    return List.copyOf(spans);
  }

  /**
   * Returns until when a run may have lasted. What a lost node had is over when it has started
   * elsewhere, because the cluster waits for that.
   */
  private Instant over(LoggedActivation activation, List<Placed> all) {
    Instant over = activation.over();
    if (over.isAfter(activation.until())
        && activation.from().isAfter(Instant.EPOCH)
        && runsOnce(activation)) {
      for (Placed other : all) {
        Instant next = other.activation().from();
        if (isCertain(other.activation())
            && next.isAfter(activation.until())
            && next.isBefore(over)) {
          over = next;
        }
      }
    }
    return over;
  }

  private boolean runsOnce(LoggedActivation activation) {
    ResourceDefinition definition =
        view.cib().resources().get(InstanceName.resource(activation.resource()));
    return definition != null && !definition.isAnonymousClone();
  }

  private static boolean isCertain(LoggedActivation activation) {
    return activation.until().isAfter(activation.from());
  }

  private static Span span(@Nullable String node, Instant from, Instant until) {
    return new Span(node, from, until.equals(NEVER) ? null : until);
  }

  /** Returns how many resources were started again or moved, by minute. */
  public SortedMap<Instant, Integer> restarts() {
    SortedMap<Instant, Integer> restarts = new TreeMap<>();
    for (String resource : activations.keySet()) {
      List<LoggedActivation> certain =
          activations.get(resource).stream()
              .map(Placed::activation)
              .filter(ServiceTimeline::isCertain)
              .sorted(Comparator.comparing(LoggedActivation::from))
              .toList();
      Instant firstEnd = NEVER;
      for (LoggedActivation activation : certain) {
        // The first start of a clone's instance is no restart, however it ends.
        boolean again =
            runsOnce(activation) ? firstEnd.isBefore(NEVER) : !firstEnd.isAfter(activation.from());
        if (again && !activation.from().isBefore(beginning)) {
          restarts.merge(activation.from().truncatedTo(ChronoUnit.MINUTES), 1, Integer::sum);
        }
        firstEnd = activation.until().isBefore(firstEnd) ? activation.until() : firstEnd;
      }
    }
    return restarts;
  }
}
