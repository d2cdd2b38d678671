package io.pacekeeper.core.node;

import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** What {@code no-quorum-policy} lets a node go on running after its lease has been revoked. */
public final class SparedResources {
  private SparedResources() {}

  /** Returns the resources that may still be active on a node that is only cut off. */
  public static Set<String> on(Documents documents, String node, ConfigDocument config) {
    NoQuorumPolicy policy = config.options().noQuorumPolicy();
    if (policy != NoQuorumPolicy.DEMOTE && !policy.spares()) {
      return Set.of();
    }
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    if (lease == null
        || report == null
        || lease.state() != LeaseDocument.State.REVOKED
        || lease.host() == LeaseDocument.Host.OFF) {
      return Set.of();
    }
    OrdersDocument orders = documents.get(DocumentKey.orders(node), OrdersDocument.class);
    SortedMap<String, ResourceState> states =
        orders == null || report.consumed().compareTo(orders.number()) >= 0
            ? report.resources()
            : orders.unreported(report.resources());
    Set<String> spared = new TreeSet<>();
    states.forEach(
        (name, state) -> {
          for (Application application : config.applications().values()) {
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
