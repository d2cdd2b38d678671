package io.pacekeeper.cli.simulate;

import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.ExplanationOutput;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.simulate.Change;
import io.pacekeeper.core.policy.simulate.Change.TicketEvent;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.pacemaker.CibLimits;
import io.pacekeeper.pacemaker.CibLimits.UnknownElements;
import io.pacekeeper.runtime.file.FileProblem;
import io.pacekeeper.store.ClusterClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk simulate}: shows what the scheduler would decide. */
@Command(
    name = "simulate",
    sortOptions = false,
    description = {
      "Shows what the cluster would do now, or after a change, and the state it would reach.",
      "Changes nothing. With FILE it simulates the cluster in that file: an input that the"
          + " scheduler",
      "saved (schedulerInputs), or a Pacemaker CIB in XML (as cibadmin --query writes it).",
      "The output is like that of crm_simulate -S."
    },
    footer = {
      "",
      "Exit status: 0 success; 3 the decision about a saved input differs from the recorded one; 1"
          + " the input could not be read; 2 invalid command line."
    })
public final class SimulateCommand implements Callable<Integer> {
  private static final int MAX_MEGABYTES = 2_000;
  private static final int ELEMENTS_A_MEGABYTE = 31_250;

  @Spec private CommandSpec spec;
  @ParentCommand private RootCommand pk;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "A saved input or a CIB; - for the standard input. By default the live cluster.")
  private @Nullable String file;

  @Option(
      names = "--dot",
      description = "Prints the transition graph in the DOT language of Graphviz instead.")
  private boolean dot;

  @Option(
      names = "--scores",
      description = "Prints the score of each resource on each node instead.")
  private boolean scores;

  @Option(names = "--json", description = "Prints the decision as JSON instead. See docs/json.md.")
  private boolean json;

  @Option(
      names = "--explain",
      paramLabel = "RESOURCE[@NODE]",
      description = "Explains where this resource would run, and why, instead.")
  private @Nullable String explained;

  @Option(
      names = "--node-up",
      paramLabel = "NODE",
      description = "What if this node came up? This and the following options can be repeated.")
  private List<String> nodesUp = new ArrayList<>();

  @Option(
      names = "--node-down",
      paramLabel = "NODE",
      description = "What if this node left cleanly?")
  private List<String> nodesDown = new ArrayList<>();

  @Option(
      names = "--standby",
      paramLabel = "NODE",
      description = "What if this node were put in standby?")
  private List<String> standby = new ArrayList<>();

  @Option(
      names = "--fail",
      paramLabel = "RESOURCE@NODE",
      description = "What if the monitor of this primitive failed there?")
  private List<String> failures = new ArrayList<>();

  @Option(
      names = "--set",
      paramLabel = "OPTION=VALUE",
      description = "What if this cluster property had this value?")
  private List<String> options = new ArrayList<>();

  @Option(
      names = "--date",
      paramLabel = "DATE",
      description =
          "What if it were this time (ISO 8601)? This and the following options are for a CIB"
              + " only.")
  private @Nullable String date;

  @Option(
      names = "--quorum",
      arity = "1",
      paramLabel = "true|false",
      description = "What if the cluster had quorum, or had none?")
  private @Nullable Boolean quorum;

  @Option(
      names = "--ticket-grant",
      paramLabel = "TICKET",
      description = "What if the cluster were granted this ticket?")
  private List<String> granted = new ArrayList<>();

  @Option(
      names = "--ticket-revoke",
      paramLabel = "TICKET",
      description = "What if the cluster lost this ticket?")
  private List<String> revoked = new ArrayList<>();

  @Option(
      names = "--ticket-standby",
      paramLabel = "TICKET",
      description = "What if this ticket were put in standby?")
  private List<String> madeStandby = new ArrayList<>();

  @Option(
      names = "--ticket-activate",
      paramLabel = "TICKET",
      description = "What if this ticket left standby?")
  private List<String> activated = new ArrayList<>();

  @Option(
      names = "--max-size",
      paramLabel = "MB",
      defaultValue = "32",
      description =
          "The largest CIB to accept, in megabytes (with 31,250 elements for each), by default 32.")
  private int megabytes;

  @Option(
      names = "--skip-unknown",
      description = "Ignores unknown elements of a CIB instead of rejecting it.")
  private boolean skipsUnknown;

  @Option(
      names = "--batch",
      paramLabel = "DIR",
      description =
          "Simulates every NAME.xml, NAME.json, NAME.bz2 and NAME.gz in this folder; needs --out.")
  private @Nullable Path batch;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "The folder where --batch writes NAME.summary, NAME.dot and NAME.scores.")
  private @Nullable Path out;

  @Override
  public Integer call() {
    List<Change> changes = changes();
    if (file != null || batch != null || out != null) {
      pk.requireNoTarget("a simulation of files does not use options that select a cluster");
    }
    if (batch != null || out != null) {
      return batch(changes);
    }
    if (explained != null && (dot || scores)) {
      throw invalid("--explain cannot be combined with --dot or --scores");
    }
    if ((dot ? 1 : 0) + (scores ? 1 : 0) + (json ? 1 : 0) > 1) {
      throw invalid("use only one of --dot, --scores and --json");
    }
    SimulationResult simulated =
        file == null ? live(changes) : SimulationFile.simulate(file, changes, limits());
    show(simulated);
    return simulated.status();
  }

  private SimulationResult live(List<Change> changes) {
    try (ClusterClient client = pk.connect()) {
      ClusterView view = client.view();
      if (explained != null) {
        ClusterLookup.requireNoDevice(view, explained.split("@", 2)[0]);
      }
      return SimulationFile.named(
          "cluster " + client.cluster(), () -> SimulatedCluster.of(view, changes));
    }
  }

  private CibLimits limits() {
    if (megabytes < 1 || megabytes > MAX_MEGABYTES) {
      throw invalid(
          "--max-size must be 1 to %s megabytes, not %s".formatted(MAX_MEGABYTES, megabytes));
    }
    CibLimits limits =
        CibLimits.DEFAULT
            .withBytes((long) megabytes << 20)
            .withElements(Math.multiplyExact(megabytes, ELEMENTS_A_MEGABYTE));
    return skipsUnknown ? limits.withUnknownElements(UnknownElements.SKIP) : limits;
  }

  private ParameterException invalid(String why) {
    return new ParameterException(spec.commandLine(), why);
  }

  private List<Change> changes() {
    List<Change> changes = new ArrayList<>();
    nodesUp.forEach(node -> changes.add(new Change.NodeUp(node)));
    nodesDown.forEach(node -> changes.add(new Change.NodeDown(node)));
    standby.forEach(node -> changes.add(new Change.Standby(node)));
    for (String failure : failures) {
      int at = separator(failure, '@', "--fail", "RESOURCE@NODE");
      changes.add(new Change.Failure(failure.substring(0, at), failure.substring(at + 1)));
    }
    for (String option : options) {
      int at = separator(option, '=', "--set", "OPTION=VALUE");
      changes.add(new Change.Option(option.substring(0, at), option.substring(at + 1)));
    }
    if (date != null) {
      changes.add(new Change.Time(date, seconds(date)));
    }
    if (quorum != null) {
      changes.add(new Change.Quorum(quorum));
    }
    tickets(changes, granted, TicketEvent.GRANTED);
    tickets(changes, revoked, TicketEvent.REVOKED);
    tickets(changes, madeStandby, TicketEvent.STANDBY);
    tickets(changes, activated, TicketEvent.ACTIVATED);
    return changes;
  }

  private static void tickets(List<Change> changes, List<String> tickets, TicketEvent event) {
    tickets.forEach(ticket -> changes.add(new Change.Ticket(ticket, event)));
  }

  private long seconds(String text) {
    RuleTime now = new RuleTime(System.currentTimeMillis() / 1000, ZoneId.systemDefault());
    RuleTime meant = now.at(text);
    if (meant == null) {
      throw invalid(
          "invalid date '"
              + text
              + "' for --date: write it like 2026-01-31 or 2026-01-31 23:59:59Z");
    }
    return meant.seconds();
  }

  private int separator(String text, char separator, String option, String form) {
    int at = text.indexOf(separator);
    if (at <= 0 || at == text.length() - 1) {
      throw invalid("invalid value '%s' for %s: write it as %s".formatted(text, option, form));
    }
    return at;
  }

  private void show(SimulationResult simulated) {
    PrintWriter writer = spec.commandLine().getOut();
    if (explained != null) {
      writer.print(explanation(simulated, explained));
    } else if (json) {
      writer.println(simulated.json());
    } else if (dot) {
      writer.print(simulated.dot());
    } else if (scores) {
      writer.print(simulated.scores());
    } else {
      writer.print(simulated.summary());
    }
    writer.flush();
    simulated.remarks().forEach(remark -> spec.commandLine().getErr().println("pk: " + remark));
  }

  /** Explains {@code RESOURCE}, or {@code RESOURCE@NODE} for one node only. */
  private String explanation(SimulationResult simulated, String what) {
    int at = what.indexOf('@');
    try {
      Explanation explanation =
          ExplanationOutput.on(
              simulated.explain(at < 0 ? what : what.substring(0, at)),
              at < 0 ? null : what.substring(at + 1));
      return json ? ExplanationOutput.json(explanation) + "\n" : explanation.toText();
    } catch (IllegalArgumentException e) {
      throw new HaException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Simulates every file of a folder, and goes on after one that is broken. */
  private int batch(List<Change> changes) {
    if (batch == null
        || out == null
        || file != null
        || dot
        || scores
        || json
        || explained != null) {
      throw invalid(
          "--batch and --out must be used together, without FILE, --dot, --scores, --json or"
              + " --explain");
    }
    int status = ExitStatus.DONE;
    for (Path each : files(batch)) {
      String name = String.valueOf(each.getFileName());
      try {
        SimulationResult simulated =
            write(out, name.substring(0, name.lastIndexOf('.')), each, changes);
        for (String remark : simulated.remarks()) {
          spec.commandLine().getErr().println("pk: " + each + ": " + remark);
        }
        status = status == ExitStatus.DONE ? simulated.status() : status;
      } catch (HaException e) {
        spec.commandLine().getErr().println("pk: " + e.getMessage());
        status = ExitStatus.FAILED;
      }
    }
    return status;
  }

  private static List<Path> files(Path folder) {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "[!.]*.{xml,json,bz2,gz}")) {
      all.forEach(files::add);
    } catch (IOException e) {
      throw new HaException("cannot read the folder " + folder + ": " + FileProblem.reason(e), e);
    }
    if (files.isEmpty()) {
      throw new HaException("no *.xml, *.json, *.bz2 or *.gz files in the folder " + folder);
    }
    Collections.sort(files);
    return files;
  }

  private SimulationResult write(Path folder, String name, Path input, List<Change> changes) {
    SimulationResult simulated = SimulationFile.simulate(input.toString(), changes, limits());
    try {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve(name + ".summary"), simulated.summary());
      Files.writeString(folder.resolve(name + ".dot"), simulated.dot());
      Files.writeString(folder.resolve(name + ".scores"), simulated.scores());
    } catch (IOException e) {
      throw new HaException(
          "cannot write to the folder " + folder + ": " + FileProblem.reason(e), e);
    }
    return simulated;
  }
}
