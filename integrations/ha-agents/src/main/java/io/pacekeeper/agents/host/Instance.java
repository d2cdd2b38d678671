package io.pacekeeper.agents.host;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.AgentCall;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A resource or clone instance on this host, with all that is needed to stop it.
 *
 * @param name its id, with the number of a globally unique instance
 * @param meta its meta attributes, as agents get them
 * @param stopRank instances with a lower rank stop first
 * @param demoteTimeout zero unless it is promotable
 */
record Instance(
    String name,
    AgentDefinition agent,
    Map<String, String> meta,
    int stopRank,
    Duration stopTimeout,
    Duration demoteTimeout) {
  /** Returns the instance of a call, given how many nodes can run its agent. */
  static Instance of(String name, AgentCall call, int hosts) {
    ResourceDefinition definition = call.definition();
    ClonePolicy clone = definition.cloning();
    PromotionPolicy promotion = clone == null ? null : clone.promotion();
    Map<String, String> meta = new TreeMap<>();
    if (!definition.managed()) {
      meta.put("is_managed", "false");
    }
    if (clone != null) {
      meta.put("clone", Integer.toString(InstanceName.instance(name)));
      meta.put("clone_max", Integer.toString(clone.max() == 0 ? hosts : clone.max()));
      meta.put("clone_node_max", Integer.toString(clone.nodeMax()));
      meta.put("globally_unique", Boolean.toString(clone.globallyUnique()));
      meta.put("notify", Boolean.toString(definition.handling().notifyTimeout() != null));
    }
    if (promotion != null) {
      meta.put("promotable", "true");
      for (String role : List.of("promoted", "master")) {
        meta.put(role + "_max", Integer.toString(promotion.max()));
        meta.put(role + "_node_max", Integer.toString(promotion.nodeMax()));
      }
    }
    return new Instance(
        name,
        call.agent(),
        meta,
        call.stopRank(),
        definition.stop().timeout(),
        promotion == null ? Duration.ZERO : promotion.demote().timeout());
  }

  boolean isManaged() {
    return !meta.containsKey("is_managed");
  }

  boolean isNotified() {
    return Boolean.parseBoolean(meta.get("notify"));
  }

  boolean isPromotable() {
    return !demoteTimeout.isZero();
  }

  Instance with(AgentDefinition other) {
    return new Instance(name, other, meta, stopRank, stopTimeout, demoteTimeout);
  }

  Instance with(Map<String, String> moreMeta) {
    Map<String, String> all = new TreeMap<>(meta);
    all.putAll(moreMeta);
    return new Instance(name, agent, all, stopRank, stopTimeout, demoteTimeout);
  }
}
