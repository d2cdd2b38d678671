package io.pacekeeper.cli.verify;

import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk verify}: checks whether a cluster is set up for production. */
@Command(
    name = "verify",
    sortOptions = false,
    description = "Compares the cluster with the checklist for production. Changes nothing.",
    footer = {
      "",
      "Exit status: 0 all that pk can check is fine; 3 no problem was found, but a check could"
          + " not be made; 4 a problem was found; 1 the cluster could not be read."
    })
public final class VerifyCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private RootCommand pk;

  @Option(names = "--json", description = "Prints JSON. See docs/json.md.")
  private boolean json;

  @Override
  public Integer call() {
    StoreSettings settings = pk.settings();
    String cluster;
    ClusterChecks checks;
    List<Finding> findings = new ArrayList<>();
    try (ClusterClient client = CommandInput.checked(settings::connect)) {
      cluster = client.cluster();
      checks = new ClusterChecks(client.view());
      findings.addAll(PostgresChecks.ask(client, checks.members().size()));
      findings.addAll(checks.findings(ZooKeeperChecks.credentials(client, settings)));
      findings.addAll(ZooKeeperChecks.accessLists(client));
      findings.addAll(PasswordChecks.ask(client));
    }
    findings.addAll(0, ZooKeeperChecks.ask(settings, checks.members()));
    findings.addAll(FailoverChecks.of(checks.members(), settings));

    Report report = new Report(cluster, findings);
    PrintWriter out = spec.commandLine().getOut();
    (json ? List.of(report.json()) : report.lines()).forEach(out::println);
    return report.exitStatus();
  }
}
