package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.ConfigDocument;
import java.util.List;
import java.util.Map;

/** Gives a node that runs its host's agents the fencing devices that administrators have made. */
public final class AgentDevices {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final NodeProfile profile;
  private List<FencingDeviceDefinition> used = List.of();

  public AgentDevices(
      NodeIdentity self, ClusterDocuments documents, Outbox out, NodeProfile profile) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.profile = profile;
  }

  /** Takes in what a device says of itself, unless an administrator has deleted it meanwhile. */
  public void changed(Input.DeviceChanged news) {
    if (!self.options.hostAgents() || profile.devices().containsKey(news.device())) {
      profile.setDevice(news.device(), news.problem());
    }
  }

  public void advance() {
    ConfigDocument config = self.options.hostAgents() ? documents.config() : null;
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
          .forEach(device -> profile.removeDevice(device.id()));
      wanted.forEach(device -> profile.addDevice(device.id()));
      used = wanted;
      out.add(new Effect.UseDevices(wanted));
    }
  }
}
