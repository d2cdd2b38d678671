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
    changed(ConfigDocument.EMPTY, wanted);
    try (ZooKeeperClusterClient client = pk.connect()) {
      ConfigDocument[] seen = new ConfigDocument[2];
      boolean written =
          client.change(
              DocumentKey.CONFIG,
              ConfigDocument.EMPTY,
              before -> {
                seen[0] = before;
                seen[1] = changed(before, wanted);
                return seen[1].equals(before)
                    ? before
                    : ConfigChecks.options(client, seen[1])
                        .with(CommandAuthor.note(command, describe(wanted)));
              });
      PrintWriter out = command.commandLine().getOut();
      for (String name : wanted.keySet()) {
        out.println(outcome(name, written ? seen[0] : seen[1], seen[1]));
      }
      Confirmations.await(command, client);
    }
    return ExitStatus.DONE;
  }

  private static String outcome(String name, ConfigDocument before, ConfigDocument after) {
    String was = ClusterProperty.of(name).value(before.options());
    String value = ClusterProperty.of(name).value(after.options());
    if (!value.equals(was)) {
      return "%s: %s (was %s)".formatted(name, value, was);
    }
    boolean isSet = DeclaredProperties.ofAdministrators(after).containsKey(name);
    if (isSet == DeclaredProperties.ofAdministrators(before).containsKey(name)) {
      return name + " is already " + value + "; nothing changed";
    }
    return "%s is already %s; from now on code %s change it"
        .formatted(name, value, isSet ? "does not" : "can");
  }

  /** Sets properties, and unsets those with an empty value. */
  static ConfigDocument changed(ConfigDocument config, SortedMap<String, String> wanted) {
    return CommandInput.checked(
        () -> {
          ConfigDocument changed = config;
          for (Map.Entry<String, String> entry : wanted.entrySet()) {
            changed =
                entry.getValue().isEmpty()
                    ? DeclaredProperties.unset(changed, entry.getKey())
                    : DeclaredProperties.set(changed, entry.getKey(), entry.getValue());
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
      try (ZooKeeperClusterClient client = parent.pk.connect()) {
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
