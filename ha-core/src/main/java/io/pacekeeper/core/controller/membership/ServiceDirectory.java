package io.pacekeeper.core.controller.membership;

import com.google.common.collect.ImmutableMap;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.resources.PublishedValues;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.GroupName;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells the application where the services of the cluster are active.
 *
 * <p>Those that have published something are in the member documents, which every node reads. All
 * others are only in the reports. A node reads those once its application has asked, so locating
 * writes nothing and costs nothing where nobody uses it.
 */
public final class ServiceDirectory {
  private static final Comparator<ActiveInstance> ORDER =
      Comparator.comparing((ActiveInstance one) -> one.role() != Role.PROMOTED)
          .thenComparing(Comparator.comparingLong(ActiveInstance::fencingToken).reversed())
          .thenComparing(ActiveInstance::node)
          .thenComparing(ActiveInstance::resource)
          .thenComparingInt(ActiveInstance::instance);

  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private boolean changed;

  /** Whether the last read included the reports of all nodes. */
  private boolean hasReports;

  private Effect.Located told = new Effect.Located(List.of());

  public ServiceDirectory(
      ClusterDocuments documents, Outbox out, ReadState reads, NodeLifecycle lifecycle) {
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
  }

  /** A document was read that may have changed. */
  public void read(DocumentKey key) {
    changed |=
        key.kind() == Kind.MEMBER
            || ((key.kind() == Kind.REPORT || key.kind() == Kind.FENCING)
                && reads.wantsAllReports());
  }

  /** All documents of an interest were read. */
  public void readAll(Effect.Interest interest) {
    changed |= hasReports != interest.reports();
    hasReports = interest.reports();
  }

  /** The application wants to locate services that have published nothing. */
  public void wanted() {
    if (!reads.interest().reports()) {
      reads.requestRead();
    }
    reads.wantAllReports();
    changed = true;
  }

  public void advance() {
    Effect.Located news = changed ? look() : null;
    changed = false;
    boolean followed = reads.hasRead();
    // A renewal says nothing about documents that have not been read since a gap.
    Long until = followed ? rightEnds() : told.untilNanos();
    if (news != null || followed != told.followed() || !Objects.equals(until, told.untilNanos())) {
      Effect.Located known = news == null ? told : news;
      told =
          new Effect.Located(
              known.instances(), known.reports(), known.definitions(), followed, until);
      out.add(told);
    }
  }

  /** Returns when this node begins to stop its services, or null if it holds no lease. */
  private @Nullable Long rightEnds() {
    return lifecycle.takesPart() && lifecycle.lease() != null ? lifecycle.beginUntilNanos() : null;
  }

  /** Returns what the documents say, or null if that has been told. */
  private Effect.@Nullable Located look() {
    List<ActiveInstance> found = new ArrayList<>();
    for (Stored stored : documents.all(Kind.MEMBER)) {
      MemberDocument member = living(stored);
      if (member != null) {
        member
            .published()
            .forEach(
                (name, published) -> found.add(instance(name, stored.key().node(), published)));
      }
    }
    found.sort(ORDER);
    if (hasReports && reads.wantsAllReports()) {
      return new Effect.Located(found, reports(), documents.effective().definitions());
    }
    return found.equals(told.instances()) ? null : new Effect.Located(found);
  }

  /**
   * Returns a member unless it is confirmed dead. The session of a lost host outlives its lease.
   */
  private @Nullable MemberDocument living(Stored stored) {
    MemberDocument member = stored.as(MemberDocument.class);
    FencingDocument fencing =
        documents.get(DocumentKey.fencing(stored.key().node()), FencingDocument.class);
    return member == null
            || fencing == null
            || fencing.confirmation(member.incarnation(), FencingDocument.Scope.PROCESS) == null
        ? member
        : null;
  }

  /** Returns the reports of the members. A report outlives its incarnation. */
  private Map<String, ReportDocument> reports() {
    ImmutableMap.Builder<String, ReportDocument> reports = ImmutableMap.builder();
    for (Stored stored : documents.all(Kind.MEMBER)) {
      String node = stored.key().node();
      MemberDocument member = living(stored);
      ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
      if (member != null && report != null && report.incarnation().equals(member.incarnation())) {
        reports.put(node, report);
      }
    }
    return reports.build();
  }

  /**
   * Returns the active instances of a resource: promoted ones first, then those with larger fencing
   * tokens. It runs on the caller's thread, so the controller does no work for each resource.
   */
  public static List<ActiveInstance> find(Effect.Located located, String id) {
    String resource = GroupName.last(id, located.definitions());
    List<ActiveInstance> found = new ArrayList<>();
    located.instances().stream().filter(one -> one.resource().equals(resource)).forEach(found::add);
    Map<String, ReportDocument> reports = located.reports();
    if (reports == null) {
      return List.copyOf(found);
    }

    Set<List<?>> published = new HashSet<>();
    found.forEach(one -> published.add(List.of(one.node(), one.instance())));
    ResourceDefinition definition = located.definitions().get(resource);
    reports.forEach(
        (node, report) ->
            // The names of its instances are the id, or the id, a colon and a number.
            report
                .resources()
                .subMap(resource, resource + ';')
                .forEach(
                    (name, state) -> {
                      if (InstanceName.resource(name).equals(resource)
                          && (state.phase() == Phase.STARTED || state.outdated())
                          && !report.publishing().contains(name)
                          && !published.contains(List.of(node, InstanceName.instance(name)))) {
                        found.add(
                            instance(
                                name,
                                node,
                                PublishedValues.nothing(
                                    state,
                                    definition == null
                                        ? ResourceDefinition.ofDefaults(resource)
                                        : definition)));
                      }
                    }));
    found.sort(ORDER);
    return List.copyOf(found);
  }

  private static ActiveInstance instance(
      String name, String node, MemberDocument.Published published) {
    return new ActiveInstance(
        InstanceName.resource(name),
        InstanceName.instance(name),
        node,
        published.role(),
        published.token(),
        published.values());
  }
}
