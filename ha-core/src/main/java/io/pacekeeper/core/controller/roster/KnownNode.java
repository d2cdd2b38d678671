package io.pacekeeper.core.controller.roster;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.DepartedNode;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A node that has joined at some time. A lease is created when a name first joins. Once it is over,
 * it is written again only with news of the host, or when the node is forgotten. So its
 * transactions tell in which order nodes came, and nearly always in which order they went.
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

  static final Comparator<KnownNode> OLDEST_FIRST =
      Comparator.comparingLong(node -> node.stored.created());

  /** Returns a node, or null if it has no readable lease. */
  static @Nullable KnownNode of(Documents documents, String name) {
    Stored stored = documents.get(DocumentKey.lease(name));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    DeclaredDocument declared = documents.get(DocumentKey.declared(name), DeclaredDocument.class);
    return stored == null || lease == null
        ? null
        : new KnownNode(documents, name, stored, lease, declared);
  }

  /** Returns whether its lease is not over. A host that was lost just now counts, too. */
  boolean runs() {
    return !lease.state().isOver();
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

  /** Returns whether its name first joined after the lease of another was renewed or ended. */
  boolean cameAfterTheLastWriteOf(KnownNode other) {
    return stored.created() > other.stored.modified();
  }

  /** Returns whether its name first joined after a lost node had renewed its lease last. */
  boolean cameAfterTheLastRenewalOf(KnownNode lost) {
    return lost.lease.renewed() != 0 && stored.created() > lost.lease.renewed();
  }

  /** Returns the last transaction at which it was certainly there, or the one that ended it. */
  long lastSeen() {
    return lease.renewed() != 0 ? lease.renewed() : stored.modified();
  }

  /** Returns when its name first joined, or null if that is not known. */
  @Nullable Instant arrival() {
    // A name that was forgotten has a report that is younger than its lease.
    Stored first = documents.get(DocumentKey.report(name));
    ActivationLog log =
        first != null
                && first.created() == stored.created()
                && first.document() instanceof ReportDocument report
            ? report.log()
            : null;
    Stored member = documents.get(DocumentKey.member(name));
    MemberDocument shown = member == null ? null : member.as(MemberDocument.class);
    if (member != null && shown != null && member.created() == stored.created()) {
      // After a wipe of the store, only the log shows that the name is not new.
      return log == null ? shown.joined() : Claim.earlier(shown.joined(), log.begun());
    }
    ActivationLog.Stamp stamp = log == null ? null : log.stamp();
    if (log == null || stamp == null) {
      return log == null ? null : log.begun();
    }
    // The renewals show if a node is older than its log, as after an upgrade.
    Instant counted = stamp.at().minus(stamp.renewEvery().multipliedBy(stamp.leaseVersion()));
    return counted.isBefore(log.begun()) ? counted : log.begun();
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
      Instant told = departure();
      return told != null && told.isBefore(noticed) ? told : noticed;
    }
    return death.means() == FencingDocument.Means.LEASE
        ? death.at().minus(lease.length()).minus(lease.margin()).plus(renewal())
        : death.at();
  }

  /** Returns when an earlier DC saw it go, or null if the history does not say. */
  private @Nullable Instant departure() {
    HistoryDocument history = documents.get(DocumentKey.HISTORY, HistoryDocument.class);
    if (history == null || history.withoutLastLog().contains(name)) {
      return null;
    }
    return Lists.reverse(history.departed()).stream()
        .filter(one -> one.node().equals(name))
        .map(DepartedNode::at)
        .findFirst()
        .orElse(null);
  }

  /** Returns the time between two renewals of its lease. */
  Duration renewal() {
    return lease.length().dividedBy(LeaseOptions.RENEWALS);
  }

  /** Returns the ids of the resources that it declared last. */
  Set<String> resources() {
    return declared == null ? Set.of() : declared.declarations().resources().keySet();
  }

  /** Returns a number that is the same in every JVM for nodes with the same resources. */
  long resourcesHash() {
    return Hashing.murmur3_128()
        .hashUnencodedChars(String.join(" ", new TreeSet<>(resources())))
        .asLong();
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

  /** Returns the resources whose agents it has found on its host. */
  Set<String> agents() {
    ReportDocument report = documents.get(DocumentKey.report(name), ReportDocument.class);
    return report == null
        ? Set.of()
        : Maps.filterValues(report.probes().results(), ReportDocument.Probe.INSTALLED::equals)
            .keySet();
  }

  /** Returns whether it is of another's application. A shared resource shows that it is renamed. */
  boolean isOfTheApplicationOf(KnownNode other) {
    return declared != null
        && (other.declared == null
            || declared.application().equals(other.declared.application())
            || !Collections.disjoint(resources(), other.resources()));
  }

  /** Returns whether it has some services of another node, but not all. */
  boolean hasPartOf(KnownNode other) {
    return !Collections.disjoint(resources(), other.resources())
        && !resources().containsAll(other.resources());
  }

  boolean hasAnotherVersionThan(KnownNode other) {
    return declared != null
        && other.declared != null
        && declared.declarations().version() != other.declared.declarations().version();
  }

  /** Returns whether it joined others, and neither it nor they have changed their release since. */
  boolean hasOnlyBeenAddedTo(List<KnownNode> others) {
    Stored own = documents.get(DocumentKey.declared(name));
    return own != null
        && own.version() == 0
        && others.stream()
            .map(other -> documents.get(DocumentKey.declared(other.name)))
            .allMatch(theirs -> theirs != null && theirs.modified() < stored.created());
  }
}
