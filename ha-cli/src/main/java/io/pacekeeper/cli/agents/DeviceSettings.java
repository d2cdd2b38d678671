package io.pacekeeper.cli.agents;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.agents.host.FenceProgram;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.fencing.FenceCall;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.runtime.fencing.DeviceCheck;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Reads a fencing device from Pacemaker's settings: those with {@code pcmk_}, and the agent's own.
 */
final class DeviceSettings {
  private static final Pattern LIST = Pattern.compile("[\\s,;]+");
  private static final Pattern MAP = Pattern.compile("[\\s;]+");

  private DeviceSettings() {}

  /**
   * Returns the device.
   *
   * @param unsupported receives the names of the settings that are left out
   */
  static FencingDeviceDefinition read(
      String id, String agent, Map<String, String> settings, Consumer<String> unsupported) {
    if (!agent.startsWith("fence_")) {
      throw new HaException(agent + " is not a fence agent; pk fence device agents lists them");
    }
    FencingDeviceDefinition.Builder device = FencingDeviceDefinition.builder(id);
    SortedMap<String, String> parameters = new TreeMap<>();
    settings.forEach(
        (name, value) -> {
          if (!name.startsWith("pcmk_") && !name.equals("monitor-interval")) {
            parameters.put(name, FenceCall.requireOneLine(name, value));
          } else if (!CommandInput.value(name, value, text -> set(device, name, text))) {
            unsupported.accept(name);
          }
        });
    return device.build().withAgent(new AgentDefinition(agent, parameters));
  }

  private static boolean set(FencingDeviceDefinition.Builder device, String name, String value) {
    switch (name) {
      case "pcmk_host_list" ->
          LIST.splitAsStream(value).filter(host -> !host.isEmpty()).forEach(device::hosts);
      case "pcmk_host_map" -> byNode(value, device::host);
      case "pcmk_delay_base" -> {
        if (value.contains(":")) {
          byNode(value, (node, delay) -> device.delayBase(node, AttributeValue.duration(delay)));
        } else {
          device.delayBase(AttributeValue.duration(value));
        }
      }
      case "pcmk_delay_max" -> device.delayMax(AttributeValue.duration(value));
      case "pcmk_off_timeout", "pcmk_reboot_timeout" ->
          device.timeout(AttributeValue.duration(value));
      case "pcmk_off_retries", "pcmk_reboot_retries" ->
          device.attempts(AttributeValue.number(value));
      case "pcmk_action_limit" -> device.actionLimit(Math.max(0, AttributeValue.number(value)));
      case "monitor-interval" -> device.monitorInterval(AttributeValue.duration(value));
      default -> {
        return name.equals("pcmk_host_check") && value.equals("static-list");
      }
    }
    return true;
  }

  private static void byNode(String value, BiConsumer<String, String> entries) {
    MAP.splitAsStream(value)
        .filter(entry -> !entry.isEmpty())
        .forEach(
            entry -> {
              String[] parts = entry.split("[:=]", 2);
              if (parts.length < 2) {
                throw new IllegalArgumentException("write it like node1:VALUE;node2:VALUE");
              }
              entries.accept(parts[0], parts[1]);
            });
  }

  /** Throws if a parameter is wrong, or if the device would switch off the wrong host. */
  static void check(FencingDeviceDefinition device) {
    AgentDefinition agent = Objects.requireNonNull(device.agent());
    AgentAdvice.check(agent);
    DeviceCheck.require(device, new FenceProgram(AgentCatalog.ofHost(), agent));
  }
}
