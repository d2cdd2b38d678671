package io.pacekeeper.core.status;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Dc;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.ClusterStatus.FencingEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.FailureTimeout;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.node.NodeReading;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of the status that is read from the documents: what is active, what has failed, and who
 * the DC is. The rest of the status needs decisions of the scheduler, so a command that waits for a
 * result asks only this class.
 */
public final class Observations {
  private static final Comparator<Activity> CONFIRMED_FIRST =
      Comparator.comparing(activity -> !activity.confirmed());

  private final DocumentSet documents;
  private final Cib cib;
  private final Instant now;
  private final Supplier<ActivationReasons> reasons;
  private final Supplier<Map<String, Set<String>>> unreportedStarts;
  private final Supplier<Map<String, List<Activity>>> activities =
      Suppliers.memoize(this::findActivities);
  private final Supplier<List<FailedOperation>> failures = Suppliers.memoize(this::findFailures);

  Observations(DocumentSet documents, Map<String, NodeReading> nodes, Cib cib, Instant now) {
    this.documents = documents;
    this.unreportedStarts =
        Suppliers.memoize(
            () -> Map.copyOf(Maps.transformValues(nodes, NodeReading::unreportedStarts)));
    this.cib = cib;
    this.now = now;
    this.reasons =
        Suppliers.memoize(
            () -> ActivationReasons.of(documents.get(DocumentKey.HISTORY, HistoryDocument.class)));
  }

  /** Returns where each resource or numbered instance is or could be active, in no order. */
  public Map<String, List<Activity>> activities() {
    return activities.get();
  }

  /** Returns the same for one resource or shard, without a look at the others. */
  public SortedMap<String, List<Activity>> activitiesOf(String name) {
    SortedMap<String, List<Activity>> active = new TreeMap<>();
    for (NodeState node : cib.nodes().values()) {
      collect(node, node.statesOf(name), active);
    }
    return active;
  }

  private Map<String, List<Activity>> findActivities() {
    Map<String, List<Activity>> active = new HashMap<>();
    for (NodeState node : cib.nodes().values()) {
      collect(node, node.resources(), active);
    }
    return Collections.unmodifiableMap(active);
  }

  private void collect(
      NodeState node, Map<String, ResourceState> states, Map<String, List<Activity>> active) {
    Set<String> ordered = unreportedStarts.get().getOrDefault(node.name(), Set.of());
    states.forEach((id, state) -> {
      if (state.phase().isPossiblyActive()) {
        List<Activity> places = active.computeIfAbsent(id, _ -> new ArrayList<>());
        places.add(activity(node, id, state, ordered.contains(id)));
        places.sort(CONFIRMED_FIRST);
      }
    });
  }

  /** Returns the failures that have not expired, sorted by resource. */
  public List<FailedOperation> failures() {
    return failures.get();
  }

  /** Returns the DC, or null if there is none. */
  public @Nullable Dc dc() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null || !term.hold().isZero()) {
      return null;
    }
    MemberDocument member = documents.get(DocumentKey.member(term.node()), MemberDocument.class);
    boolean present = member != null && member.incarnation().equals(term.incarnation());
    return new Dc(
        term.node(),
        term.incarnation(),
        term.term(),
        member == null || !present ? null : member.version(),
        present);
  }

  @Nullable Failure failureThatCounts(String resource, ResourceState state) {
    ResourceDefinition definition = definition(resource);
    return definition != null && FailureTimeout.isExpired(definition, state, now)
        ? null
        : state.failure();
  }

  private @Nullable ResourceDefinition definition(String name) {
    return cib.resources().get(InstanceName.resource(name));
  }

  private Role role(String name, ResourceState state) {
    ResourceDefinition definition = definition(name);
    if (definition == null || !definition.isPromotable()) {
      return Role.STARTED;
    }
    return state.promotion().stage() == PromotionState.Stage.PROMOTED
        ? Role.PROMOTED
        : Role.UNPROMOTED;
  }

  /** Returns the fencing token of an activation, or 0 if it has none. */
  private long token(String name, ResourceState state) {
    ResourceDefinition definition = definition(name);
    if (state.promotion().stage().isPossiblyPromoted()) {
      return state.promotion().token();
    }
    return definition != null && definition.isAnonymousClone() ? 0 : state.token();
  }

  private Activity activity(NodeState node, String resource, ResourceState state, boolean ordered) {
    Phase actual = state.outdated() ? Phase.STARTED : state.phase();
    ClusterStatus.Phase phase =
        ordered ? ClusterStatus.Phase.STARTING : ClusterStatus.Phase.valueOf(actual.name());
    Role role = role(resource, state);
    return new Activity(
        node.name(),
        phase,
        token(resource, state),
        node.membership() == Membership.ONLINE,
        phase == ClusterStatus.Phase.STARTING ? null : state.since(),
        reasons.get().of(resource, state.token()),
        role,
        role == Role.PROMOTED && monitorsOnlyReplicas(resource));
  }

  private boolean monitorsOnlyReplicas(String name) {
    ResourceDefinition definition = definition(name);
    return definition != null
        && !definition.monitors().isEmpty()
        && definition.monitorsFor(true).isEmpty();
  }

  private List<FailedOperation> findFailures() {
    List<FailedOperation> failures = new ArrayList<>();
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach((id, state) -> {
            Failure failure = failureThatCounts(id, state);
            if (failure != null) {
              failures.add(
                  new FailedOperation(
                      id,
                      node.name(),
                      failure.operation(),
                      failure.reason(),
                      failure.at(),
                      state.failcount(),
                      ReportedResources.cleanup(id, definition(id)).line()));
            }
          });
    }
    failures.sort(Comparator.comparing(FailedOperation::resource));
    return List.copyOf(failures);
  }

  /** Returns the confirmed deaths, newest first. */
  public List<FencingEvent> fencing() {
    List<FencingEvent> events = new ArrayList<>();
    for (DocumentKey key : documents.keys(DocumentKey.Kind.FENCING)) {
      FencingDocument history = documents.get(key, FencingDocument.class);
      if (history != null) {
        for (FencingDocument.Confirmation confirmation : history.confirmations()) {
          events.add(
              new FencingEvent(
                  key.node(),
                  confirmation.incarnation(),
                  confirmation.means().name().toLowerCase(Locale.ROOT),
                  confirmation.by(),
                  confirmation.at()));
        }
      }
    }
    events.sort(Comparator.comparing(FencingEvent::at).reversed());
    return events;
  }
}
