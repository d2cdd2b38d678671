package io.pacekeeper.agents;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.agents.host.AgentMetadata;
import io.pacekeeper.agents.host.FenceProgram;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import io.pacekeeper.api.internal.AgentSecrets;
import io.pacekeeper.api.internal.FenceCall;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A fencing device that runs a fence agent of Linux. Immutable. The agent gets the device's name
 * for a node's host (its port) as {@code plug}, or as {@code ip} if each host has a device of its
 * own. If you set that parameter yourself, the device always switches the same host, and its
 * definition must name that one node.
 *
 * <pre>{@code
 * FencingDevice ipmi =
 *     FenceAgent.of("fence_ipmilan")
 *         .parameter("username", "admin")
 *         .secretFile("password", Path.of("/etc/pacekeeper/ipmi"));
 * }</pre>
 *
 * <p>{@link io.pacekeeper.api.fencing.CommandFencingDevice} is for a script of your own, and for an
 * agent that selects the host by another parameter.
 */
public final class FenceAgent implements FencingDevice {
  private final AgentMetadata metadata;
  private final AgentDefinition definition;

  private FenceAgent(AgentMetadata metadata, AgentDefinition definition) {
    this.metadata = metadata;
    this.definition = definition;
  }

  /**
   * Returns an agent without parameters.
   *
   * @param name its name, such as {@code fence_ipmilan}
   * @throws IllegalArgumentException if it is not installed on this host
   */
  public static FenceAgent of(String name) {
    if (!name.startsWith("fence_")) {
      throw new IllegalArgumentException(
          "'" + name + "' is not a fence agent: write a name like fence_ipmilan");
    }
    return new FenceAgent(AgentCatalog.ofHost().metadata(name), new AgentDefinition(name));
  }

  /**
   * Returns a copy with a parameter. Use {@link #secretFile} for passwords.
   *
   * @throws IllegalArgumentException if the agent has no such parameter, if the parameter is named
   *     like a password, or if the value contains one
   */
  public FenceAgent parameter(String name, String value) {
    metadata.requireKnown(name);
    AgentDefinition changed = definition.with(name, FenceCall.requireOneLine(name, value));
    AgentSecrets.requireNone(changed);
    return new FenceAgent(metadata, changed);
  }

  /**
   * Returns a copy with a password, which the host reads from a file each time it runs the agent.
   * It appears in no log, and the cluster does not store it.
   */
  public FenceAgent secretFile(String name, Path file) {
    return parameter(name + AgentDefinition.FROM_FILE, file.toAbsolutePath().toString());
  }

  @Override
  public FencingResult off(FencingTarget target) throws Exception {
    return program().off(target);
  }

  @Override
  public FencingResult reboot(FencingTarget target) throws Exception {
    return program().reboot(target);
  }

  @Override
  public FencingResult on(FencingTarget target) throws Exception {
    return program().on(target);
  }

  @Override
  public boolean splitsSlowReboot() {
    return program().splitsSlowReboot();
  }

  @Override
  public FencingResult monitor(FencingTarget target) throws Exception {
    return program().monitor(target);
  }

  @Override
  public FencingResult monitor(Duration timeout) throws Exception {
    return program().monitor(timeout);
  }

  @Override
  public PowerState status(FencingTarget target) throws Exception {
    return program().status(target);
  }

  @Override
  public boolean monitorsEachHost() {
    return program().monitorsEachHost();
  }

  @Override
  public Optional<String> fixedHost() {
    return program().fixedHost();
  }

  @Override
  public boolean isHeuristic() {
    return program().isHeuristic();
  }

  @Override
  public Optional<String> whyUnreliable() {
    return program().whyUnreliable();
  }

  private FenceProgram program() {
    return new FenceProgram(AgentCatalog.ofHost(), definition);
  }

  @Override
  public String toString() {
    return definition.toString();
  }
}
