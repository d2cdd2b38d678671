package io.pacekeeper.core.status;

import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether the cluster is making progress, so that the status can expect missing instances to
 * start. The cluster makes progress if an operation is under way, even one that has timed out. It
 * also makes progress for 30 s after any event, which leaves time to elect a DC or to decide.
 *
 * <p>Neither rule applies while a node is unclean, a document is unreadable, the cluster waits
 * after a restore, or the DC cannot decide.
 *
 * <p>The answer can be wrong in two ways:
 *
 * <ul>
 *   <li>Progress is missed during a {@code startupDelay} of over 30 s, or if this process's clock
 *       is more than 30 s off. The status can then show {@code failed} between two operations.
 *   <li>An election that never ends can count as progress, if the store does not tell when the
 *       leases were last written. The alert {@code PacekeeperNoDc} covers that case.
 * </ul>
 */
final class Progress {
  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  private final DocumentSet documents;
  private final LeaseAges ages;
  private final ConfigDocument config;
  private final Cib cib;
  private final Instant now;
  private final @Nullable TermDocument term;
  private @Nullable Instant trustedUntil;

  Progress(DocumentSet documents, LeaseAges ages, ConfigDocument config, Cib cib, Instant now) {
    this.documents = documents;
    this.ages = ages;
    this.config = config;
    this.cib = cib;
    this.now = now;
    this.term = documents.get(DocumentKey.TERM, TermDocument.class);
  }

  /** Returns whether there is no DC only because its election has just become due. */
  boolean isElecting() {
    return dc() == null && isUnhindered() && (isInPause() || hasDcLeftAtUnknownTime());
  }

  /** Returns whether the DC, or the next one, can be expected to order what the scheduler wants. */
  boolean goesOn() {
    MemberDocument dc = dc();
    return dc == null
        ? isElecting()
        : !dc.leftAlone().everything() && isUnhindered() && (isInOperation() || isInPause());
  }

  /** Returns whether one of these resources is still active, or has only just stopped. */
  boolean hasJustRun(Set<String> ids) {
    for (NodeState node : cib.nodes().values()) {
      ReportDocument report = documents.get(DocumentKey.report(node.name()), ReportDocument.class);
      List<ActivationLog.LoggedActivation> activations =
          report == null || report.log() == null ? List.of() : report.log().activations();
      if (ids.stream().flatMap(node::instances).anyMatch(state -> state.phase().isPossiblyActive())
          || activations.stream()
              .anyMatch(activation ->
                  ids.contains(InstanceName.resource(activation.resource()))
                      && isRecent(activation.over()))) {
        return true;
      }
    }
    return false;
  }

  /** Returns when an answer that was given expires although no document changes, or null. */
  @Nullable Instant trustedUntil() {
    return trustedUntil;
  }

  private @Nullable MemberDocument dc() {
    if (term == null) {
      return null;
    }
    MemberDocument member = documents.get(DocumentKey.member(term.node()), MemberDocument.class);
    return member != null && member.incarnation().equals(term.incarnation()) ? member : null;
  }

  private boolean isUnhindered() {
    Collection<NodeState> nodes = cib.nodes().values();
    return (term == null || term.hold().isZero())
        && config.transfer() == null
        && documents.all().stream().allMatch(one -> one.problem() == null)
        && nodes.stream().noneMatch(node -> node.membership() == Membership.UNCLEAN)
        && nodes.stream().anyMatch(DepartedNodes::stays);
  }

  /** A DC that ran nothing leaves no time behind, except in a store that dates its leases. */
  private boolean hasDcLeftAtUnknownTime() {
    return term != null && documents.isReleased(term.node()) && !ages.judges(term.node());
  }

  private boolean isInOperation() {
    return cib.nodes().values().stream()
        .flatMap(node -> node.resources().values().stream())
        .filter(state -> !state.waitsToBegin() && !ComingInstances.hasFailedToActivate(state))
        .anyMatch(state ->
            state.phase() == ResourceState.Phase.STARTING
                || state.phase() == ResourceState.Phase.STOPPING
                || state.promotion().stage() == Stage.PROMOTING
                || state.promotion().stage() == Stage.DEMOTING);
  }

  /** A time far in the future is that of a wrong clock, and excuses nothing. */
  private boolean isRecent(Instant step) {
    return Duration.between(step, now).abs().compareTo(MAX_PAUSE) < 0;
  }

  private boolean isInPause() {
    trustedUntil =
        steps().stream()
            .filter(this::isRecent)
            .max(Comparator.naturalOrder())
            .map(step -> step.plus(MAX_PAUSE))
            .orElse(null);
    return trustedUntil != null;
  }

  /** Returns when nodes have joined, reported and left, and when the DC has acted. */
  private List<Instant> steps() {
    List<Instant> steps = new ArrayList<>();
    for (Stored stored : documents.all()) {
      String node = stored.key().node();
      if (stored.document() instanceof MemberDocument member) {
        steps.add(member.joined());
      } else if (stored.document() instanceof HistoryDocument history) {
        history.entries().forEach(entry -> steps.add(entry.at()));
      } else if (stored.document() instanceof ReportDocument report && report.log() != null) {
        report.log().activations().forEach(activation -> steps.add(activation.over()));
        Optional.ofNullable(report.log().stamp()).ifPresent(stamp -> steps.add(stamp.at()));
      } else if (stored.key().kind() == Kind.LEASE && documents.isReleased(node)) {
        ages.age(node).ifPresent(age -> steps.add(now.minus(age)));
      }
    }
    return steps;
  }
}
