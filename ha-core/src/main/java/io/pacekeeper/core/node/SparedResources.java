package io.pacekeeper.core.node;

import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Spared;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What {@code no-quorum-policy} lets a JVM go on running after its lease has ended. Only that JVM,
 * its companion, a device or an administrator can say that this is over.
 */
public final class SparedResources {
  private SparedResources() {}

  /** Returns the resources that may still be active in lost JVMs of a node. */
  public static Set<String> on(Documents documents, String node, ConfigDocument config) {
    Spared spared = of(documents, node, config);
    return spared == null ? Set.of() : spared.resources();
  }

  /** Returns the same with the incarnation that has to be confirmed dead, or null if nothing. */
  public static @Nullable Spared of(Documents documents, String node, ConfigDocument config) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    if (lease == null || report == null) {
      return ofEarlierJvms(documents, node);
    }
    // The lease of a new JVM may be read before its report.
    return lease.state() == LeaseDocument.State.REVOKED
            || !lease.incarnation().equals(report.incarnation())
        ? afterTheLease(documents, node, config)
        : ofEarlierJvms(documents, node);
  }

  /** Returns what may be active once the present lease of a node has run out. */
  public static @Nullable Spared afterTheLease(
      Documents documents, String node, ConfigDocument config) {
    Spared earlier = ofEarlierJvms(documents, node);
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    if (report == null || (lease != null && isKnownToBeGone(lease))) {
      return earlier;
    }
    SortedSet<String> spared = ofReporter(documents, node, report, config);
    if (spared.isEmpty()) {
      return earlier;
    }
    spared.addAll(earlier == null ? Set.of() : earlier.resources());
    return new Spared(report.incarnation(), spared);
  }

  /** Returns what the JVMs before the last one of a node may still run, or null. */
  public static @Nullable Spared ofEarlierJvms(Documents documents, String node) {
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    Spared spared = report == null ? null : report.spared();
    FencingDocument fencing = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    if (report == null || spared == null || fencing == null) {
      return spared;
    }
    // A device knows only the present host of the node.
    List<String> named = List.of(spared.incarnation(), report.incarnation());
    return fencing.confirmations().stream()
            .anyMatch(one ->
                one.means() == FencingDocument.Means.HAND && named.contains(one.incarnation()))
        ? null
        : spared;
  }

  private static boolean isKnownToBeGone(LeaseDocument lease) {
    return lease.host() == LeaseDocument.Host.OFF
        || (lease.state().isOver() && lease.state() != LeaseDocument.State.REVOKED);
  }

  private static SortedSet<String> ofReporter(
      Documents documents, String node, ReportDocument report, ConfigDocument config) {
    SortedSet<String> spared = new TreeSet<>();
    // An older version reports no policy.
    NoQuorumPolicy policy =
        report.noQuorumPolicy() == NoQuorumPolicy.STOP
            ? config.options().noQuorumPolicy()
            : report.noQuorumPolicy();
    if (policy != NoQuorumPolicy.DEMOTE && !policy.spares()) {
      return spared;
    }
    // The node has not read what came into force since it was cut off.
    List<Application> releases = new ArrayList<>(config.applications().values());
    DeclaredDocument own = documents.get(DocumentKey.declared(node), DeclaredDocument.class);
    if (own != null) {
      releases.add(own.declarations());
    }
    OrdersDocument orders = documents.get(DocumentKey.orders(node), OrdersDocument.class);
    SortedMap<String, ResourceState> states =
        orders == null || report.consumed().compareTo(orders.number()) >= 0
            ? report.resources()
            : orders.unreported(report.resources());
    states.forEach((name, state) -> {
      for (Application application : releases) {
        ResourceDefinition one = application.resources().get(InstanceName.resource(name));
        if (one != null && state.phase().isPossiblyActive() && isSpared(one, policy)) {
          spared.add(one.id());
        }
      }
    });
    return spared;
  }

  private static boolean isSpared(ResourceDefinition one, NoQuorumPolicy policy) {
    return policy.spares()
        ? one.isAnonymousClone() || one.requires() != Requires.FENCING
        : one.isAnonymousClone() && one.isPromotable();
  }
}
