package io.pacekeeper.cli.agents;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pk resource defaults}. */
@Command(
    name = "defaults",
    sortOptions = false,
    description = {
      "Shows and sets the default meta attributes of resources that administrators make."
    })
public final class ResourceDefaults implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      index = "0..*",
      arity = "0..*",
      paramLabel = "NAME=VALUE",
      description = "The values to set; NAME= removes one.")
  private List<String> settings = new ArrayList<>();

  @Override
  public Integer call() {
    return change(spec, pairs(settings));
  }

  /** Skips the word that newer versions of pcs have before the values. */
  private static SortedMap<String, String> pairs(List<String> words) {
    return CommandInput.pairs(words.stream().dropWhile("update"::equals).toList());
  }

  /** Throws if a default is invalid for every kind of resource. */
  public static void check(Map<String, String> defaults) {
    ResourceDefinition sample =
        AgentAdvice.NONE.monitored(
            AgentAdvice.NONE.cloned(
                ResourceDefinition.ofDefaults("sample"), true, new HashMap<>()));
    defaults.forEach((name, value) -> {
      if (!value.isEmpty()) {
        CommandInput.value(name, value, text -> Overrides.apply(sample, name, text));
      }
    });
  }

  private static int change(CommandSpec spec, SortedMap<String, String> wanted) {
    check(wanted);
    if (!wanted.isEmpty()) {
      ConfigEdit.apply(
          spec,
          "changed the defaults",
          (edit, view) -> edit.set(ConfigDocument.ADMINISTRATOR, wanted));
    }
    try (ClusterClient client = ConfigEdit.connect(spec)) {
      Map<String, String> all =
          new ConfigEdit(ClusterLookup.config(client.view()))
              .settings(ConfigDocument.ADMINISTRATOR);
      PrintWriter out = spec.commandLine().getOut();
      out.println(all.isEmpty() ? "No defaults are set." : "Defaults:");
      all.forEach((name, value) -> out.println("  " + DisplayText.setting(name, value)));
    }
    return ExitStatus.DONE;
  }

  /** {@code pk resource op}. */
  @Command(
      name = "op",
      description = "Shows and sets the defaults of operations.",
      synopsisSubcommandLabel = "COMMAND",
      subcommands = {OperationDefaults.class})
  public static final class Operations extends CommandGroup {}

  /** {@code pk resource op defaults}. */
  @Command(
      name = "defaults",
      sortOptions = false,
      description = {
        "Sets timeout or on-fail for the resources that administrators make.",
        "A longer timeout that an agent advises stays, unless it is 20s. on-fail does not apply to stops."
      })
  static final class OperationDefaults implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(
        index = "0..*",
        arity = "0..*",
        paramLabel = "NAME=VALUE",
        description = "The values to set; NAME= removes one.")
    private List<String> settings = new ArrayList<>();

    @Override
    public Integer call() {
      SortedMap<String, String> wanted = new TreeMap<>();
      for (String operation :
          List.of("start", "stop", "monitor", "promoted-monitor", "promote", "demote")) {
        wanted.putAll(ResourceWords.operation(operation, pairs(settings)));
      }
      wanted.remove("op.stop.on-fail");
      return change(spec, wanted);
    }
  }
}
