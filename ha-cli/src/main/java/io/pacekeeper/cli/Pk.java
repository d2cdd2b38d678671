package io.pacekeeper.cli;

import io.pacekeeper.cli.access.AccessCommand;
import io.pacekeeper.cli.access.HostCommand;
import io.pacekeeper.cli.cluster.ClusterCommand;
import io.pacekeeper.cli.config.ConfigCommand;
import io.pacekeeper.cli.config.ConstraintCommand;
import io.pacekeeper.cli.config.PropertyCommand;
import io.pacekeeper.cli.config.TicketCommand;
import io.pacekeeper.cli.demo.DemoCommand;
import io.pacekeeper.cli.demo.ZooKeeperCommand;
import io.pacekeeper.cli.fence.FenceCommand;
import io.pacekeeper.cli.fence.TokenCommand;
import io.pacekeeper.cli.node.MaintenanceCommand;
import io.pacekeeper.cli.node.NodeCommand;
import io.pacekeeper.cli.pcs.PcsWait;
import io.pacekeeper.cli.pcs.PcsWords;
import io.pacekeeper.cli.resource.CheckpointCommand;
import io.pacekeeper.cli.resource.JobCommand;
import io.pacekeeper.cli.resource.RebalanceCommand;
import io.pacekeeper.cli.resource.ResourceCommand;
import io.pacekeeper.cli.shared.EscapingWriter;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.Interruption;
import io.pacekeeper.cli.shared.Logging;
import io.pacekeeper.cli.shared.Prompt;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.simulate.SimulateCommand;
import io.pacekeeper.cli.status.HistoryCommand;
import io.pacekeeper.cli.status.StatusCommand;
import io.pacekeeper.cli.status.WebCommand;
import io.pacekeeper.cli.verify.VerifyCommand;
import io.pacekeeper.postgresql.connection.DriverTimeZone;
import io.pacekeeper.runtime.companion.LaunchMechanism;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The command line of a cluster, with the verbs of {@code pcs}.
 *
 * <p>Exits with 0 on success, 1 on failure and 2 if the command line is invalid. The last two print
 * the reason as one line on the standard error output.
 */
@Command(
    name = "pk",
    description = "Shows and manages a Pacekeeper cluster.",
    synopsisSubcommandLabel = "COMMAND",
    sortOptions = false,
    versionProvider = Version.class,
    footer = {
      "",
      "Exit status: 0 success, 1 failure, 2 invalid command line;",
      "1 also if a change is refused or not finished, or if its outcome is unknown;",
      "pk status and pk verify also return 3 and 4: see their help.",
      "Set options of the ZooKeeper client, such as TLS, in PACEKEEPER_JAVA_OPTS: -Dname=value"
    })
public final class Pk extends RootCommand {
  private static final List<Class<?>> COMMANDS =
      List.of(
          DemoCommand.class,
          ZooKeeperCommand.class,
          StatusCommand.class,
          HistoryCommand.class,
          VerifyCommand.class,
          WebCommand.class,
          ClusterCommand.class,
          NodeCommand.class,
          ResourceCommand.class,
          CheckpointCommand.class,
          JobCommand.class,
          PropertyCommand.class,
          ConstraintCommand.class,
          TicketCommand.class,
          RebalanceCommand.class,
          MaintenanceCommand.class,
          ConfigCommand.class,
          FenceCommand.class,
          TokenCommand.class,
          HostCommand.class,
          AccessCommand.class,
          CompletionCommand.class,
          SimulateCommand.class);

  private static final Set<String> VERSION = Set.of("-V", "--version");
  private static final int HELP_WIDTH = 100;

  /** The character that Java substitutes for bytes that the locale's charset cannot decode. */
  private static final char UNDECODABLE = '\uFFFD';

  private Pk(Map<String, String> environment, Prompt prompt) {
    super(environment, prompt);
  }

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Shows this help.")
  void help(boolean wanted) {
    // Picocli handles this option.
  }

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Shows the version, and the commit that pk was built from.")
  void version(boolean wanted) {
    // Picocli handles this option.
  }

  /** Runs a command and ends the JVM with its exit status. */
  public static void main(String[] args) {
    // This must come first. pk host run needs it to survive updates of the JDK.
    LaunchMechanism.preferFork();
    DriverTimeZone.install();
    Logging.configure(Arrays.stream(args).anyMatch(one -> one.matches("(?i)--debug(=true)?")));
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    int status = run(System.getenv(), out, err, args);
    if (out.checkError() && writesToAFile()) {
      err.println("pk: the output is incomplete, because it could not be written: check its disk");
      status = ExitStatus.FAILED;
    }
    Interruption.commandEnded();
    System.exit(status);
  }

