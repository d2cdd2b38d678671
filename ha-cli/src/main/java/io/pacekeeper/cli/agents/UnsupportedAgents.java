package io.pacekeeper.cli.agents;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ResourceDefinition;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The common agents that need more of Pacemaker than the tools that the node answers. Their
 * metadata do not tell that, and their text also names tools that they call only in some modes.
 */
final class UnsupportedAgents {
  private UnsupportedAgents() {}

  /** Returns why the agent of a resource cannot work, if that is known. */
  static Optional<String> reason(ResourceDefinition resource) {
    AgentDefinition agent = Objects.requireNonNull(resource.agent());
    String needed =
        switch (agent.name()) {
          case "ocf:heartbeat:rabbitmq-cluster" -> "cibadmin";
          case "ocf:heartbeat:azure-events", "ocf:heartbeat:azure-events-az" -> "crm_simulate";
          case "ocf:heartbeat:ClusterMon", "ocf:pacemaker:ClusterMon" -> "crm_mon as a daemon";
          case "ocf:pacemaker:controld" -> "Corosync";
          default -> null;
        };
    return Optional.ofNullable(needed)
        .map(what ->
            "%s needs %s, which Pacekeeper does not have: use another agent, or leave it to Pacemaker"
                .formatted(agent.name(), what));
  }

  /** Only warns, because another version of the agent may need less. */
  static void warn(CommandSpec spec, ResourceDefinition resource) {
    reason(resource).ifPresent(reason -> spec.commandLine().getOut().println("Warning: " + reason));
  }
}
