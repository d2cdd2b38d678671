package io.pacekeeper.cli.config;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ClusterLookup;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigChecks;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.IneffectiveSettings;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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

  /**
   * Gives properties these values, an empty one being the default, and shows what has changed.
   *
   * @return the exit status
   */
  private int change(CommandSpec command, SortedMap<String, String> wanted) {
    // What is not possible is said before anybody is asked for anything.
    changed(ClusterOptions.DEFAULTS, wanted);
    try (ZooKeeperClusterClient client = pk.connect()) {
      ClusterOptions[] seen = new ClusterOptions[2];
      boolean written =
          client.change(
              DocumentKey.CONFIG,
              ConfigDocument.EMPTY,
              before -> {
                seen[0] = before.options();
                seen[1] = changed(before.options(), orDeclared(wanted, before));
                return seen[1].equals(seen[0])
                    ? before
                    : ConfigChecks.options(client, before.withOptions(seen[1]))
                        .with(CommandAuthor.note(command, describe(wanted)));
              });
      PrintWriter out = command.commandLine().getOut();
      for (String name : wanted.keySet()) {
        String value = ClusterProperty.of(name).value(seen[1]);
        String before = ClusterProperty.of(name).value(seen[0]);
        out.println(
            written && !value.equals(before)
                ? "%s: %s (was %s)".formatted(name, value, before)
                : name + " is already " + value + "; nothing changed");
      }
      Confirmations.await(command, client);
    }
    return ExitStatus.DONE;
  }

  /** A property that is unset gets the value that code declares, if there is one. */
  private static SortedMap<String, String> orDeclared(
      SortedMap<String, String> wanted, ConfigDocument config) {
    SortedMap<String, String> values = new TreeMap<>(wanted);
    DeclaredProperties.of(config).forEach((name, value) -> values.replace(name, "", value));
    return values;
  }

  static ClusterOptions changed(ClusterOptions options, SortedMap<String, String> wanted) {
    return CommandInput.checked(
        () -> {
          ClusterOptions changed = options;
          for (Map.Entry<String, String> entry : wanted.entrySet()) {
            ClusterProperty property = ClusterProperty.of(entry.getKey());
            changed =
                entry.getValue().isEmpty()
                    ? property.unset(changed)
                    : property.set(changed, entry.getValue());
          }
          return changed;
        });
  }

  private static String describe(SortedMap<String, String> wanted) {
    return wanted.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .reduce((one, other) -> one + " " + other)
        .orElse("nothing");
  }

  /** {@code pk property list}. */
  @Command(
      name = "list",
      aliases = "config",
      sortOptions = false,
      description = "Shows the properties that differ from their default.")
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
      try (ZooKeeperClusterClient client = parent.pk.connect()) {
        ClusterView view = client.view();
        ConfigDocument config = ClusterLookup.config(view);
        ClusterOptions options = config.options();
        SortedMap<String, String> declared = DeclaredProperties.of(config);
        PrintWriter out = spec.commandLine().getOut();
        out.println("Cluster Properties:");
        if (!all && names == null && ClusterProperty.changed(options).isEmpty()) {
          out.println("  all have their defaults; pk property list --all shows them");
        }
        for (ClusterProperty property : named) {
          String value = property.value(options);
          boolean isDefault = value.equals(property.defaultValue());
          String inCode = declared.get(property.name());
          if (inCode != null) {
            out.println(
                "  %s: %s (%s)"
                    .formatted(
                        property.name(),
                        value,
                        inCode.equals(value) ? "from code" : "code declares " + inCode));
          } else if (all || names != null || !isDefault) {
            out.println("  " + property.name() + ": " + value + (isDefault ? " (default)" : ""));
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
    @ParentCommand private PropertyCommand parent;

    @Parameters(
        arity = "1..*",
        paramLabel = "NAME=VALUE",
        description = "The values to set; NAME= restores the default.")
    private List<String> settings;

    @Override
    public Integer call() {
      return parent.change(spec, CommandInput.pairs(settings));
    }
  }

  /** {@code pk property unset}. */
  @Command(
      name = "unset",
      sortOptions = false,
      description = "Restores the value from code, or else the default.")
  static final class Unset implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private PropertyCommand parent;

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
      return parent.change(spec, wanted);
    }
  }

  /** {@code pk property describe}. */
  @Command(
      name = "describe",
      sortOptions = false,
      description = "Describes properties and their defaults. Works without ZooKeeper.")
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
