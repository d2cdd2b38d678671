package io.pacekeeper.cli.resource;

import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A fencing device or a topology, as it is declared.
 *
 * @param kind {@code device} or {@code topology}
 * @param id the id of the device, or the nodes of the topology
 * @param application the application whose code declares it
 * @param settings its settings, by name
 */
record FencingConfig(String kind, String id, String application, Map<String, Setting> settings) {
  /** A value, and the cluster property that it comes from; null if it is declared. */
  record Setting(String value, @Nullable String property) {
    Setting(String value) {
      this(value, null);
    }

    String describe() {
      return property == null ? value : value + " (from the property " + property + ")";
    }
  }

  /** Returns all devices and topologies of a cluster. */
  static List<FencingConfig> of(ConfigDocument config) {
    List<FencingConfig> all = new ArrayList<>();
    config
        .applications()
        .forEach((application, declared) -> {
          for (FencingDeviceDefinition device : declared.fencing().devices().values()) {
            all.add(
                new FencingConfig("device", device.id(), application, settings(config, device)));
          }
          for (FencingTopology topology : declared.fencing().topologies()) {
            Map<String, Setting> levels = new LinkedHashMap<>();
            for (List<String> level : topology.levels()) {
              levels.put("level-" + (levels.size() + 1), new Setting(String.join(",", level)));
            }
            all.add(new FencingConfig("topology", topology.target(), application, levels));
          }
        });
    return all;
  }

  private static Map<String, Setting> settings(
      ConfigDocument config, FencingDeviceDefinition device) {
    Map<String, Setting> settings = new LinkedHashMap<>();
    if (device.agent() != null) {
      settings.put("agent", new Setting(device.agent().toString()));
    }
    List<String> hosts = new ArrayList<>(device.hosts());
    device.ports().forEach((node, port) -> hosts.add(node + ":" + port));
    settings.put("hosts", new Setting(hosts.isEmpty() ? "all" : String.join(",", hosts)));
    settings.put(
        "timeout",
        device.timeout().isZero()
            ? new Setting(
                AttributeValue.durationOf(config.options().fencing().timeout()), "stonith-timeout")
            : new Setting(AttributeValue.durationOf(device.timeout())));
    settings.put("attempts", new Setting(String.valueOf(device.attempts())));
    settings.put("action-limit", new Setting(String.valueOf(device.actionLimit())));
    settings.put("delay-base", new Setting(AttributeValue.durationOf(device.delayBase())));
    device
        .delays()
        .forEach((node, delay) ->
            settings.put("delay-base." + node, new Setting(AttributeValue.durationOf(delay))));
    settings.put("delay-max", new Setting(AttributeValue.durationOf(device.delayMax())));
    settings.put(
        "monitor-interval", new Setting(AttributeValue.durationOf(device.monitorInterval())));
    return settings;
  }

  void show(PrintWriter out) {
    out.println("Fencing %s: %s (%s)".formatted(kind, id, origin(application)));
    settings.forEach(
        (name, setting) -> out.println("  " + DisplayText.setting(name, setting.describe())));
  }

  JsonObject toJson() {
    JsonObject json = new JsonObject();
    json.put("kind", kind).put("id", id).put("application", application);
    JsonArray all = json.putArray("settings");
    settings.forEach((name, setting) -> {
      boolean inherited = setting.property() != null;
      all.addObject()
          .put("name", name)
          .put("value", setting.value())
          .put(
              "source",
              inherited
                  ? "property"
                  : application.equals(ConfigDocument.ADMINISTRATOR) ? "administrator" : "code");
    });
    return json;
  }

  static String origin(String application) {
    return application.equals(ConfigDocument.ADMINISTRATOR)
        ? "made by an administrator"
        : "code of application " + application;
  }
}
