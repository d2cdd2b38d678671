package io.pacekeeper.cli.agents;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.internal.UnreliableAgents;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.policy.model.NodeDefinition;
import io.pacekeeper.core.policy.model.PrimitiveDefinition;
import io.pacekeeper.core.policy.rule.RuleContext;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Imports the resources and fencing devices of a CIB, the XML configuration of a Pacemaker cluster.
 *
 * <p>The import reports each OCF agent or fence agent that is not installed on this host. It does
 * not check that a systemd unit exists.
 */
record ImportedResources(PacemakerCluster cib, ConfigEdit edit) {
  private static final List<String> SAME_NAME =
      List.of("is-managed", "maintenance", "priority", "allow-unhealthy-nodes", "multiple-active");
  static final List<String> OPERATIONS = List.of("start", "stop", "promote", "demote", "notify");

  void addAll() {
    cib.noteRules(cib.input().resourceDefaults());
    Set<String> seen = new HashSet<>();
    for (WorkingPrimitive primitive : cib.primitives()) {
      String id = primitive.definition().id();
      if (seen.add(id)) {
        for (WorkingResource level = primitive; level != null; level = level.parent()) {
          cib.noteRules(level.definition().meta());
          cib.noteRules(level.definition().utilization());
        }
        boolean device = primitive.definition().standard().equals("stonith");
        cib.attempt(
            (device ? "fencing device " : "resource ") + id,
            device ? () -> addDevice(primitive) : () -> add(primitive));
      }
    }
  }

  private void addDevice(WorkingPrimitive primitive) {
    String id = primitive.definition().id();
    cib.differences()
        .add(
            "fencing devices run on no node: they add nothing to its load, and have no constraints");
    if ("stopped".equalsIgnoreCase(primitive.meta("target-role"))) {
      throw new HaException("it is disabled");
    }
    UnreliableAgents.refusal(primitive.definition().type())
        .ifPresent(reason ->
            noteAgent(
                id,
                reason
                    + ": remove the device from the CIB, because --force imports it, and a resource can then run twice"));
    Map<String, String> settings = parameters(primitive);
    settings.putAll(deviceMonitor(primitive.definition()));
    FencingDeviceDefinition device =
        DeviceSettings.read(
            id,
            primitive.definition().type(),
            settings,
            cib.input().nodes().stream().map(NodeDefinition::name).collect(Collectors.toSet()),
            name -> cib.unsupported().add("setting " + name + " of " + id),
            cib.differences()::add);
    if (AgentCatalog.ofHost().has(primitive.definition().type())) {
      DeviceSettings.check(device);
    } else if (device.hosts().isEmpty() && device.ports().isEmpty()) {
      throw new HaException("its agent is not installed here, and it names no hosts");
    }
    noteIfMissing(id, primitive.definition().type());
    edit.fencing((devices, topologies) -> devices.put(id, device));
  }

  /** Returns the limits of a device's recurring monitor. */
  private Map<String, String> deviceMonitor(PrimitiveDefinition source) {
    Map<String, String> limits = new TreeMap<>();
    for (var operation : source.operations()) {
      Map<String, String> own = cib.values(operation.meta(), cib.context());
      own.putAll(operation.attributes());
      long interval = Words.interval(own.getOrDefault("interval", "0"));
      if (!operation.name().equals("monitor") || interval <= 0) {
        continue;
      }
      if (limits.isEmpty() && Words.truth(own.get("enabled"), true)) {
        own.keySet().retainAll(Set.of("timeout"));
        limits.putAll(limits(source, "monitor", interval, own));
        limits.keySet().retainAll(Set.of("op.monitor.interval", "op.monitor.timeout"));
      } else {
        cib.differences()
            .add("the operation %s of %s is not imported".formatted(operation.id(), source.id()));
      }
    }
    return limits;
  }

