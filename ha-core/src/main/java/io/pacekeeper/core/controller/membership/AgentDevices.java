package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.document.ConfigDocument;
import java.util.List;
import java.util.Map;

/** Gives a node that runs its host's agents the fencing devices that administrators have made. */
public final class AgentDevices {
  private final NodeContext self;
  private List<FencingDeviceDefinition> used = List.of();

  public AgentDevices(NodeContext self) {
    this.self = self;
  }

  /** Takes in what a device says of itself, unless an administrator has deleted it meanwhile. */
  public void changed(Input.DeviceChanged news) {
    if (!self.options.hostAgents() || self.devices.containsKey(news.device())) {
      self.devices.put(news.device(), news.problem());
    }
  }

  public void advance() {
    ConfigDocument config = self.options.hostAgents() ? self.config() : null;
    if (config == null) {
      return;
    }
    Map<String, FencingDeviceDefinition> own = self.options.fencing().devices();
    List<FencingDeviceDefinition> wanted =
        config.administered().fencing().devices().values().stream()
            .filter(device -> device.agent() != null && !own.containsKey(device.id()))
            .toList();
    if (!wanted.equals(used)) {
      used.stream()
          .filter(device -> !wanted.contains(device))
          .forEach(device -> self.devices.remove(device.id()));
      wanted.forEach(device -> self.devices.putIfAbsent(device.id(), ""));
      used = wanted;
      self.out.add(new Effect.UseDevices(wanted));
    }
  }
}
