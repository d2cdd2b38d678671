package io.pacekeeper.agents;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.agents.host.AgentMetadata;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ExternalAgent;
import java.nio.file.Path;
import java.util.SortedMap;

/**
 * An OCF resource agent with its parameters. Immutable.
 *
 * <pre>{@code
 * Resource address =
 *     Resource.of("address", OcfAgent.of("ocf:heartbeat:IPaddr2").parameter("ip", "192.168.90.200"))
 *         .monitor(Duration.ofSeconds(10), Duration.ofSeconds(20))
 *         .build();
 * }</pre>
 */
public final class OcfAgent implements ExternalAgent {
  private final AgentMetadata metadata;
  private final AgentDefinition definition;

  private OcfAgent(AgentMetadata metadata, AgentDefinition definition) {
    this.metadata = metadata;
    this.definition = definition;
  }

  /**
   * Returns an agent without parameters.
   *
   * @param name its name, such as {@code ocf:heartbeat:IPaddr2}
   * @throws IllegalArgumentException if it is not installed on this host
   */
  public static OcfAgent of(String name) {
    if (!name.startsWith("ocf:")) {
      throw new IllegalArgumentException(
          "'" + name + "' is not an OCF agent: write a name like ocf:heartbeat:IPaddr2");
    }
    return new OcfAgent(AgentCatalog.ofHost().metadata(name), new AgentDefinition(name));
  }

  /**
   * Returns a copy with a parameter. The cluster stores it, so use {@link #secretFile} for
   * passwords.
   *
   * @throws IllegalArgumentException if the agent has no such parameter
   */
  public OcfAgent parameter(String name, String value) {
    metadata.requireKnown(name);
    return new OcfAgent(metadata, definition.with(name, value));
  }

  /**
   * Returns a copy with a password, which the host reads from a file each time it runs the agent.
   * It appears in no log, and the cluster does not store it.
   */
  public OcfAgent secretFile(String name, Path file) {
    return parameter(name + AgentDefinition.FROM_FILE, file.toAbsolutePath().toString());
  }

  @Override
  public String name() {
    return definition.name();
  }

  @Override
  public SortedMap<String, String> parameters() {
    metadata.check(definition);
    return definition.parameters();
  }

  @Override
  public String toString() {
    return definition.toString();
  }
}
