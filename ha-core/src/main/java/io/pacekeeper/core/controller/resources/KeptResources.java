package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The resources that this node leaves running when it leaves the cluster or loses its lease.
 * Normally the node stops everything then. The exceptions are these resources of external agents:
 *
 * <ul>
 *   <li>Those that the cluster must not start or stop, because they are in maintenance or have
 *       {@code is-managed=false}.
 *   <li>Those that such a resource depends on. Otherwise the node might unmount a volume under a
 *       running database.
 * </ul>
 *
 * <p>This cannot cause a split brain, because the end of a lease alone never lets the cluster start
 * an agent's resource elsewhere.
 *
 * <p>The set is frozen once the lease has run out. If a resource dropped out of the set later, for
 * example because its maintenance ended, the deadline for its stop would already be over, and the
 * node would halt its JVM.
 *
 * <p>See {@code docs/design/agents.md#maintenance}.
 */
public final class KeptResources {
  private final LocalResourceTable table;
  private final ExternalResources external;
  private Set<String> kept = Set.of();
  private boolean hasLetGo;

  /** What is left alone here, and all that could only stop after it, on any node. */
  private Set<String> immovable = Set.of();

  // What both follow from.
  private Set<String> leftAlone = Set.of();
  private @Nullable ExternalDuties duties;

  KeptResources(LocalResourceTable table, ExternalResources external) {
    this.table = table;
    this.external = external;
  }

  /** Takes in what administrators want left alone. */
  @SuppressWarnings("ReferenceEquality") // Comparing all definitions would take too long.
  public void follow(ClusterDocuments documents) {
    Set<String> alone = leftAlone(documents);
    if (alone.equals(leftAlone) && external.duties() == duties) {
      return;
    }
    leftAlone = alone;
    duties = external.duties();
    EffectiveResources effective = documents.effective();
    immovable = effective.graph().keptWith(alone);
    kept = new HashSet<>(alone);
    for (ResourceDefinition one : external.duties().runnable()) {
      // A revoked ticket ends the lease just so that its resource stops.
      if (immovable.contains(one.id()) && Tickets.fencing(one, true, effective.tickets()) == null) {
        kept.add(one.id());
      }
    }
  }

  private Set<String> leftAlone(ClusterDocuments documents) {
    Collection<ResourceDefinition> own = external.duties().runnable();
    ConfigDocument config = own.isEmpty() ? null : documents.config();
    if (config == null) {
      return Set.of();
    }
    boolean all = documents.isInMaintenance(table.node);
    Set<String> alone = new HashSet<>();
    for (ResourceDefinition one : own) {
      if ((all || one.maintenance() || !one.managed()) && external.mayBeActive(one)) {
        alone.add(one.id());
      }
    }
    return alone;
  }

  /** Returns whether a resource keeps running. */
  public boolean contains(String resource) {
    return kept.contains(resource);
  }

  /** The same for an instance, unless this node has decided to end it, or has failed to. */
  public boolean contains(LocalResource service) {
    return kept.contains(service.resource)
        && service.probes.isExternal()
        && service.orders.stopReason() == null
        && service.orders.demoteReason() == null
        && (service.phase() != Phase.BLOCKED || service.call() == null);
  }

  /** Returns whether the cluster cannot move a resource away, because a kept one needs it. */
  boolean holdsBack(LocalResource service) {
    return immovable.contains(service.resource);
  }

  /** Returns whether nothing is active but what {@link #letGo} can give up now. */
  public boolean areAllThatRuns() {
    return idle().size() == table.possiblyActive();
  }

  /**
   * Returns a lease of this JVM as released. The lease itself has to say that something runs on,
   * because others may read it before the last report.
   */
  public LeaseDocument released(LeaseDocument lease) {
    LeaseDocument released = lease.with(LeaseDocument.State.RELEASED);
    return hasLetGo && external.hasLeftRunning()
        ? released.dead(LeaseDocument.Host.KEPT)
        : released;
  }

  private List<LocalResource> idle() {
    return kept.isEmpty()
        ? List.of()
        : table.services.values().stream()
            .filter(one -> one.isPossiblyActive() && one.call() == null && contains(one))
            .toList();
  }

  /**
   * Gives up without a stop those that have no operation under way, because the incarnation ends.
   * They count as left running until a probe takes them over.
   */
  public void letGo(Moment now) {
    List<LocalResource> idle = idle();
    if (idle.isEmpty()) {
      return;
    }
    for (LocalResource service : idle) {
      if (service.isPromoted()) {
        table.out.add(new Effect.RevokeActivation(service.id, service.promotion.token()));
      }
      table.out.add(new Effect.RevokeActivation(service.id, service.token()));
      table.activations.ended(service, now.wall());
      service.becomeUnprobed();
      table.updateActiveCount(service, true);
    }
    List<String> names = idle.stream().map(one -> one.id).toList();
    external.leaveRunning(names);
    hasLetGo = true;
    table.out.publish(
        new ClusterEvent.Warned(
            table.node,
            "it leaves %s running on its host, unwatched until it joins again"
                .formatted(ManualOperations.list(names)),
            Warning.Kind.RESOURCE));
  }
}
