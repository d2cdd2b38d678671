package io.pacekeeper.cli.config;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk config}: everything that administrators can configure, in one file. */
@Command(
    name = "config",
    description = "Shows the configuration as a file, compares it with a file, and applies a file.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      ConfigCommand.Show.class,
      ConfigCommand.Diff.class,
      ConfigCommand.Apply.class,
      ConfigCommand.Restore.class
    })
public final class ConfigCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  /** The configuration as it is stored. */
  private record Current(@Nullable Stored stored, ConfigDocument config, ConfigFile file) {
    static Current of(ClusterClient client) {
      Stored stored = client.read(DocumentKey.CONFIG);
      ConfigDocument read = stored == null ? null : stored.as(ConfigDocument.class);
      if (stored != null && read == null) {
        throw new HaException("cannot read the configuration: " + stored.problem());
      }
      ConfigDocument config = read == null ? ConfigDocument.EMPTY : read;
      long version = stored == null ? 0 : stored.modified();
      return new Current(stored, config, ConfigFile.of(client.cluster(), version, config));
    }
  }

  /** {@code pk config show}. */
  @Command(
      name = "show",
      sortOptions = false,
      description =
          "Shows properties, resource settings and constraints as JSON, to edit and apply.")
  static final class Show implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ConfigCommand parent;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        spec.commandLine().getOut().println(Current.of(client).file().toJson());
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk config diff}. */
  @Command(
      name = "diff",
      sortOptions = false,
      description = "Shows how a file differs from the configuration.")
  static final class Diff implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ConfigCommand parent;

    @Parameters(paramLabel = "FILE", description = "The file.")
    private Path file;

    @Override
    public Integer call() {
      ConfigFile wanted = ConfigFile.read(file);
      try (ClusterClient client = parent.pk.connect()) {
        requireCluster(file, wanted, client);
        List<String> differences = differences(Current.of(client).file(), wanted);
        PrintWriter out = spec.commandLine().getOut();
        differences.forEach(out::println);
        if (differences.isEmpty()) {
          out.println("no differences");
        }
        out.flush();
      }
      return ExitStatus.DONE;
    }
  }

  private static void requireCluster(Path file, ConfigFile wanted, ClusterClient client) {
    if (!wanted.cluster().equals(client.cluster())) {
      throw new HaException(
          "%s belongs to cluster %s, not to %s"
              .formatted(file, wanted.cluster(), client.cluster()));
    }
  }

  private static List<String> differences(ConfigFile before, ConfigFile after) {
    SortedMap<String, String> old = before.lines();
    SortedMap<String, String> now = after.lines();
    TreeSet<String> names = new TreeSet<>(old.keySet());
    names.addAll(now.keySet());
    List<String> lines = new ArrayList<>();
    for (String name : names) {
      String was = old.get(name);
      String is = now.get(name);
      if (was != null && !was.equals(is)) {
        lines.add("- " + name + ": " + was);
      }
      if (is != null && !is.equals(was)) {
        lines.add("+ " + name + ": " + is);
      }
    }
    return lines;
  }

  /** A command that replaces the configuration with a file. */
  private abstract static class Replacing implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ConfigCommand parent;

    @Parameters(paramLabel = "FILE", description = "The file.")
    private Path file;

    @Option(
        names = "--dry-run",
        description = "Shows what would change and what the cluster would do, and changes nothing.")
    private boolean dry;

    /** Returns whether the file must be based on the current configuration. */
    abstract boolean requiresNewest();

    /** Returns the part of the file that can be applied, and prints the rest. */
    ConfigFile possible(ConfigFile wanted, ClusterView view, PrintWriter out) {
      return wanted;
    }

    @Override
    public final Integer call() {
      ConfigFile read = ConfigFile.read(file);
      try (ClusterClient client = parent.pk.connect()) {
        requireCluster(file, read, client);
        Current current = Current.of(client);
        if (requiresNewest() && current.file().version() != read.version()) {
          throw changedMeanwhile(current);
        }
        PrintWriter out = spec.commandLine().getOut();
        ConfigFile wanted = possible(read, client.view(), out);
        ConfigDocument changed = ConfigChange.of(client, current.config(), wanted);
        List<String> differences = differences(current.file(), wanted);
        differences.forEach(out::println);
        if (differences.isEmpty()) {
          out.println("no differences; nothing changed");
        } else if (dry) {
          showForecast(out, client.view(), changed);
        } else {
          write(client, current, changed);
          out.println(
              requiresNewest()
                  ? "applied; run pk config show before you edit again"
                  : "restored from " + file);
        }
        out.flush();
        if (!dry) {
          Confirmations.await(spec, client);
        }
      }
      return ExitStatus.DONE;
    }

    private static void showForecast(PrintWriter out, ClusterView view, ConfigDocument changed) {
      List<String> actions = view.with(DocumentKey.CONFIG, changed).forecast().actions();
      out.println(actions.isEmpty() ? "The cluster would do nothing." : "The cluster would:");
      actions.forEach(action -> out.println("  " + action));
      out.println("Nothing changed.");
    }

    private void write(ClusterClient client, Current current, ConfigDocument changed) {
      ChangeNote note = CommandAuthor.note(spec, "applied " + file.getFileName());
      ConfigDocument noted = changed.with(note);
      Stored stored = current.stored();
      WriteResult result =
          client.writeChange(
              Transaction.of(Transaction.write(DocumentKey.CONFIG, stored, noted)),
              client.documents());
      if (result == WriteResult.WRITTEN) {
        return;
      }
      Current now = Current.of(client);
      if (!now.config().equals(noted)) {
        if (result == WriteResult.UNKNOWN) {
          throw new HaException(
              "the connection was lost, so it is not known whether the file was applied; check with"
                  + " pk config diff "
                  + file);
        }
        throw changedMeanwhile(now);
      }
    }

    private HaException changedMeanwhile(Current current) {
      ChangeNote change = current.config().change();
      String who =
          change == null
              ? ""
              : " by %s via %s at %s"
                  .formatted(change.by(), change.via(), DisplayText.time(change.at()));
      return new HaException(
          "nothing changed: the configuration is newer than %s, changed%s; get a new file with pk config show, or compare with pk config diff"
              .formatted(file, who));
    }
  }

  /** {@code pk config apply}. */
  @Command(
      name = "apply",
      sortOptions = false,
      description = {
        "Applies a file written by pk config show, unless the configuration has changed since"
            + " then.",
        "If any setting is invalid, nothing is changed."
      })
  static final class Apply extends Replacing {
    @Override
    boolean requiresNewest() {
      return true;
    }
  }

  /** {@code pk config restore}. */
  @Command(
      name = "restore",
      sortOptions = false,
      description = {
        "Brings back what pk config show saved in a file, whatever has changed since then.",
        "Leaves out settings and constraints of resources and nodes that are not there any more."
      })
  static final class Restore extends Replacing {
    @Override
    boolean requiresNewest() {
      return false;
    }

    @Override
    ConfigFile possible(ConfigFile wanted, ClusterView view, PrintWriter out) {
      Set<String> known = new TreeSet<>(view.cib().resources().keySet());
      known.addAll(view.groups().names());
      return wanted.of(
          known, view.cib().nodes().keySet(), left -> out.println("left out: " + left));
    }
  }
}
