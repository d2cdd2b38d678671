package io.pacekeeper.cli.config;

import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.SetTicket;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk ticket}: the tickets that resources need in order to run. */
@Command(
    name = "ticket",
    description = "Shows, grants and revokes the tickets that resources need.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      TicketCommand.Show.class,
      TicketCommand.Grant.class,
      TicketCommand.Standby.class,
      TicketCommand.Revoke.class
    })
public final class TicketCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  TicketCommand() {
    super("list");
  }

  /** {@code pk ticket list}. */
  @Command(
      name = "list",
      aliases = "status",
      sortOptions = false,
      description = "Shows the tickets, and the resources that need them.")
  static final class Show implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private TicketCommand parent;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        ClusterView view = client.view();
        ConfigDocument config = ClusterLookup.config(view);
        SortedMap<String, List<String>> known = Tickets.known(view.cib());
        PrintWriter out = spec.commandLine().getOut();
        out.println(known.isEmpty() ? "no resource needs a ticket" : "Tickets:");
        known.forEach((ticket, resources) ->
            out.println(
                "  %s: %s, needed by %s"
                    .formatted(
                        ticket,
                        SetTicket.word(config.tickets().get(ticket)),
                        resources.isEmpty() ? "no resource" : String.join(", ", resources))));
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk ticket grant}. */
  @Command(
      name = "grant",
      sortOptions = false,
      description = "Grants a ticket, or ends its standby. Make sure that no other site holds it.")
  static final class Grant implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "TICKET", description = "The ticket.")
    private String ticket;

    @Option(names = "--force", description = "Also grants a ticket that no resource needs yet.")
    private boolean force;

    @Override
    public Integer call() {
      return new VerbRunner(spec).run(new SetTicket(ticket, TicketStatus.GRANTED, force));
    }
  }

  /** {@code pk ticket standby}. */
  @Command(
      name = "standby",
      sortOptions = false,
      description = "Stops or demotes what needs a ticket in order, whatever its loss policy.")
  static final class Standby implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "TICKET", description = "The ticket.")
    private String ticket;

    @Override
    public Integer call() {
      return new VerbRunner(spec).run(new SetTicket(ticket, TicketStatus.STANDBY, false));
    }
  }

  /** {@code pk ticket revoke}. */
  @Command(
      name = "revoke",
      sortOptions = false,
      description = "Revokes a ticket. The loss policy of each resource applies.")
  static final class Revoke implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "TICKET", description = "The ticket.")
    private String ticket;

    @Option(names = "--force", description = "Revokes it although nodes are fenced for that.")
    private boolean force;

    @Override
    public Integer call() {
      return new VerbRunner(spec).run(new SetTicket(ticket, TicketStatus.REVOKED, force));
    }
  }
}
