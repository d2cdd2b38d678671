package io.pacekeeper.core.controller.roster;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node that has joined at some time. A lease is created when a name first joins, and is not
 * written any more once it is over. So its transactions tell in which order nodes came and went.
 *
 * @param stored its lease as it was read
 * @param declared what it declared last, or null if that is unknown
 */
record KnownNode(
    Documents documents,
    String name,
    Stored stored,
    LeaseDocument lease,
    @Nullable DeclaredDocument declared) {

  /** Returns a node, or null if it has no readable lease. */
  static @Nullable KnownNode of(Documents documents, String name) {
    Stored stored = documents.get(DocumentKey.lease(name));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    DeclaredDocument declared = documents.get(DocumentKey.declared(name), DeclaredDocument.class);
    return stored == null || lease == null
        ? null
        : new KnownNode(documents, name, stored, lease, declared);
  }

  /** Returns whether its last JVM has ended without leaving, and the cluster still lists it. */
  boolean hasCrashed() {
    return lease.state() != LeaseDocument.State.RELEASED && documents.has(DocumentKey.report(name));
  }

  /** Returns whether it has left before feature set 8, so that nobody knows what it declared. */
  boolean hasLeftUndeclared() {
    return declared == null && !hasCrashed();
  }

  boolean isYoungerThan(KnownNode other) {
    return stored.created() > other.stored.created();
  }

  /** Returns whether its name first joined after the lease of an absent node was over. */
  boolean cameAfterTheEndOf(KnownNode absent) {
    return stored.created() > absent.stored.modified();
  }

  /** Returns whether its name first joined after a lost node had renewed its lease last. */
  boolean cameAfterTheLastRenewalOf(KnownNode lost) {
    return lost.lease.renewed() != 0 && stored.created() > lost.lease.renewed();
  }

  /** Returns whether another node has crashed before this one joined, or has been silent since. */
  boolean cameAfterTheLossOf(KnownNode other) {
    return other.hasCrashed()
        && (cameAfterTheEndOf(other) || cameAfterTheLastRenewalOf(other))
        // A living node may not have renewed yet.
        && (other.lease.state().isOver() || stored.version() >= 2);
  }

  /** Returns the last transaction at which it was certainly there, or the one that ended it. */
  long lastSeen() {
    return lease.renewed() != 0 ? lease.renewed() : stored.modified();
  }

  /** Returns when its name first joined, or null if it is not in that session any more. */
  @Nullable Instant arrival() {
    Stored member = documents.get(DocumentKey.member(name));
    MemberDocument shown = member == null ? null : member.as(MemberDocument.class);
    return member != null && shown != null && member.created() == stored.created()
        ? shown.joined()
        : null;
  }

  /** Returns about how long it has taken part, from the number of its renewals. */
  Duration age() {
    return renewal().multipliedBy(stored.version());
  }

  /**
   * Returns from when on it was certainly gone.
   *
   * @param noticed when the DC first saw that its lease is over
   */
  Instant end(Instant noticed) {
    FencingDocument fencing = documents.get(DocumentKey.fencing(name), FencingDocument.class);
    FencingDocument.Confirmation death =
        fencing == null
            ? null
            : fencing.confirmation(lease.incarnation(), FencingDocument.Scope.PROCESS);
    if (death == null) {
      return noticed;
    }
    return death.means() == FencingDocument.Means.LEASE
        ? death.at().minus(lease.length()).minus(lease.margin()).plus(renewal())
        : death.at();
  }

  private Duration renewal() {
    return lease.length().dividedBy(LeaseOptions.RENEWALS);
  }

  /** Returns the ids of the resources that it declared last. */
  Set<String> resources() {
    return declared == null ? Set.of() : declared.declarations().resources().keySet();
  }

  /** Returns the cluster properties, fencing devices and topologies that it declared last. */
  Set<String> settings() {
    return declared == null ? Set.of() : settings(declared.declarations());
  }

  static Set<String> settings(Application application) {
    Set<String> names = new HashSet<>();
    application.properties().keySet().forEach(name -> names.add("property " + name));
    application.fencing().devices().keySet().forEach(id -> names.add("device " + id));
    application.topologies().keySet().forEach(target -> names.add("topology " + target));
    return names;
  }

  boolean isOfTheApplicationOf(KnownNode other) {
    return declared != null
        && other.declared != null
        && declared.application().equals(other.declared.application());
  }

  /** Returns the resources whose agents it has found on its host. */
  Set<String> agents() {
    ReportDocument report = documents.get(DocumentKey.report(name), ReportDocument.class);
    return report == null
        ? Set.of()
        : Maps.filterValues(report.probes().results(), ReportDocument.Probe.INSTALLED::equals)
            .keySet();
  }

  /** Returns whether it belongs to the same application, which may have been renamed. */
  boolean isRelatedTo(KnownNode other) {
    return declared != null
        && (other.declared == null || isOfTheApplicationOf(other) || sharesResourcesWith(other));
  }

  boolean sharesResourcesWith(KnownNode other) {
    return !Collections.disjoint(resources(), other.resources());
  }

  /** Returns whether it has another version, or another definition of one of the resources. */
  @SuppressWarnings("ReferenceEquality") // Nodes of one release share one large document.
  boolean isOfAnotherReleaseThan(KnownNode other) {
    if (declared == null || other.declared == null || declared == other.declared) {
      return false;
    }
    Map<String, ResourceDefinition> theirs = other.declared.declarations().resources();
    return declared.declarations().version() != other.declared.declarations().version()
        || declared.declarations().resources().values().stream()
            .anyMatch(one -> !one.equals(theirs.getOrDefault(one.id(), one)));
  }
}
