package io.pacekeeper.cli.agents;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that clone resources created by administrators. */
public final class ResourceClones {
  private ResourceClones() {}

  private static int clone(
      CommandSpec spec, String resource, boolean promotable, List<String> words) {
    Map<String, String> given = ResourceWords.ofClone(resource, words);
    return ConfigEdit.apply(
        spec,
        resource + (promotable ? " is promotable" : " is cloned"),
        (edit, view) -> {
          for (String id : ResourceTarget.of(view, resource).ids()) {
            ResourceDefinition before = edit.administered(id);
            if (before.cloning() != null) {
              throw new HaException(
                  resource
                      + " is already cloned: change it with pk resource meta, or unclone it first");
            }
            Map<String, String> settings = new TreeMap<>(given);
            AgentAdvice advice = AgentAdvice.of(Objects.requireNonNull(before.agent()));
            ResourceDefinition cloned = advice.cloned(before, promotable, settings);
            if (cloned.isGloballyUnique()) {
              requireStopped(view, id);
            }
            UnsupportedAgents.warn(spec, cloned);
            edit.put(advice.monitored(cloned));
            ResourceCreate.set(edit, id, settings);
          }
        });
  }

  /**
   * Throws if the resource may be active. Its instances would get other names or roles, so the old
   * ones could not be matched with the new ones.
   */
  private static void requireStopped(ClusterView view, String id) {
    if (view.status().resources().stream()
        .anyMatch(one -> one.id().equals(id) && !one.active().isEmpty())) {
      throw new HaException("%1$s may be active: run pk resource disable %1$s first".formatted(id));
    }
  }

  /** {@code pk resource clone}. */
  @Command(
      name = "clone",
      sortOptions = false,
      description = {"Runs a resource or group on several nodes at once."})
  public static final class Clone implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "NAME=VALUE",
        description = "Such as clone-max=2, notify=true or globally-unique=true.")
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() {
      return ResourceClones.clone(spec, resource, false, settings);
    }
  }

  /** {@code pk resource promotable}. */
  @Command(
      name = "promotable",
      sortOptions = false,
      description = {"Clones a resource or group, and promotes one instance."})
  public static final class Promotable implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "NAME=VALUE",
        description = "Such as clone-max=2, notify=true or globally-unique=true.")
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() {
      return ResourceClones.clone(spec, resource, true, settings);
    }
  }

  /** {@code pk resource unclone}. */
  @Command(
      name = "unclone",
      sortOptions = false,
      description = {"Makes a stopped clone a resource that runs once."})
  public static final class Unclone implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Override
    public Integer call() {
      return ConfigEdit.apply(
          spec,
          resource + " is not cloned any more",
          (edit, view) -> {
            for (String id : ResourceTarget.of(view, resource).ids()) {
              ResourceDefinition plain =
                  DefinitionChanges.withCloning(edit.administered(id), null, null);
              requireStopped(view, id);
              edit.put(plain);
              GroupSettings.of(edit.config())
                  .overrides(id)
                  .forEach((name, value) -> dropIfForClones(edit, plain, name, value));
            }
          });
    }

    private static void dropIfForClones(
        ConfigEdit edit, ResourceDefinition plain, String name, String value) {
      try {
        Overrides.apply(plain, name, value);
      } catch (IllegalArgumentException e) {
        edit.set(plain.id(), Map.of(name, ""));
      }
    }
  }
}
