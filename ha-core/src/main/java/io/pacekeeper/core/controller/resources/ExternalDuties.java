package io.pacekeeper.core.controller.resources;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.constraint.RuleLocations;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.ReportDocument.Probe;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which resources with external agents a node looks after.
 *
 * @param everything whether it also runs those that its application does not declare
 * @param resources those that it probes and runs, by id
 * @param others those that it cannot probe, with what it reports of them
 * @param excluded those that {@code resource-discovery} keeps it from probing
 * @param attributes the attributes of the node from which that follows
 * @param stopRanks see {@link ConstraintGraph#stopRanks}
 * @param effective the cluster's resources from which all this follows
 * @param declarations the version of the node's declarations from which all this follows
 */
record ExternalDuties(
    String host,
    Machine machine,
    boolean everything,
    SortedMap<String, ResourceDefinition> resources,
    Map<String, Probe> others,
    Set<String> excluded,
    Map<String, String> attributes,
    Map<String, Integer> stopRanks,
    @Nullable EffectiveResources effective,
    long declarations) {
  static final ExternalDuties NONE =
      new ExternalDuties(
          "",
          Machine.UNKNOWN,
          false,
          ImmutableSortedMap.of(),
          Map.of(),
          Set.of(),
          Map.of(),
          Map.of(),
          null,
          0);

  // The resources are made anew after each change, so the same object says that nothing changed.
  @SuppressWarnings("ReferenceEquality")
  ExternalDuties updated(NodeIdentity self, ClusterDocuments documents, NodeProfile profile) {
    return documents.effective() == effective
            && profile.declarations() == declarations
            && attributes.equals(attributesOf(self, documents))
        ? this
        : of(self, documents, profile);
  }

  /** Returns whether the cluster has a resource with an agent that this node does not run. */
  boolean isLeftToOthers(String id) {
    ResourceDefinition definition = effective == null ? null : effective.definitions().get(id);
    return definition != null && definition.agent() != null && !resources.containsKey(id);
  }

  /** Returns the cluster's definition of a resource, or the given one if its agent is another. */
  ResourceDefinition newest(ResourceDefinition former) {
    ResourceDefinition now = effective == null ? null : effective.definitions().get(former.id());
    AgentDefinition agent = now == null ? null : now.agent();
    return now != null && agent != null && runs(former, agent) ? now : former;
  }

  private static ExternalDuties of(
      NodeIdentity self, ClusterDocuments documents, NodeProfile profile) {
    boolean everything = self.options.hostAgents();
    SortedMap<String, ResourceDefinition> all = documents.effective().definitions();
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>();
    Map<String, Probe> others = new HashMap<>();
    Map<String, String> attributes = attributesOf(self, documents);
    Set<String> unwanted =
        documents.effective().graph().locations().on(self.node(), attributes).stream()
            .filter(one -> !one.probed())
            .map(RuleLocations.Preference::resource)
            .collect(Collectors.toSet());
    Set<String> excluded = new HashSet<>();
    for (ResourceDefinition own : profile.declared().values()) {
      if (own.agent() != null && !all.containsKey(own.id())) {
        others.put(own.id(), Probe.PENDING);
      }
    }
    for (ResourceDefinition definition : all.values()) {
      AgentDefinition agent = definition.agent();
      if (agent == null) {
        continue;
      }
      ResourceDefinition own = profile.declared().get(definition.id());
      boolean able = own == null ? everything : runs(own, agent);
      if (able && unwanted.contains(definition.id())) {
        excluded.add(definition.id());
        others.put(definition.id(), Probe.MISSING);
      } else if (able) {
        resources.put(definition.id(), definition);
      } else if (everything) {
        others.put(definition.id(), Probe.MISSING);
      }
    }
    return new ExternalDuties(
        self.options.host(),
        self.options.machine(),
        everything,
        resources,
        others,
        excluded,
        attributes,
        resources.isEmpty() ? Map.of() : documents.effective().graph().stopRanks(),
        documents.effective(),
        profile.declarations());
  }

  /**
   * The cluster's definition may have other parameters, but cannot make the node run another agent.
   */
  private static boolean runs(ResourceDefinition own, AgentDefinition agent) {
    AgentDefinition declared = own.agent();
    return declared != null && declared.name().equals(agent.name());
  }

  private static Map<String, String> attributesOf(NodeIdentity self, ClusterDocuments documents) {
    if (documents.effective().graph().locations().isEmpty()) {
      return Map.of();
    }
    MemberDocument member = documents.get(self.memberKey, MemberDocument.class);
    NodeDocument settings = documents.get(DocumentKey.node(self.node()), NodeDocument.class);
    Map<String, String> all =
        new HashMap<>(member == null ? self.options.settings().attributes() : member.attributes());
    if (settings != null) {
      all.putAll(settings.attributesWith(member));
    }
    return all;
  }

  /** Returns its resources and the excluded ones, which may still run from before. */
  Collection<ResourceDefinition> runnable() {
    return excluded.isEmpty()
        ? resources.values()
        : Stream.concat(resources.values().stream(), excluded.stream().map(this::definition))
            .toList();
  }

  /** Returns the cluster's definition of an excluded resource. */
  ResourceDefinition definition(String id) {
    return Objects.requireNonNull(Objects.requireNonNull(effective).definitions().get(id));
  }
}
