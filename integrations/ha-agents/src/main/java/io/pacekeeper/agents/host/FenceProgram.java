package io.pacekeeper.agents.host;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import io.pacekeeper.api.internal.FenceCall;
import io.pacekeeper.api.internal.UnreliableAgents;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.runtime.external.AgentFailure;
import io.pacekeeper.runtime.fencing.DeviceCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Calls a fence agent. Its parameters go through its standard input, where no one can see them. */
public record FenceProgram(AgentCatalog catalog, AgentDefinition agent) implements FencingDevice {
  @Override
  public FencingResult off(FencingTarget target) throws Exception {
    return run("off", target);
  }

  @Override
  public FencingResult reboot(FencingTarget target) throws Exception {
    return run(metadata().can("reboot") ? "reboot" : "off", target);
  }

  @Override
  public FencingResult on(FencingTarget target) throws Exception {
    return run("on", target);
  }

  @Override
  public boolean splitsSlowReboot() {
    // Without reboot, the call that has timed out was an off, after which the host stays off.
    return metadata().can("reboot") && metadata().can("on");
  }

  @Override
  public PowerState status(FencingTarget target) throws Exception {
    return call("status", target, target.timeout()).power();
  }

  @Override
  public boolean monitorsEachHost() {
    try {
      return "ip".equals(metadata().targetParameter(agent));
    } catch (IllegalArgumentException e) {
      return false; // The monitor reports it.
    }
  }

  @Override
  public FencingResult monitor(Duration timeout) throws Exception {
    try {
      metadata().check(agent);
    } catch (IllegalArgumentException e) {
      return FencingResult.failed(String.valueOf(e.getMessage()));
    }
    return monitorsEachHost() ? FencingResult.succeeded() : call("monitor", null, timeout).result();
  }

  @Override
  public FencingResult monitor(FencingTarget target) throws Exception {
    return run("monitor", target);
  }

  @Override
  public Optional<String> fixedHost() {
    if (!catalog.has(agent.name())) {
      return Optional.empty(); // The monitor reports that.
    }
    AgentMetadata metadata = metadata();
    if (isHeuristic() || metadata.targetParameter(agent) != null) {
      return Optional.empty();
    }
    List<String> selectors =
        metadata.isForBoards()
            ? List.of("ip", "ipaddr", "plug", "port")
            : List.of("plug", "port", "uuid", "nodename");
    for (String name : selectors) {
      if (agent.parameters().containsKey(name + AgentDefinition.FROM_FILE)) {
        return Optional.of("");
      }
      if (agent.parameters().containsKey(name)) {
        return Optional.of(agent.parameters().get(name));
      }
    }
    return metadata.takes("nodename") ? Optional.empty() : Optional.of("");
  }

  @Override
  public boolean isHeuristic() {
    return FencingSetup.isHeuristic(agent);
  }

  @Override
  public Optional<String> whyUnreliable() {
    return UnreliableAgents.reason(agent.name());
  }

  private AgentMetadata metadata() {
    return catalog.metadata(agent.name());
  }

  private FencingResult run(String action, FencingTarget target) throws AgentFailure, IOException {
    String wrongHost =
        DeviceCheck.contradiction(
            agent.name(), fixedHost().orElse(""), target.node(), target.port());
    return wrongHost == null
        ? call(action, target, target.timeout()).result()
        : FencingResult.failed(wrongHost);
  }

  private FenceCall call(String action, @Nullable FencingTarget target, Duration timeout)
      throws AgentFailure, IOException {
    metadata().check(agent);
    ParameterValues values = new ParameterValues(agent);
    Map<String, String> all = new LinkedHashMap<>(values.all());
    all.put("action", action);
    if (target != null) {
      String parameter = metadata().targetParameter(agent);
      // A definition may fix this name only for a device that serves one host.
      if (parameter != null || !all.containsKey("nodename")) {
        all.put("nodename", target.node());
      }
      if (parameter != null) {
        all.put(parameter, target.port());
      }
    }
    List<String> command = List.of(catalog.program(agent.name()).toString());
    ProcessBuilder program = new AgentProgram(command, FenceCall.AGENT_VARIABLES).builder();
    return FenceCall.of(program, all, values.secrets(), timeout);
  }
}