  private void add(WorkingPrimitive primitive) {
    String id = primitive.definition().id();
    AgentDefinition agent = agent(primitive);
    ResourceDefinition definition = AgentAdvice.NONE.definition(id, agent);
    Map<String, String> settings = settings(primitive);
    if (primitive.top() instanceof WorkingClone clone) {
      addCloning(clone, settings);
      definition = AgentAdvice.NONE.cloned(definition, clone.promotable(), settings);
    }
    if (!definition.isPromotable()) {
      settings.keySet().removeIf(name -> name.matches("op.(promote|demote|notify).*"));
      settings.computeIfPresent(
          "target-role", (name, role) -> role.equalsIgnoreCase("stopped") ? role : null);
    }
    if (primitive.parent() instanceof WorkingGroup group) {
      definition =
          DefinitionChanges.withGroup(
              definition,
              new GroupMembership(group.definition().id(), group.children().indexOf(primitive)));
      if (!Words.truth(group.meta("ordered"), true)
          || !Words.truth(group.meta("collocated"), true)) {
        cib.unsupported()
            .add(
                "group "
                    + group.definition().id()
                    + ": its members always share a node and start in order");
      }
    }
    UnsupportedAgents.reason(definition)
        .ifPresentOrElse(reason -> noteAgent(id, reason), () -> noteIfMissing(id, agent.name()));
    edit.put(AgentAdvice.NONE.monitored(definition, settings));
    settings.forEach((name, value) ->
        cib.attempt("setting of " + id, () -> ResourceCreate.set(edit, id, Map.of(name, value))));
  }

  private void noteIfMissing(String id, String agent) {
    if (!agent.startsWith("systemd:") && !AgentCatalog.ofHost().has(agent)) {
      noteAgent(
          id,
          agent + " is not installed on this host: install it, or import on a host that has it");
    }
  }

  /** The resource is kept, because what depends on it would otherwise start without it. */
  private void noteAgent(String id, String problem) {
    cib.unsupported().add("agent of " + id + ": " + problem);
  }

  private AgentDefinition agent(WorkingPrimitive primitive) {
    PrimitiveDefinition source = primitive.definition();
    return switch (source.standard()) {
      case "ocf" ->
          new AgentDefinition(
              "ocf:" + source.provider() + ":" + source.type(), parameters(primitive));
      case "systemd", "service" -> new AgentDefinition("systemd:" + source.type());
      default ->
          throw new HaException("only ocf and systemd agents run here, not " + source.standard());
    };
  }

  private SortedMap<String, String> parameters(WorkingPrimitive primitive) {
    SortedMap<String, String> all = new TreeMap<>();
    for (WorkingResource level = primitive; level != null; level = level.parent()) {
      cib.values(level.definition().parameters(), cib.context())
          .forEach((name, value) -> all.putIfAbsent(name, value));
    }
    for (String name : List.copyOf(all.keySet())) {
      if (all.remove(name, "lrm://")) {
        // That is where cibsecret keeps the value.
        all.put(
            name + AgentDefinition.FROM_FILE,
            "/var/lib/pacemaker/lrm/secrets/" + primitive.definition().id() + "/" + name);
      }
    }
    return all;
  }

  private Map<String, String> settings(WorkingPrimitive primitive) {
    Map<String, String> settings = operations(primitive.definition());
    primitive
        .meta()
        .forEach((name, value) -> {
          if (!value.isEmpty()
              && !value.matches("#?default")
              && (SAME_NAME.contains(name) || name.equals("migration-threshold"))) {
            settings.put(name, value);
          }
        });
    String role = Objects.requireNonNullElse(primitive.meta("target-role"), "");
    if (role.matches("(?i)stopped|unpromoted|slave")) {
      settings.put("target-role", role.equalsIgnoreCase("stopped") ? "Stopped" : "Unpromoted");
    }
    settings.put("resource-stickiness", Score.format(primitive.stickiness()));
    if (primitive.failureTimeout() > 0) {
      settings.put("failure-timeout", primitive.failureTimeout() + "s");
    }
    primitive
        .utilization()
        .forEach((name, amount) -> settings.put(Overrides.UTILIZATION + name, amount.toString()));
    String id = primitive.definition().id();
    if (primitive.stickiness() < 0) {
      cib.differences().add("the negative stickiness of " + id + " counts as 0");
    }
    if (primitive.has(ResourceFlag.ALLOW_MIGRATE)) {
      cib.differences().add(id + " is stopped and started when it moves: agents do not migrate");
    }
    for (String name : List.of("requires", "container", "critical")) {
      String value = primitive.meta(name);
      // Outside a group, critical is only the default influence of colocations.
      boolean carried = name.equals("critical") && !(primitive.parent() instanceof WorkingGroup);
      if (value != null && !value.matches("fencing|true") && !carried) {
        cib.unsupported().add("setting " + name + " of " + id);
      }
    }
    return settings;
  }

