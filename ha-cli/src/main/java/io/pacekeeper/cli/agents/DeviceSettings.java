package io.pacekeeper.cli.agents;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.agents.host.FenceProgram;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.internal.FenceCall;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.runtime.fencing.DeviceCheck;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a fencing device from Pacemaker's settings: those with {@code pcmk_}, and the agent's own.
 */
final class DeviceSettings {
  private static final Pattern LIST = Pattern.compile("[\\s,;]+");
  private static final Pattern MAP = Pattern.compile("[\\s;]+");
  private static final Pattern NOT_OF_THE_AGENT =
      Pattern.compile("pcmk_.*|op\\..*|monitor-interval");
  private static final Set<String> HOSTS = Set.of("pcmk_host_list", "pcmk_host_map");

  private DeviceSettings() {}

  /**
   * Returns the device.
   *
   * @param settings also the limits of operations, named as in {@link ResourceWords}
   * @param nodes the nodes of the cluster
   * @param unsupported receives the names of the settings that are left out
   * @param notes receives what Pacekeeper does instead of a setting
   */
  static FencingDeviceDefinition read(
      String id,
      String agent,
      Map<String, String> settings,
      Set<String> nodes,
      Consumer<String> unsupported,
      Consumer<String> notes) {
    if (!agent.startsWith("fence_")) {
      throw new HaException(agent + " is not a fence agent; pk fence device agents lists them");
    }
    FencingDeviceDefinition.Builder device = FencingDeviceDefinition.builder(id);
    SortedMap<String, String> parameters = new TreeMap<>();
    settings.forEach((name, value) -> {
      Optional<String> instead =
          CommandInput.value(name, value, text -> Optional.ofNullable(instead(agent, name, text)));
      if (instead.isPresent()) {
        notes.accept("%s of %s is left out: %s".formatted(name, id, instead.get()));
      } else if (!NOT_OF_THE_AGENT.matcher(name).matches()) {
        parameters.put(name, FenceCall.requireOneLine(name, value));
      } else if (!CommandInput.value(name, value, text -> set(device, name, text))) {
        unsupported.accept(name);
      }
    });
    if (parameters.containsKey("power_timeout") && !parameters.containsKey("disable_timeout")) {
      notes.accept(
          "power_timeout of %s has no effect without disable_timeout=false: a call may take as long as pcmk_reboot_timeout, or else stonith-timeout"
              .formatted(id));
    }
    // Google names the one virtual machine of a device only in the agent's own parameter.
    String plug = parameters.getOrDefault("plug", parameters.getOrDefault("port", ""));
    if (agent.equals("fence_gce")
        && nodes.contains(plug)
        && Collections.disjoint(settings.keySet(), HOSTS)) {
      device.hosts(plug);
    }
    return device.build().withAgent(new AgentDefinition(agent, parameters));
  }

  /**
   * Returns what Pacekeeper does instead of a setting that the vendors of clouds advise, or null.
   */
  private static @Nullable String instead(String agent, String name, String value) {
    return switch (name) {
      case "pcmk_monitor_timeout", "op.monitor.timeout" -> {
        AttributeValue.duration(value);
        yield "a check may take as long as pcmk_reboot_timeout, or else 20s";
      }
      case "pcmk_monitor_retries" -> {
        AttributeValue.number(value);
        yield "after a failed check the device is still called, and the status warns until the next check passes";
      }
      case "op.start.timeout", "op.stop.timeout" -> {
        AttributeValue.duration(value);
        yield "a device is neither started nor stopped";
      }
      case "skip_os_shutdown" -> {
        AgentCatalog catalog = AgentCatalog.ofHost();
        yield agent.equals("fence_aws")
                && catalog.has(agent)
                && !catalog.metadata(agent).takes(name)
            ? "the fence_aws of this host is too old for it, so a stop waits for the operating system"
            : null;
      }
      case "failure-timeout" -> {
        AttributeValue.duration(value);
        yield "a device has no failcount";
      }
      default -> null;
    };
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
      case "monitor-interval", "op.monitor.interval" ->
          device.monitorInterval(AttributeValue.duration(value));
      default -> {
        // These say what a device does anyway.
        return (name.equals("pcmk_host_check") && value.equals("static-list"))
            || (name.equals("pcmk_reboot_action") && value.equals("reboot"));
      }
    }
    return true;
  }

  private static void byNode(String value, BiConsumer<String, String> entries) {
    MAP.splitAsStream(value)
        .filter(entry -> !entry.isEmpty())
        .forEach(entry -> {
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
