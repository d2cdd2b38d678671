package io.pacekeeper.cli.access;

import io.pacekeeper.cli.agents.HostRun;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.HostChallenges;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk host}: the JVMs of nodes. */
@Command(
    name = "host",
    description = "Runs a node on a plain host, and checks the JVMs of nodes.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {HostRun.class, HostCommand.Auth.class})
public final class HostCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  /** {@code pk host auth}. */
  @Command(
      name = "auth",
      sortOptions = false,
      description = {
        "Makes the running JVM of each node prove that it has the cluster's credentials.",
        "The JVM may take part in the cluster or be waiting to join."
      })
  static final class Auth implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private HostCommand parent;

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "The nodes.")
    private List<String> nodes;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        defaultValue = "20s",
        description = "How long to wait for answers; by default 20s.")
    private String timeout;

    private int failures;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = CommandInput.duration("--wait", timeout);
      try (ClusterClient client = parent.pk.connect()) {
        List<HostChallenges.Verdict> results = new ArrayList<>();
        StoreAccess.of(client, parent.pk).prove(nodes, limit, results::add);
        results.sort(Comparator.comparingInt(result -> nodes.indexOf(result.node())));
        results.forEach(this::show);
      }
      return failures == 0 ? ExitStatus.DONE : ExitStatus.FAILED;
    }

    private void show(HostChallenges.Verdict result) {
      if (result.authorized()) {
        spec.commandLine().getOut().println(result.node() + ": Authorized");
      } else {
        failures++;
        PrintWriter err = spec.commandLine().getErr();
        err.println("pk: " + result.node() + ": " + result.text());
      }
    }
  }
}
