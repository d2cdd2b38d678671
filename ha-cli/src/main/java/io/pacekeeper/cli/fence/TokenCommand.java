package io.pacekeeper.cli.fence;

import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.RaiseTokens;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.store.ClusterClient;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk token}: raises the base of fencing tokens. */
@Command(
    name = "token",
    description = "Raises the base of fencing tokens after the store was restored from a backup.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = TokenCommand.Raise.class)
public final class TokenCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  /** {@code pk token raise}. */
  @Command(
      name = "raise",
      description = {
        "Makes every new fencing token larger than all earlier ones. Run it after you restored"
            + " the store from a backup, before you start the nodes.",
        "Runs of jobs that were due until now begin only on request.",
        "Active resources keep their token until they are restarted."
      })
  static final class Raise implements Callable<Integer> {
    private static final Pattern PARTS = Pattern.compile("(\\d{1,10})\\.(\\d{1,10})");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,19}");

    @Spec private CommandSpec spec;
    @ParentCommand private TokenCommand parent;

    @Option(
        names = "--above",
        paramLabel = "TOKEN",
        description =
            "The largest token in use, such as 4294967306 or 1.10. By default, the base follows from the date.")
    private @Nullable String above;

    @Option(
        names = "--confirm-stopped",
        description =
            "Ends the wait after the store went back, and the warning after it was wiped. Use it"
                + " only if every node has joined again or is dead, or a resource may run twice."
                + " After a restore, first run the command without it.")
    private boolean stopped;

    @Override
    public Integer call() {
      String token = above;
      OrderNumber largest = token == null ? null : parse(token);
      try (ClusterClient client = parent.pk.connect()) {
        if (stopped) {
          client.markLoss(); // Or the first node would begin the wait that this command ends.
        }
        return new VerbRunner(spec)
            .run(client, new RaiseTokens(client.cluster(), largest, stopped));
      }
    }

    private OrderNumber parse(String token) {
      Matcher parts = PARTS.matcher(token);
      try {
        if (parts.matches()) {
          return new OrderNumber(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
        } else if (NUMBER.matcher(token).matches()) {
          return OrderNumber.ofToken(Long.parseLong(token));
        }
      } catch (IllegalArgumentException tooLarge) {
        // Reported below as an invalid token.
      }
      throw new ParameterException(
          spec.commandLine(),
          "invalid token '"
              + token
              + "': write a number such as 4294967306, or its two parts such as 1.10");
    }
  }
}
