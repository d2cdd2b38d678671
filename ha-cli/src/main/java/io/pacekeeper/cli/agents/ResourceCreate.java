package io.pacekeeper.cli.agents;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.cib.Overrides;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pk resource create}. */
@Command(
    name = "create",
    sortOptions = false,
    description = {
      "Makes a resource of an OCF agent or a systemd unit. Nodes of pk host run can run it.",
      "pk resource create address IPaddr2 ip=192.168.90.200 op monitor interval=5s --group web"
    })
public final class ResourceCreate implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "ID", description = "The id of the new resource.")
  private String id;

  @Parameters(
      index = "1",
      paramLabel = "AGENT",
      description = "ocf:PROVIDER:TYPE, TYPE or systemd:UNIT")
  private String agent;

  @Parameters(
      index = "2..*",
      arity = "0..*",
      paramLabel = "WORD",
      description =
          "[NAME=VALUE]... [op OPERATION NAME=VALUE...]... [meta NAME=VALUE...]"
              + " [clone|promotable [NAME=VALUE]...]. NAME@file=PATH reads a password on each host.")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      description = "Adds it to this group, by default at the end.")
  private @Nullable String group;

  @Mixin private ResourceGroups.Position position;

  @Option(names = "--disabled", description = "Does not start it before pk resource enable.")
  private boolean disabled;

  @Option(
      names = "--force",
      description =
          "Does not check the agent, for one that this host does not have. Accepts a password that observers or operators can read.")
  private boolean force;

  @Override
  public Integer call() {
    if (group == null && position.isGiven()) {
      throw new HaException("--before and --after name a place in a group: add --group GROUP");
    }
    ResourceWords parsed = ResourceWords.parse(id, words);
    SortedMap<String, String> settings = new TreeMap<>(parsed.settings());
    if (disabled) {
      settings.put("target-role", "Stopped");
    }
    ResourceDefinition definition = CommandInput.checked(() -> definition(parsed, settings));
    if (!definition.isPromotable()
        && settings.keySet().stream().anyMatch(name -> name.matches("op\\.(promote|demote).*"))) {
      throw new HaException(
          id
              + " has operations of the promoted role: add the word promotable and the settings of the clone to this line, instead of a later pk resource promotable");
    }
    UnsupportedAgents.warn(spec, definition);
    return ConfigEdit.apply(
        spec,
        "created the resource " + id,
        force,
        (edit, view) -> {
          if (ResourceTarget.orNull(view, id) != null) {
            throw new HaException(
                "there is already a resource or group " + id + ": choose another id");
          }
          edit.put(definition);
          set(edit, id, settings);
          if (group != null) {
            ResourceGroups.add(edit, view, group, List.of(id), position);
          }
        });
  }

  private ResourceDefinition definition(ResourceWords parsed, Map<String, String> settings) {
    String name = force && agent.startsWith("ocf:") ? agent : AgentAdvice.fullName(agent);
    AgentDefinition external = AgentAdvice.changed(new AgentDefinition(name), parsed.parameters());
    if (!force) {
      AgentAdvice.check(external);
    }
    AgentAdvice advice = AgentAdvice.of(external);
    ResourceDefinition plain = advice.definition(id, external);
    String cloning = parsed.cloning();
    return advice.monitored(
        cloning == null ? plain : advice.cloned(plain, cloning.equals("promotable"), settings));
  }

  /** Changes the parameters and settings of a resource that an administrator has made. */
  public static int update(CommandSpec spec, String resource, ResourceWords parsed, boolean force) {
    return ConfigEdit.apply(
        spec,
        "updated the resource " + resource,
        force,
        (edit, view) -> {
          ResourceDefinition before =
              edit.administered(
                  ResourceTarget.of(view, resource).single("which has no parameters"));
          AgentDefinition external =
              AgentAdvice.changed(Objects.requireNonNull(before.agent()), parsed.parameters());
          if (!force && !parsed.parameters().isEmpty()) {
            AgentAdvice.check(external);
          }
          edit.put(
              AgentAdvice.NONE.monitored(
                  DefinitionChanges.withAgent(before, external), parsed.settings()));
          set(edit, before.id(), parsed.settings());
          UnsupportedAgents.warn(spec, edit.administered(before.id()));
        });
  }

  /** Sets overrides, and refuses the first that the resource cannot have. */
  static void set(ConfigEdit edit, String id, Map<String, String> settings) {
    settings.forEach((name, value) -> {
      if (!value.isEmpty()) {
        CommandInput.value(name, value, text -> Overrides.apply(edit.administered(id), name, text));
      }
    });
    edit.set(id, settings);
  }
}
