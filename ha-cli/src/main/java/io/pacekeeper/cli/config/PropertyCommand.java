package io.pacekeeper.cli.config;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.SetProperties;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.IneffectiveSettings;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk property}: the properties of the cluster. */
@Command(
    name = "property",
    description = "Shows, sets and describes the properties of the cluster.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      PropertyCommand.Show.class,
      PropertyCommand.Set.class,
      PropertyCommand.Unset.class,
      PropertyCommand.Describe.class
    })
public final class PropertyCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  PropertyCommand() {
    super("list");
  }

  /** {@code pk property list}. */
  @Command(
      name = "list",
      aliases = "config",
      sortOptions = false,
      description = "Shows the properties that are set or declared in code.")
  static final class Show implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private PropertyCommand parent;

    @Option(names = "--all", description = "Shows all properties, and marks defaults.")
    private boolean all;

    @Parameters(arity = "0..*", paramLabel = "NAME", description = "Only these properties.")
    private @Nullable List<String> names;

    @Override
    public Integer call() {
      Collection<ClusterProperty> named = named(names);
      try (ClusterClient client = parent.pk.connect()) {
        ClusterView view = client.view();
        ConfigDocument config = ClusterLookup.config(view);
        ClusterOptions options = config.options();
        SortedMap<String, String> declared = DeclaredProperties.of(config);
        SortedMap<String, String> set = DeclaredProperties.ofAdministrators(config);
        PrintWriter out = spec.commandLine().getOut();
        out.println("Cluster Properties:");
        if (!all && names == null && set.isEmpty() && ClusterProperty.changed(options).isEmpty()) {
          out.println("  all have their defaults; pk property list --all shows them");
        }
        for (ClusterProperty property : named) {
          String value = property.value(options);
          boolean isSet = set.containsKey(property.name());
          String inCode = declared.get(property.name());
          if (inCode != null) {
            out.println(
                "  %s: %s (%s)"
                    .formatted(
                        property.name(), value, isSet ? "code declares " + inCode : "from code"));
          } else if (all || names != null || isSet) {
            out.println("  " + property.name() + ": " + value + (isSet ? "" : " (default)"));
          }
        }
        if (names == null) {
          IneffectiveSettings.of(config, view.cib().resources().values())
              .forEach(warning -> out.println("Warning: " + warning));
        }
        out.flush();
      }
      return ExitStatus.DONE;
    }
  }

  private static Collection<ClusterProperty> named(@Nullable List<String> names) {
    return names == null
        ? ClusterProperty.byName().values()
        : names.stream().map(name -> CommandInput.checked(() -> ClusterProperty.of(name))).toList();
  }

  /** {@code pk property set}. */
  @Command(name = "set", sortOptions = false, description = "Sets properties of the cluster.")
  static final class Set implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(
        arity = "1..*",
        paramLabel = "NAME=VALUE",
        description = "The values to set; NAME= restores the default.")
    private List<String> settings;

    @Override
    public Integer call() {
      return new VerbRunner(spec).run(new SetProperties(CommandInput.pairs(settings)));
    }
  }

  /** {@code pk property unset}. */
  @Command(
      name = "unset",
      sortOptions = false,
      description = "Restores the value from code, or else the default.")
  static final class Unset implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(arity = "1..*", paramLabel = "NAME", description = "The properties.")
    private List<String> names;

    @Override
    public Integer call() {
      SortedMap<String, String> wanted = new TreeMap<>();
      for (String name : names) {
        if (name.contains("=")) {
          throw new HaException("unset takes property names without a value, not '" + name + "'");
        }
        wanted.put(name, "");
      }
      return new VerbRunner(spec).run(new SetProperties(wanted));
    }
  }

  /** {@code pk property describe}. */
  @Command(
      name = "describe",
      sortOptions = false,
      description = "Describes properties and their defaults. Works without a store.")
  static final class Describe implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(arity = "0..*", paramLabel = "NAME", description = "Only these properties.")
    private @Nullable List<String> names;

    @Override
    public Integer call() {
      PrintWriter out = spec.commandLine().getOut();
      for (ClusterProperty property : named(names)) {
        out.println(property.name());
        out.println("  Description: " + property.help());
        out.println("  Default: " + property.defaultValue());
      }
      out.flush();
      return ExitStatus.DONE;
    }
  }
}
