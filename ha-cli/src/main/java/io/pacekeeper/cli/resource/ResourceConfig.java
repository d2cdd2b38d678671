package io.pacekeeper.cli.resource;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.cli.resource.DeclaredSettings.Operation;
import io.pacekeeper.cli.resource.DeclaredSettings.Setting;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.StatusJson;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk resource config}: everything that is declared, and where it comes from. */
@Command(
    name = "config",
    sortOptions = false,
    description = {
      "Shows groups, resources, their settings and operations, and fencing devices.",
      "What is not marked comes from code; pk constraint list --full shows constraints."
    })
final class ResourceConfig implements Callable<Integer> {
  /** Increment this if a JSON field changes its name or meaning. */
  private static final int SCHEMA = 1;

  @Spec private CommandSpec spec;
  @ParentCommand private ResourceCommand parent;

  @Parameters(
      arity = "0..*",
      paramLabel = "RESOURCE",
      description = "The resources or groups; by default everything.")
  private @Nullable List<String> resources;

  @Option(names = "--json", description = "Prints JSON. See docs/json.md.")
  private boolean json;

  @Option(
      names = "--devices",
      description = "Shows only fencing devices and levels, or the devices that you name.")
  private boolean onlyDevices;

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      ClusterView view = client.view();
      ConfigDocument config = ClusterLookup.config(view);
      GroupSettings groups = view.groups();
      List<ResourceTarget> targets =
          onlyDevices ? List.of() : ResourceList.targets(view, resources);
      List<FencingConfig> devices = resources == null || onlyDevices ? devices(config) : List.of();
      PrintWriter out = spec.commandLine().getOut();
      if (json) {
        out.println(StatusJson.pretty(json(config, groups, targets, devices)));
      } else if (onlyDevices && devices.isEmpty()) {
        out.println("There are no fencing devices.");
      } else {
        targets.forEach(target -> show(config, groups, target, out));
        devices.forEach(device -> device.show(out));
      }
      out.flush();
    }
    return ExitStatus.DONE;
  }

  private List<FencingConfig> devices(ConfigDocument config) {
    List<FencingConfig> all = FencingConfig.of(config);
    List<String> named = resources;
    if (named == null) {
      return all;
    }
    List<String> known = all.stream().map(FencingConfig::id).toList();
    for (String id : named) {
      if (!known.contains(id)) {
        throw ClusterLookup.unknown("device", id, new TreeSet<>(known));
      }
    }
    return all.stream().filter(one -> named.contains(one.id())).toList();
  }

  private static void show(
      ConfigDocument config, GroupSettings groups, ResourceTarget target, PrintWriter out) {
    String indent = "";
    if (target.isGroup()) {
      out.println("Group: " + target.name());
      indent = "  ";
    }
    for (ResourceDefinition definition : target.members()) {
      DeclaredSettings settings = settings(config, groups, definition);
      out.println(
          "%s%s: %s (%s)"
              .formatted(
                  indent,
                  definition.cloning() == null ? "Resource" : "Clone",
                  definition.id(),
                  FencingConfig.origin(application(config, definition.id()))));
      if (definition.agent() != null) {
        out.println(indent + "  agent: " + definition.agent());
      }
      if (definition.isPromotable()) {
        out.println(indent + "  promotable=true");
      }
      if (definition.handling().notifyTimeout() != null) {
        out.println(indent + "  notify=true");
      }
      for (Setting one : settings.attributes()) {
        if (!one.isDefault() || !one.source().equals(DeclaredSettings.CODE)) {
          out.println(
              indent + "  " + DisplayText.setting(one.name(), one.value()) + mark(one.source()));
        }
      }
      for (Operation one : settings.operations()) {
        List<String> limits = new ArrayList<>();
        one.limits()
            .forEach((name, value) ->
                limits.add(
                    name
                        + "="
                        + value
                        + (one.overridden().contains(name)
                            ? mark(DeclaredSettings.ADMINISTRATOR)
                            : "")));
        out.println("%s  %s: %s".formatted(indent, one.name(), String.join(" ", limits)));
      }
    }
  }

  private static String mark(String source) {
    return switch (source) {
      case DeclaredSettings.ADMINISTRATOR -> " (from an administrator)";
      case DeclaredSettings.REQUEST -> " (requested, see pk status)";
      default -> "";
    };
  }

  private static DeclaredSettings settings(
      ConfigDocument config, GroupSettings groups, ResourceDefinition effective) {
    Application application = config.applications().get(application(config, effective.id()));
    ResourceDefinition declared =
        application == null ? null : application.resources().get(effective.id());
    return DeclaredSettings.of(
        declared == null
            ? effective
            : config.administered().resources().containsKey(declared.id())
                ? Overrides.withDefaults(declared, config)
                : declared,
        effective,
        groups.overrides(effective.id()));
  }

  /** Returns the application whose declaration applies: the first by name. */
  private static String application(ConfigDocument config, String resource) {
    return config.applications().entrySet().stream()
        .filter(one -> one.getValue().resources().containsKey(resource))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  private static JsonObject json(
      ConfigDocument config,
      GroupSettings groups,
      List<ResourceTarget> targets,
      List<FencingConfig> devices) {
    JsonObject root = new JsonObject().put("schema", SCHEMA);
    JsonArray all = root.putArray("resources");
    for (ResourceTarget target : targets) {
      for (ResourceDefinition definition : target.members()) {
        GroupMembership group = definition.group();
        JsonObject one = all.addObject().put("id", definition.id());
        one.put("application", application(config, definition.id()));
        one.put("group", group == null ? null : group.name());
        one.put("cloned", definition.cloning() != null);
        AgentDefinition agent = definition.agent();
        if (agent != null) {
          JsonObject parameters = one.put("agent", agent.name()).putObject("parameters");
          agent.masked().parameters().forEach(parameters::put);
        }
        DeclaredSettings settings = settings(config, groups, definition);
        JsonArray attributes = one.putArray("attributes");
        for (Setting each : settings.attributes()) {
          attributes
              .addObject()
              .put("name", each.name())
              .put("value", each.value())
              .put("source", each.source());
        }
        JsonArray operations = one.putArray("operations");
        for (Operation each : settings.operations()) {
          JsonObject operation = operations.addObject().put("name", each.name());
          each.limits().forEach(operation::put);
          JsonArray overridden = operation.putArray("fromAdministrator");
          each.overridden().forEach(overridden::add);
        }
      }
    }
    JsonArray fencing = root.putArray("fencing");
    devices.forEach(device -> fencing.add(device.toJson()));
    return root;
  }
}
