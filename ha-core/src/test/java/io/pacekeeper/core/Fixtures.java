package io.pacekeeper.core;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.cib.StartOrder;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingHints;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.PlacementOptions;
import io.pacekeeper.core.document.TransitionOptions;
import io.pacekeeper.core.document.Witnesses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** Creates records with defaults for the components that a test does not care about. */
public final class Fixtures {
  private Fixtures() {}

  public static Cib cib(
      ClusterOptions options,
      SortedMap<String, ResourceDefinition> resources,
      SortedMap<String, NodeState> nodes) {
    StartOrder order = StartOrder.of(resources);
    return new Cib(
        options,
        order.definitions(),
        nodes,
        order.circles(),
        ImmutableSortedMap.of(),
        Set.of(),
        ShardPlacement.NONE,
        ConstraintGraph.of(order.definitions()),
        List.of(),
        /* replicaScores= */ List.of());
  }

  public static ClusterOptions clusterOptions(
      boolean symmetricCluster,
      boolean maintenanceMode,
      boolean stopAllResources,
      boolean startFailureIsFatal,
      Duration maxLease,
      FencingOptions fencing) {
    return new ClusterOptions(
        symmetricCluster,
        maintenanceMode,
        stopAllResources,
        startFailureIsFatal,
        maxLease,
        fencing,
        NoQuorumPolicy.STOP,
        ClusterOptions.DEFAULT_CLUSTER_DELAY,
        ClusterOptions.DEFAULT_HISTORY_LIMIT,
        TransitionOptions.DEFAULTS,
        PlacementOptions.DEFAULTS,
        /* startFailureIsFinal= */ false);
  }

  public static ClusterOptions clusterOptions(
      boolean symmetricCluster,
      boolean maintenanceMode,
      boolean stopAllResources,
      boolean startFailureIsFatal,
      Duration maxLease,
      FencingOptions fencing,
      NoQuorumPolicy noQuorumPolicy,
      Duration clusterDelay) {
    return new ClusterOptions(
        symmetricCluster,
        maintenanceMode,
        stopAllResources,
        startFailureIsFatal,
        maxLease,
        fencing,
        noQuorumPolicy,
        clusterDelay,
        ClusterOptions.DEFAULT_HISTORY_LIMIT,
        TransitionOptions.DEFAULTS,
        PlacementOptions.DEFAULTS,
        /* startFailureIsFinal= */ false);
  }

  public static DeclaredDocument declaredDocument(
      String application, Application declarations, Set<String> checkpoints) {
    return new DeclaredDocument(application, declarations, checkpoints, Set.of());
  }

  public static FencingDocument fencingDocument(
      FencingDocument.@Nullable Request request,
      List<FencingDocument.Attempt> attempts,
      List<FencingDocument.Confirmation> confirmations) {
    return new FencingDocument(
        request,
        attempts,
        confirmations,
        /* leaseAge= */ null,
        /* switching= */ null,
        /* sparedLease= */ 0);
  }

  public static LeaseDocument leaseDocument(
      LeaseDocument.State state,
      String incarnation,
      Duration length,
      Duration margin,
      LeaseDocument.Host host) {
    return new LeaseDocument(
        state,
        incarnation,
        length,
        margin,
        host,
        /* replacedBy= */ null,
        /* renewed= */ 0,
        Witnesses.NONE,
        /* declared= */ 0,
        FencingHints.NONE);
  }

  public static MemberDocument memberDocument(
      String incarnation,
      String host,
      long pid,
      String version,
      Instant joined,
      SortedSet<String> agents,
      SortedMap<String, String> attributes,
      @Nullable String obstacle,
      SortedMap<String, String> devices,
      String process,
      int featureSet,
      @Nullable String unguarded) {
    return new MemberDocument(
        incarnation,
        host,
        pid,
        version,
        joined,
        agents,
        attributes,
        obstacle,
        devices,
        process,
        featureSet,
        unguarded,
        /* uncovered= */ null,
        /* notice= */ null,
        ImmutableSortedMap.of(),
        MemberDocument.LeftAlone.NOTHING,
        ImmutableSortedMap.of(),
        /* kinds= */ null,
        /* peer= */ null,
        /* sessionTimeout= */ null,
        /* upSince= */ 0,
        ImmutableSortedMap.of());
  }

  public static MemberDocument memberDocument(
      String incarnation,
      String host,
      long pid,
      String version,
      Instant joined,
      SortedSet<String> agents,
      SortedMap<String, String> attributes,
      @Nullable String obstacle,
      SortedMap<String, String> devices,
      String process,
      int featureSet,
      @Nullable String unguarded,
      @Nullable String notice,
      SortedMap<String, Integer> capacity) {
    return new MemberDocument(
        incarnation,
        host,
        pid,
        version,
        joined,
        agents,
        attributes,
        obstacle,
        devices,
        process,
        featureSet,
        unguarded,
        /* uncovered= */ null,
        notice,
        capacity,
        MemberDocument.LeftAlone.NOTHING,
        ImmutableSortedMap.of(),
        /* kinds= */ null,
        /* peer= */ null,
        /* sessionTimeout= */ null,
        /* upSince= */ 0,
        ImmutableSortedMap.of());
  }

  public static OrderedAction orderedAction(
      long token,
      Operation operation,
      String resource,
      List<OrderedAction.After> after,
      String reason) {
    return new OrderedAction(
        token,
        operation,
        resource,
        after,
        reason,
        /* locks= */ false,
        /* migrates= */ false,
        /* state= */ null,
        /* whenIdle= */ false);
  }

  public static Effect.RunOperation runOperation(
      long id, Operation operation, String resource, long token, String reason) {
    return new Effect.RunOperation(
        id,
        operation,
        resource,
        new Effect.Grant(Role.STARTED, token, true),
        reason,
        /* callback= */ null,
        /* external= */ null,
        OperationDefinition.DEFAULT_TIMEOUT);
  }

  public static TransitionOptions transitionOptions(
      int batchLimit,
      int nodeActionLimit,
      boolean shutdownLock,
      Duration shutdownLockLimit,
      int moveLimit) {
    return new TransitionOptions(
        batchLimit,
        nodeActionLimit,
        shutdownLock,
        shutdownLockLimit,
        moveLimit,
        TransitionOptions.DEFAULT_MIGRATION_LIMIT,
        /* minMembers= */ 0);
  }
}
