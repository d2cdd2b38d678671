package io.pacekeeper.agents.host;

import io.pacekeeper.api.AgentDefinition;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The metadata that an agent reports about itself.
 *
 * @param name its full name
 * @param summary what it does, in one line
 * @param description what it does, in detail
 * @param parameters its parameters
 * @param actions its actions, with the timeouts and intervals that it advises
 * @param reload the action that applies changed parameters, or null if it has none
 */
public record AgentMetadata(
    String name,
    String summary,
    String description,
    List<Parameter> parameters,
    List<Action> actions,
    @Nullable String reload) {
  /** What every OCF agent understands without saying so. */
  private static final Set<String> OCF_PARAMETERS =
      Set.of("trace_ra", "trace_file", "trace_dir", "OCF_CHECK_LEVEL");

  /** What the cluster passes to a fence agent with each call. */
  private static final Set<String> FENCE_TARGET = Set.of("action", "nodename", "plug", "port");

  /**
   * A parameter.
   *
   * @param fallback its default; may be empty
   * @param reloadable whether a new value needs no restart
   * @param formerName the deprecated parameter that it replaces; may be empty
   */
  public record Parameter(
      String name,
      String summary,
      String fallback,
      boolean required,
      boolean reloadable,
      boolean deprecated,
      String formerName) {}

  /**
   * An action. Texts are empty where the agent says nothing.
   *
   * @param automatic whether a node needs this action before it can use its storage
   */
  public record Action(
      String name, String timeout, String interval, String role, boolean automatic) {}

  public AgentMetadata {
    parameters = List.copyOf(parameters);
    actions = List.copyOf(actions);
  }

  /** Returns whether the agent has an action. */
  public boolean can(String action) {
    return actions.stream().anyMatch(one -> one.name().equals(action));
  }

  /** Returns whether the agent has a parameter. */
  public boolean takes(String parameter) {
    return parameters.stream().anyMatch(one -> one.name().equals(parameter));
  }

  /**
   * Checks the name of a parameter.
   *
   * @throws IllegalArgumentException if the agent does not know it
   */
  public void requireKnown(String parameter) {
    String plain = AgentDefinition.plainName(parameter);
    if (isFenceAgent() && plain.equals("action")) {
      throw new IllegalArgumentException(
          "the cluster sets the action of " + name + ": leave it out, and see stonith-action");
    }
    if (!takes(plain) && !(name.startsWith("ocf:") && OCF_PARAMETERS.contains(plain))) {
      String known =
          parameters.stream()
              .filter(one -> !one.deprecated())
              .map(Parameter::name)
              .collect(Collectors.joining(", "));
      throw new IllegalArgumentException(
          "%s has no parameter %s; %s"
              .formatted(
                  name, plain, known.isEmpty() ? "it takes none" : "its parameters: " + known));
    }
  }

  /**
   * Checks a definition.
   *
   * @throws IllegalArgumentException if a parameter is unknown or missing
   */
  public void check(AgentDefinition agent) {
    if (actions.stream().anyMatch(Action::automatic)) {
      throw new IllegalArgumentException(
          name + " only cuts a host off from its storage: use a device that switches it off");
    }
    agent.parameters().keySet().forEach(this::requireKnown);
    for (Parameter one : parameters) {
      boolean needed =
          one.required()
              && !one.deprecated()
              && one.fallback().isEmpty()
              && !(isFenceAgent() && FENCE_TARGET.contains(one.name()));
      if (needed && !sets(agent, one.name()) && !sets(agent, one.formerName())) {
        throw new IllegalArgumentException(
            "%s needs the parameter %s: %s".formatted(name, one.name(), one.summary()));
      }
    }
  }

  /**
   * Returns the parameter that gives a fence agent the port of a node, or null if it has none, or
   * if the definition already names a host.
   */
  public @Nullable String targetParameter(AgentDefinition agent) {
    if (sets(agent, "plug") || sets(agent, "port") || sets(agent, "uuid")) {
      return null;
    }
    if (isForBoards()) {
      return sets(agent, "ip") || sets(agent, "ipaddr") ? null : "ip";
    }
    return takes("plug") ? "plug" : takes("port") ? "port" : null;
  }

  /** Returns the action that applies changed parameters, or null if they need a restart. */
  @Nullable String reloadAction(AgentDefinition before, AgentDefinition after) {
    AgentDefinition one = before;
    AgentDefinition other = after;
    for (Parameter parameter : parameters) {
      if (parameter.reloadable()) {
        one = one.with(parameter.name(), "");
        other = other.with(parameter.name(), "");
      }
    }
    return one.equals(other) ? reload : null;
  }

  /** Returns whether the address of a fence agent is that of one host's management board. */
  boolean isForBoards() {
    // These two offer port_as_ip, too, but their address is a server's.
    return takes("port_as_ip") && !Set.of("fence_powerman", "fence_vmware").contains(name);
  }

  private boolean isFenceAgent() {
    return name.startsWith("fence_");
  }

  private static boolean sets(AgentDefinition agent, String parameter) {
    return agent.parameters().containsKey(parameter)
        || agent.parameters().containsKey(parameter + AgentDefinition.FROM_FILE);
  }
}