  /**
   * Returns whether standard output is a file and not a pipe. Only a file has a position. The
   * caller reports a failed write only for a file, because the reader of a pipe, such as {@code
   * head}, may stop early on purpose.
   */
  private static boolean writesToAFile() {
    try (FileOutputStream out = new FileOutputStream(FileDescriptor.out)) {
      return out.getChannel().position() >= 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Runs a command and returns its exit status. */
  static int run(
      Map<String, String> environment, PrintWriter out, PrintWriter err, String... args) {
    return run(environment, Prompt.CONSOLE, out, err, args);
  }

  /** Runs a command with this prompt for questions to the user, and returns its exit status. */
  static int run(
      Map<String, String> environment,
      Prompt prompt,
      PrintWriter out,
      PrintWriter rawErr,
      String... args) {
    PrintWriter err = new EscapingWriter(rawErr, List.of(args));
    if (Arrays.stream(args).anyMatch(argument -> argument.indexOf(UNDECODABLE) >= 0)) {
      err.println(
          "pk: an argument has characters that the locale does not know: write it in UTF-8, and set LC_ALL=C.UTF-8");
      return ExitStatus.NOT_UNDERSTOOD;
    }
    if (Arrays.stream(args).anyMatch(argument -> argument.endsWith("\r"))) {
      err.println(
          "pk: warning: an argument ends in a carriage return, which counts as a part of it: if your script has Windows line ends (CRLF), convert them");
    }
    List<List<String>> lines;
    try {
      lines =
          PcsWords.translate(
              CommandSpec.forAnnotatedObject(new Pk(environment, prompt)), List.of(args));
    } catch (IllegalArgumentException otherWay) {
      err.println("pk: " + otherWay.getMessage());
      return ExitStatus.NOT_UNDERSTOOD;
    }
    for (List<String> line : lines) {
      int status;
      try {
        status = new Pk(environment, prompt).execute(line, out, err);
      } catch (OutOfMemoryError e) {
        err.println(
            "pk: the heap is too small: check that you named the right file, and then set PACEKEEPER_JAVA_OPTS=-Xmx4g");
        return ExitStatus.FAILED;
      }
      if (status != ExitStatus.DONE) {
        return status;
      }
    }
    return ExitStatus.DONE;
  }

  private int execute(List<String> line, PrintWriter out, PrintWriter err) {
    CommandLine parser = parser(line);
    return parser
        .setAllowSubcommandsAsOptionParameters(true) // A cluster may be called web.
        .setExecutionStrategy(parsed -> {
          // Only the help may control the terminal, for its colours.
          Integer helped = CommandLine.executeHelpRequest(parsed);
          parser.setOut(new EscapingWriter(out));
          return helped != null ? helped : PcsWait.execute(parsed);
        })
        .setOut(out)
        .setErr(err)
        .setUsageHelpWidth(HELP_WIDTH)
        .setParameterExceptionHandler(ErrorMessages::notUnderstood)
        .setExecutionExceptionHandler(
            (failure, commandLine, parsed) -> ErrorMessages.failed(failure, commandLine, isDebug()))
        .execute(PcsWait.withoutNeedless(parser.getCommandSpec(), line).toArray(String[]::new));
  }

  /**
   * Returns a parser for these arguments. If they name a command, it knows only that one, because
   * Picocli takes longer to read all commands than most of them take to run.
   */
  private CommandLine parser(List<String> args) {
    CommandLine parser = new CommandLine(this);
    int start = PcsWords.commandStart(parser.getCommandSpec(), args);
    boolean listsAll = args.stream().limit(start).anyMatch(Set.of("-h", "--help")::contains);
    List<String> words = listsAll ? List.of() : args.subList(start, args.size());
    List<Class<?>> named =
        COMMANDS.stream()
            .filter(command -> command != CompletionCommand.class) // It lists all others.
            .filter(command -> words.indexOf(command.getAnnotation(Command.class).name()) == 0)
            .toList();
    boolean needsAll = named.isEmpty() && !(args.size() == 1 && VERSION.contains(args.getFirst()));
    for (Class<?> command : needsAll ? COMMANDS : named) {
      // Given only the class, Picocli would not apply the model transformers.
      parser.addSubcommand(new CommandLine(command));
    }
    PcsWait.addTo(parser.getCommandSpec());
    return parser;
  }
}