  private static void addCloning(WorkingClone clone, Map<String, String> settings) {
    if (clone.cloneMax() == 0) {
      settings.put("target-role", "Stopped");
    }
    if (clone.meta("clone-max") != null || !clone.anonymous()) {
      settings.put("clone-max", Integer.toString(Math.max(1, clone.cloneMax())));
    }
    if (!clone.anonymous()) {
      settings.put("globally-unique", "true");
      settings.put("clone-node-max", Integer.toString(clone.cloneNodeMax()));
    }
    for (String name : List.of("clone-min", "interleave", "ordered", "notify")) {
      String value = clone.meta(name);
      if (value != null) {
        settings.put(name, value);
      }
    }
    if (clone.promotable() && clone.promotedMax() == 0) {
      settings.putIfAbsent("target-role", "Unpromoted");
    } else if (clone.promotable()) {
      settings.put("promoted-max", Integer.toString(clone.promotedMax()));
      settings.put("promoted-node-max", Integer.toString(clone.promotedNodeMax()));
    }
  }

  private Map<String, String> operations(PrimitiveDefinition source) {
    Map<String, String> settings = new TreeMap<>();
    OPERATIONS.forEach(name -> settings.putAll(limits(source, name, 0, Map.of())));
    for (var operation : source.operations()) {
      Map<String, String> own = cib.values(operation.meta(), cib.context());
      own.putAll(operation.attributes());
      long interval = Words.interval(own.getOrDefault("interval", "0"));
      boolean recurs = operation.name().equals("monitor") && interval > 0;
      if (!Words.truth(own.get("enabled"), true)
          || !(recurs || OPERATIONS.contains(operation.name()))) {
        continue;
      }
      cib.attempt(
          "operation " + operation.id(),
          () -> {
            Map<String, String> limits =
                limits(source, operation.name(), recurs ? interval : 0, own);
            if (recurs && !Collections.disjoint(limits.keySet(), settings.keySet())) {
              throw new HaException("only the first monitor of each role is imported");
            }
            settings.putAll(limits);
            Map<String, String> parameters = cib.values(operation.parameters(), cib.context());
            parameters.remove("depth", "0");
            if (!parameters.isEmpty() || Words.interval(own.getOrDefault("start-delay", "0")) > 0) {
              throw new HaException("it runs without its own parameters and start-delay");
            }
          });
    }
    return settings;
  }

  private Map<String, String> limits(
      PrimitiveDefinition source, String operation, long interval, Map<String, String> own) {
    Map<String, String> limits =
        cib.values(
            cib.input().operationDefaults(),
            cib.context()
                .withAgent(
                    new RuleContext.Agent(source.standard(), source.provider(), source.type()))
                .withOperation(new RuleContext.Operation(operation, interval)));
    limits.putAll(own);
    limits
        .keySet()
        .retainAll(
            operation.equals("notify")
                ? Set.of("timeout")
                : interval > 0
                    ? Set.of("timeout", "on-fail", "role")
                    : Set.of("timeout", "on-fail"));
    limits.computeIfPresent(
        "timeout", (name, value) -> Durations.format(Duration.ofMillis(Words.timeout(value))));
    if (interval > 0) {
      limits.put("interval", Durations.format(Duration.ofMillis(interval)));
    }
    return ResourceWords.operation(operation, limits);
  }
}
