package io.pacekeeper.cli.resource;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.document.ConfigDocument;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A fencing device or a topology, as it is declared.
 *
 * @param kind {@code device} or {@code topology}
 * @param id the id of the device, or the nodes of the topology
 * @param application the application whose code declares it
 * @param settings its settings, by name; a value that does not come from code names its source
 */
record FencingConfig(String kind, String id, String application, Map<String, String> settings) {
  private static final String PROPERTY = " (from the property stonith-timeout)";

  /** Returns all devices and topologies of a cluster. */
  static List<FencingConfig> of(ConfigDocument config) {
    List<FencingConfig> all = new ArrayList<>();
    config
        .applications()
        .forEach(
            (application, declared) -> {
              for (FencingDeviceDefinition device : declared.fencing().devices().values()) {
                all.add(
                    new FencingConfig(
                        "device", device.id(), application, settings(config, device)));
              }
              for (FencingTopology topology : declared.fencing().topologies()) {
                Map<String, String> levels = new LinkedHashMap<>();
                for (List<String> level : topology.levels()) {
                  levels.put("level-" + (levels.size() + 1), String.join(",", level));
                }
                all.add(new FencingConfig("topology", topology.target(), application, levels));
              }
            });
    return all;
  }

  private static Map<String, String> settings(
      ConfigDocument config, FencingDeviceDefinition device) {
    Map<String, String> settings = new LinkedHashMap<>();
    if (device.agent() != null) {
      settings.put("agent", device.agent().toString());
    }
    List<String> hosts = new ArrayList<>(device.hosts());
    device.ports().forEach((node, port) -> hosts.add(node + ":" + port));
    settings.put("hosts", hosts.isEmpty() ? "all" : String.join(",", hosts));
    settings.put(
        "timeout",
        device.timeout().isZero()
            ? AttributeValue.durationOf(config.options().fencing().timeout()) + PROPERTY
            : AttributeValue.durationOf(device.timeout()));
    settings.put("attempts", String.valueOf(device.attempts()));
    settings.put("action-limit", String.valueOf(device.actionLimit()));
    settings.put("delay-base", AttributeValue.durationOf(device.delayBase()));
    device
        .delays()
        .forEach(
            (node, delay) -> settings.put("delay-base." + node, AttributeValue.durationOf(delay)));
    settings.put("delay-max", AttributeValue.durationOf(device.delayMax()));
    settings.put("monitor-interval", AttributeValue.durationOf(device.monitorInterval()));
    return settings;
  }

  void show(PrintWriter out) {
    out.println("Fencing %s: %s (%s)".formatted(kind, id, origin(application)));
    settings.forEach((name, value) -> out.println("  " + name + "=" + value));
  }

  ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("kind", kind).put("id", id).put("application", application);
    ArrayNode all = json.putArray("settings");
    settings.forEach(
        (name, value) -> {
          boolean inherited = value.endsWith(PROPERTY);
          all.addObject()
              .put("name", name)
              .put("value", inherited ? value.replace(PROPERTY, "") : value)
              .put(
                  "source",
                  inherited
                      ? "property"
                      : application.equals(ConfigDocument.ADMINISTRATOR)
                          ? "administrator"
                          : "code");
        });
    return json;
  }

  static String origin(String application) {
    return application.equals(ConfigDocument.ADMINISTRATOR)
        ? "made by an administrator"
        : "code of application " + application;
  }
}
