package io.pacekeeper.core.node;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.FailedProbes;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a node's documents to find the state of the resources that external agents run on that
 * node. Such resources outlive the node's JVM.
 *
 * <p>See {@code docs/design/agents.md#a-proof-for-the-host}.
 */
public final class ExternalStates {
  /** How long a companion may take besides the stops themselves. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private ExternalStates() {}

  /** Adds the resources that a node has yet to probe, and those that it has found it can run. */
  static NodeFacts withProbes(NodeFacts facts, Probes probes, @Nullable ConfigDocument config) {
    if (probes.equals(Probes.NONE)) {
      return facts;
    }
    SortedMap<String, ResourceState> states = new TreeMap<>(facts.resources());
    // A lost node holds up no resource that was made after its last report.
    Probe absent =
        probes.everything() && facts.membership() != Membership.UNCLEAN
            ? Probe.PENDING
            : Probe.MISSING;
    Set<String> left = new HashSet<>();
    probes.leftRunning().forEach(name -> left.add(InstanceName.resource(name)));
    for (String id : external(config)) {
      ResourceState known = states.getOrDefault(id, ResourceState.STOPPED);
      if (probes.results().getOrDefault(id, absent) == Probe.PENDING
          && !known.phase().isPossiblyActive()) {
        Failure failure = known.failedProbe();
        int failcount = failure == null ? 0 : known.failcount();
        states.put(id, ResourceState.unprobed(failcount, failure, left.contains(id)));
      }
    }
    MemberDocument member = facts.member();
    if (member != null) {
      SortedSet<String> agents = new TreeSet<>(member.agents());
      agents.addAll(
          Maps.filterValues(probes.results(), result -> result != Probe.MISSING).keySet());
      member = member.withAgents(agents);
    }
    return new NodeFacts(
        facts.membership(),
        facts.node(),
        member,
        facts.leaving(),
        states,
        facts.released(),
        facts.restarting());
  }

  /**
   * Returns what may still be active on the host of a node whose JVM is gone.
   *
   * @param states returns what could be active if the JVM were alive
   */
  static SortedMap<String, ResourceState> leftovers(
      Documents documents,
      String node,
      @Nullable ConfigDocument config,
      Supplier<SortedMap<String, ResourceState>> states) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    Set<String> candidates;
    if (lease != null && lease.host() == Host.OFF) {
      candidates = Set.of();
    } else if (ImportedHost.has(lease)) {
      candidates = ImportedHost.resources(config);
    } else if (report == null) {
      boolean removed =
          !documents.has(DocumentKey.report(node)) && !documents.has(DocumentKey.orders(node));
      candidates = removed ? Set.of() : external(config);
    } else if (lease != null
        && !lease.isOfNobody()
        && !report.incarnation().equals(lease.incarnation())) {
      // A join writes both together, so the report has not been read again since.
      candidates = external(config);
    } else if (lease != null
        && lease.host() != Host.KEPT
        && (lease.host() == Host.STOPPED || lease.state() == LeaseDocument.State.RELEASED)) {
      // Neither a JVM nor its companion stops what was never probed.
      candidates =
          Maps.filterValues(report.probes().results(), result -> result == Probe.PENDING).keySet();
    } else {
      candidates = report.probes().results().keySet();
    }
    SortedMap<String, ResourceState> left = new TreeMap<>();
    if (!candidates.isEmpty()) {
      states
          .get()
          .forEach((name, state) -> {
            if (state.phase().isPossiblyActive()
                && candidates.contains(InstanceName.resource(name))) {
              left.put(name, state);
            }
          });
    }
    return left;
  }

  /**
   * Returns whether a host is spared although these resources could be active there: its node has
   * left in order, or its companion has stopped all but those whose probes fail. The cause may be a
   * typing error, which must not fence a host.
   */
  public static boolean isSpared(Documents documents, String node, Set<String> leftovers) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    if (lease == null) {
      return false;
    }
    return lease.state() == LeaseDocument.State.RELEASED
        || (lease.host() == Host.STOPPED
            && report != null
            && leftovers.stream()
                .allMatch(id -> FailedProbes.find(report.resources(), id) != null));
  }

  /** Returns whether a node runs the agent of a resource, or may do so when it is back. */
  public static boolean mayRun(@Nullable ReportDocument report, String id) {
    if (report == null) {
      return true;
    }
    Probe result = report.probes().results().get(id);
    return result == null ? report.probes().everything() : result != Probe.MISSING;
  }

  /** Returns the names under which a node could run a resource. */
  public static List<String> instances(ResourceDefinition definition) {
    ClonePolicy clone = definition.cloning();
    return clone == null || !clone.globallyUnique()
        ? List.of(definition.id())
        : IntStream.range(0, clone.max())
            .mapToObj(number -> InstanceName.of(definition.id(), number))
            .toList();
  }

  /** Returns how long a companion may take to stop these resources, one after the other. */
  public static Duration stopTime(
      Set<String> resources, Function<String, ResourceDefinition> definitions) {
    Duration time = GRACE;
    for (String id : resources) {
      ResourceDefinition definition = definitions.apply(id);
      ClonePolicy clone = definition.cloning();
      PromotionPolicy promotion = clone == null ? null : clone.promotion();
      time =
          time.plus(definition.stop().timeout())
              .plus(promotion == null ? Duration.ZERO : promotion.demote().timeout());
    }
    return Durations.atMostTenYears(time);
  }

  private static Set<String> external(@Nullable ConfigDocument config) {
    Map<String, ResourceDefinition> all = new HashMap<>();
    if (config != null) {
      config.applications().values().forEach(one -> one.resources().forEach(all::putIfAbsent));
    }
    all.values().removeIf(definition -> definition.agent() == null);
    return all.keySet();
  }
}
