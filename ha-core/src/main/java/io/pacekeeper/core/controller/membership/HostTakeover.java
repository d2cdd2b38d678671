package io.pacekeeper.core.controller.membership;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.ExternalResources;
import io.pacekeeper.core.controller.resources.LocalResources;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.node.EarlierReadings;
import io.pacekeeper.core.node.ExternalStates;
import io.pacekeeper.core.node.ImportedHost;
import io.pacekeeper.core.node.NodeReading;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node may join although its former incarnation may have left resources running.
 * Joining replaces the report that names them. So the node must be on the same machine, and probe
 * all of them.
 */
final class HostTakeover {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final NodeLifecycle lifecycle;
  private final NodeProfile profile;
  private @Nullable LeaseObservation stopping;
  private long wakeAtNanos = Long.MAX_VALUE;

  HostTakeover(
      NodeIdentity self, ClusterDocuments documents, NodeLifecycle lifecycle, NodeProfile profile) {
    this.self = self;
    this.documents = documents;
    this.lifecycle = lifecycle;
    this.profile = profile;
  }

  /**
   * Has the node's resources take over what the former report leaves open.
   *
   * @return why the node has to wait, or null if it may join
   */
  @Nullable String attempt(@Nullable Stored stored, LocalResources services, Moment now) {
    ExternalResources external = services.external();
    SortedSet<String> left =
        NodeReading.of(
                documents,
                self.node(),
                documents.config(),
                documents.effective().definitions().keySet(),
                EarlierReadings.NONE)
            .revoked(documents, self.node(), documents.config())
            .leftovers();
    ReportDocument former = documents.get(self.reportKey, ReportDocument.class);
    Probes before = former == null ? external.probes() : former.probes();
    Set<String> open = self.options.machine().isRebootOf(before.machine()) ? Set.of() : left;
    external.inherit(
        only(open, Sets.union(before.leftRunning(), former == null ? Set.of() : started(former))),
        only(open, before.unprobed()));
    external.follow(self, documents, profile);
    if (left.isEmpty()) {
      return null;
    }
    String names = String.join(", ", left);
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (lease != null && lease.host() == LeaseDocument.Host.STOPPING) {
      stopping = LeaseObservation.of(stopping, stored, lease.length(), now.nanos());
      long until =
          stopping.sinceNanos() + ExternalStates.stopTime(left, profile::definition).toNanos();
      if (now.nanos() - until < 0) {
        wakeAtNanos = until;
        return "the companion of its former JVM is stopping " + names;
      }
    }

    boolean sameJvm = lease != null && lifecycle.hasLived(lease.incarnation());
    Set<String> managed = Sets.filter(open, id -> !services.kept().contains(id));
    String unticketed = sameJvm ? withoutTicket(only(managed, before.leftRunning())) : null;
    if (unticketed != null) {
      // A join would call off the fencing, only for the probe to fail and the lease to end again.
      return ("%s may run on its host although its ticket is revoked, and this JVM cannot check that:"
              + " unless a device fences the host, correct the probe and restart the node,"
              + " or stop it there and run pk fence confirm %s")
          .formatted(unticketed, self.node());
    }
    if (ImportedHost.has(lease)) {
      // A CIB tells only the name of the node, not its machine.
      return self.options.hostAgents() || left.stream().allMatch(external::willProbe)
          ? null
          : "Pacemaker may have left %s running on its host, and this JVM cannot check that: use pk host run, or stop it there and run pk fence confirm %s"
              .formatted(names, self.node());
    }
    boolean sameName = former != null && former.probes().host().equals(self.options.host());
    boolean sameMachine =
        sameJvm
            || (former != null
                && sameName
                && self.options.machine().canCheck(former.probes().machine()));
    if (sameMachine && left.stream().allMatch(external::willProbe)) {
      return null;
    }
    String where =
        sameName && !sameMachine ? " on another machine or container named " : " on host ";
    return "its former JVM may have left %s running%s, and this JVM cannot check that: stop it there, then run pk fence confirm %s"
        .formatted(names, former == null ? "" : where + former.probes().host(), self.node());
  }

  /** Returns one of these instances for which a revoked ticket fences the host, or null. */
  private @Nullable String withoutTicket(Set<String> instances) {
    for (String name : instances) {
      ResourceDefinition definition = profile.definition(InstanceName.resource(name));
      if (definition.managed()
          && Tickets.fencing(definition, true, documents.effective().tickets()) != null) {
        return name;
      }
    }
    return null;
  }

  /** Returns the instances that the former JVM has started, found running, or was told to start. */
  private Set<String> started(ReportDocument former) {
    OrdersDocument orders = documents.get(self.ordersKey, OrdersDocument.class);
    boolean unreported =
        orders != null
            && orders.incarnation().equals(former.incarnation())
            && orders.number().compareTo(former.consumed()) > 0;
    Map<String, ResourceState> states =
        orders != null && unreported ? orders.unreported(former.resources()) : former.resources();
    Set<String> started =
        new HashSet<>(Maps.filterValues(states, one -> one.phase().isPossiblyActive()).keySet());
    if (orders == null || (unreported && orders.sync())) {
      // Lost orders may have started whatever it could run.
      former
          .probes()
          .results()
          .forEach((id, result) -> {
            if (result == Probe.INSTALLED) {
              started.addAll(ExternalStates.instances(profile.definition(id)));
            }
          });
    }
    return started;
  }

  private static SortedSet<String> only(Set<String> resources, Set<String> instances) {
    return ImmutableSortedSet.copyOf(
        Sets.filter(instances, name -> resources.contains(InstanceName.resource(name))));
  }

  void forgetWait() {
    wakeAtNanos = Long.MAX_VALUE;
  }

  long wakeAtNanos() {
    return wakeAtNanos;
  }
}
