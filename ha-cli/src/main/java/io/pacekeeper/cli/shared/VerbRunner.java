package io.pacekeeper.cli.shared;

import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.runtime.admin.ChangeExecution;
import io.pacekeeper.runtime.file.LocalHost;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.ZoneId;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Carries out the verb of a command, and prints what happens. */
public final class VerbRunner {
  private final CommandSpec spec;
  private final @Nullable Duration timeout;

  /** Creates a runner that waits only for steps that need it. */
  public VerbRunner(CommandSpec spec) {
    this(spec, null);
  }

  /**
   * Creates a runner.
   *
   * @param wait the value of {@code --wait}, or null
   */
  public VerbRunner(CommandSpec spec, @Nullable String wait) {
    this.spec = spec;
    this.timeout = wait == null ? null : CommandInput.duration("--wait", wait);
  }

  /** Connects to the cluster of the command, carries out a verb, and returns the exit status. */
  public int run(Verb verb) {
    try (ClusterClient client = root().connect()) {
      return run(client, verb);
    }
  }

  /** Carries out a verb, and returns the exit status. Ctrl-C undoes the step in progress. */
  public int run(ClusterClient client, Verb verb) {
    Requester caller =
        new Requester(
            CommandAuthor.name(),
            spec.qualifiedName(),
            LocalHost.name(),
            UUID.randomUUID().toString(),
            ZoneId.systemDefault(),
            timeout);
    try (Interruption interruption = new Interruption()) {
      new ChangeExecution(client.store(), caller, root().timeout(), this::print).run(verb);
    }
    return ExitStatus.DONE;
  }

  private void print(String message) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(message);
    out.flush();
  }

  private RootCommand root() {
    return (RootCommand) spec.root().userObject();
  }
}
