package io.pacekeeper.cli.agents;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.agents.host.AgentMetadata;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.policy.rule.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The parameters, timeouts and intervals that an agent on this host advises for a resource. */
record AgentAdvice(List<AgentMetadata.Action> actions) {
  /** Advises the defaults. */
  static final AgentAdvice NONE = new AgentAdvice(List.of());

  private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);

  /** Returns the advice of an agent, or the defaults if this host does not have it. */
  static AgentAdvice of(AgentDefinition agent) {
    AgentCatalog catalog = AgentCatalog.ofHost();
    return catalog.has(agent.name()) || agent.name().startsWith("systemd:")
        ? new AgentAdvice(catalog.metadata(agent.name()).actions())
        : NONE;
  }

  /** Returns the full name of a resource agent. The type alone is enough if it is unique. */
  static String fullName(String name) {
    if (name.startsWith("systemd:")) {
      return name;
    }
    List<String> all = AgentCatalog.ofHost().resourceAgentNames();
    List<String> found =
        all.stream()
            .filter(one ->
                one.equals(name) || one.substring(one.lastIndexOf(':') + 1).equalsIgnoreCase(name))
            .toList();
    if (found.size() == 1) {
      return found.get(0);
    }
    throw new HaException(
        found.isEmpty()
            ? "this host has no resource agent "
                + name
                + "; pk resource agents lists those that it has"
            : "several agents are named " + name + ": write " + String.join(" or ", found));
  }

  /** Throws if a parameter is unknown or missing. */
  static void check(AgentDefinition agent) {
    AgentCatalog.ofHost().metadata(agent.name()).check(agent);
  }

  /** Returns a copy with other parameters; an empty value removes one. */
  static AgentDefinition changed(AgentDefinition agent, Map<String, String> parameters) {
    AgentDefinition result = agent;
    for (Map.Entry<String, String> one : parameters.entrySet()) {
      result = result.with(one.getKey(), one.getValue());
    }
    return result;
  }

  ResourceDefinition definition(String id, AgentDefinition agent) {
    return Resource.of(id, agent)
        .start(timeout("start"), OnFail.RESTART)
        .stop(timeout("stop"), OnFail.FENCE)
        .build()
        .definition();
  }

  MonitorDefinition monitor(Role role) {
    Optional<AgentMetadata.Action> advised =
        named("monitor")
            .filter(one -> one.role().matches("(?i)promoted|master") == (role == Role.PROMOTED))
            .findFirst();
    return new MonitorDefinition(
        advised.map(one -> duration(one.interval(), DEFAULT_INTERVAL)).orElse(DEFAULT_INTERVAL),
        timeout("monitor"),
        OnFail.RESTART,
        role);
  }

  /**
   * Returns a resource as a clone. Removes from the map the settings that cannot be stored as
   * overrides.
   */
  ResourceDefinition cloned(
      ResourceDefinition definition, boolean promotable, Map<String, String> settings) {
    boolean promotes = takeFlag(settings, "promotable") || promotable;
    if (promotes && !actions.isEmpty() && named("promote").findAny().isEmpty()) {
      throw new HaException(
          "the agent of " + definition.id() + " cannot promote: make it a plain clone");
    }
    boolean unique = takeFlag(settings, "globally-unique");
    int max =
        unique
            ? CommandInput.value(
                "clone-max", settings.getOrDefault("clone-max", "0"), AttributeValue::number)
            : 0;
    PromotionPolicy promotion =
        new PromotionPolicy(
            1,
            1,
            new OperationDefinition(timeout("promote"), OnFail.RESTART),
            new OperationDefinition(timeout("demote"), OnFail.RESTART));
    String notifyTimeout = settings.remove("op.notify.timeout");
    Duration notify =
        notifyTimeout == null ? timeout("notify") : CommandInput.duration("notify", notifyTimeout);
    return DefinitionChanges.withCloning(
        definition,
        new ClonePolicy(max, 1, 0, false, false, unique, promotes ? promotion : null),
        takeFlag(settings, "notify") ? notify : null);
  }

  /** Returns a resource with a monitor for each of its roles. */
  ResourceDefinition monitored(ResourceDefinition definition) {
    ResourceDefinition result = DefinitionChanges.withMonitor(definition, monitor(Role.STARTED));
    return result.isPromotable()
        ? DefinitionChanges.withMonitor(result, monitor(Role.PROMOTED))
        : result;
  }

  /** Returns a resource with each monitor for which the settings have an interval. */
  ResourceDefinition monitored(ResourceDefinition definition, Map<String, String> settings) {
    ResourceDefinition result =
        settings.containsKey("op.monitor.interval")
            ? DefinitionChanges.withMonitor(definition, monitor(Role.STARTED))
            : definition;
    return settings.containsKey("op.promoted-monitor.interval")
        ? DefinitionChanges.withMonitor(result, monitor(Role.PROMOTED))
        : result;
  }

  private static boolean takeFlag(Map<String, String> settings, String name) {
    String value = settings.remove(name);
    return value != null && CommandInput.value(name, value, AttributeValue::flag);
  }

  private Duration timeout(String action) {
    Duration absent = OperationDefinition.DEFAULT_TIMEOUT;
    return named(action).findFirst().map(one -> duration(one.timeout(), absent)).orElse(absent);
  }

  private Stream<AgentMetadata.Action> named(String action) {
    return actions.stream().filter(one -> one.name().equals(action));
  }

  private static Duration duration(String text, Duration absent) {
    Long millis = Words.parsedInterval(text);
    return millis == null || millis <= 0 ? absent : Duration.ofMillis(millis);
  }
}
