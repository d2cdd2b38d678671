package io.pacekeeper.core.controller.membership;

import com.google.common.collect.ImmutableMap;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.PublishedValues;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DeclaredKinds;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.protocol.GroupName;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells the application on which nodes the cluster's services are active.
 *
 * <p>A service that publishes values, such as its address, is listed together with those values in
 * its node's member document, which every node reads. So the application never finds the service
 * without its address. All other services are listed only in the reports. A node begins to read the
 * reports of all nodes when its application first asks for a location, so an application that never
 * asks causes no extra reads.
 *
 * <p>The instances of a lost node are still found until that node is fenced or its session with the
 * store ends.
 *
 * <p>See {@code docs/design/shards.md#finding-a-service}.
 */
public final class ServiceDirectory {
  /** Promoted instances come first, then those with larger fencing tokens. */
  public static final Comparator<ActiveInstance> ORDER =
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
            || ((key.kind() == Kind.REPORT
                    || key.kind() == Kind.FENCING
                    || key.kind() == Kind.CONFIG)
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

  public void advance(Moment now) {
    Effect.Located news = changed ? look() : null;
    changed = false;
    boolean followed = reads.hasRead();
    // A renewal says nothing about documents that have not been read since a gap.
    Long until = followed || ridesOut(now) ? leaseValidUntil() : told.untilNanos();
    if (news != null || followed != told.followed() || !Objects.equals(until, told.untilNanos())) {
      Effect.Located known = news == null ? told : news;
      told =
          new Effect.Located(
              known.instances(),
              known.reports(),
              known.definitions(),
              followed,
              until,
              known.members(),
              known.kinds());
      out.add(told);
    }
  }

  /** Returns when this node begins to stop its services, or null if it holds no lease. */
  private @Nullable Long leaseValidUntil() {
    return lifecycle.takesPart() && lifecycle.lease() != null ? lifecycle.stopAtNanos() : null;
  }

  /** Nothing moves during an outage, so what was known at its beginning holds. */
  private boolean ridesOut(Moment now) {
    Long until = told.untilNanos();
    boolean away = !reads.isConnected() || !lifecycle.leaseAllowsStarts(now);
    return away && lifecycle.hasPromises(now) && until != null && now.nanos() - until < 0;
  }

  /** Returns what the documents say, or null if that has been told. */
  private Effect.@Nullable Located look() {
    if (hasReports && reads.wantsAllReports()) {
      return of(documents, documents.effective());
    }
    List<ActiveInstance> found = published(members(documents));
    return found.equals(told.instances()) ? null : new Effect.Located(found);
  }

  /** Returns what documents say that include the reports of all nodes. Clients use it, too. */
  public static Effect.Located of(Documents documents, EffectiveResources effective) {
    Map<String, MemberDocument> members = members(documents);
    return new Effect.Located(
        published(members),
        reports(documents, members),
        effective.definitions(),
        false,
        null,
        members,
        effective.kinds().kinds());
  }

  private static Map<String, MemberDocument> members(Documents documents) {
    Map<String, MemberDocument> members = new LinkedHashMap<>();
    for (Stored stored : documents.all(Kind.MEMBER)) {
      MemberDocument member = living(documents, stored);
      if (member != null) {
        members.put(stored.key().node(), member);
      }
    }
    return members;
  }

  private static List<ActiveInstance> published(Map<String, MemberDocument> members) {
    List<ActiveInstance> found = new ArrayList<>();
    members.forEach((node, member) ->
        member.published().forEach((name, values) -> found.add(instance(name, node, values))));
    found.sort(ORDER);
    return found;
  }

  /**
   * Returns a member unless it is confirmed dead. The session of a lost host outlives its lease.
   */
  private static @Nullable MemberDocument living(Documents documents, Stored stored) {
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
  private static Map<String, ReportDocument> reports(
      Documents documents, Map<String, MemberDocument> members) {
    ImmutableMap.Builder<String, ReportDocument> reports = ImmutableMap.builder();
    members.forEach((node, member) -> {
      ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
      if (report != null && report.incarnation().equals(member.incarnation())) {
        reports.put(node, report);
      }
    });
    return reports.build();
  }

  /**
   * Returns the active instances of a resource: promoted ones first, then those with larger fencing
   * tokens. It runs on the caller's thread, so the controller does no work for each resource.
   */
  public static List<ActiveInstance> find(Effect.Located located, String id) {
    String resource = GroupName.last(id, located.definitions());
    return find(
        located,
        resource,
        located.instances().stream().filter(one -> one.resource().equals(resource)).toList());
  }

  /** The same for a resource that is no group, given its instances that have published. */
  static List<ActiveInstance> find(
      Effect.Located located, String resource, List<ActiveInstance> publishing) {
    List<ActiveInstance> found = new ArrayList<>(publishing);
    Map<String, ReportDocument> reports = located.reports();
    if (reports == null) {
      return List.copyOf(found);
    }

    Set<List<?>> published = new HashSet<>();
    found.forEach(one -> published.add(List.of(one.node(), one.instance())));
    ResourceDefinition definition = located.definitions().get(resource);
    reports.forEach((node, report) ->
        forEachActive(
            report,
            resource,
            (name, state) -> {
              if (!report.publishing().contains(name)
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

  /**
   * Returns the owner of each shard of a resource, by its number; no shards if none are in force.
   * The declared number counts, so that an administrator's {@code clone-max} moves no key.
   *
   * @param self the node that asks
   * @throws IllegalArgumentException if the resource has no shards, and is not about to get them
   */
  public static List<Optional<ShardOwner>> owners(Effect.Located located, String id, String self) {
    String resource = GroupName.last(id, located.definitions());
    ResourceKind kind = located.kinds().get(resource);
    Map<String, ReportDocument> reports = located.reports();
    if (kind == null || reports == null) {
      return List.of();
    } else if (kind.numbers() < 1) {
      if (located.members().values().stream().anyMatch(one -> declaresShards(one, resource))) {
        return List.of();
      }
      throw new IllegalArgumentException(
          "resource %s has no shards, so it owns no keys: declare @Shards, or use locate"
              .formatted(id));
    }

    List<Optional<ShardOwner>> owners =
        new ArrayList<>(Collections.nCopies(kind.numbers(), Optional.empty()));
    reports.forEach((node, report) -> {
      String address = address(Objects.requireNonNull(located.members().get(node)));
      boolean local = node.equals(self);
      forEachActive(
          report,
          resource,
          (name, state) -> {
            int shard = InstanceName.isNumbered(name) ? InstanceName.instance(name) : -1;
            if (shard >= 0 && shard < owners.size() && isNewer(state, owners.get(shard))) {
              owners.set(
                  shard, Optional.of(new ShardOwner(shard, node, address, state.token(), local)));
            }
          });
    });
    return owners;
  }

  /** Reports arrive one by one, so two of them can name a shard that has just moved. */
  private static boolean isNewer(ResourceState state, Optional<ShardOwner> other) {
    return other.isEmpty() || other.get().fencingToken() < state.token();
  }

  private static boolean declaresShards(MemberDocument member, String resource) {
    DeclaredKinds declared = member.kinds();
    return declared != null && declared.kind(resource).numbers() > 0;
  }

  /**
   * A framework sets {@code web-address}, so that it never replaces what the application has set.
   */
  public static @Nullable String address(MemberDocument member) {
    String own = member.attributes().get("address");
    return own == null ? member.attributes().get("web-address") : own;
  }

  private static void forEachActive(
      ReportDocument report, String resource, BiConsumer<String, ResourceState> action) {
    // The names of its instances are the id, or the id, a colon and a number.
    report
        .resources()
        .subMap(resource, resource + ';')
        .forEach((name, state) -> {
          if (InstanceName.resource(name).equals(resource)
              && (state.phase() == Phase.STARTED || state.outdated())) {
            action.accept(name, state);
          }
        });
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
