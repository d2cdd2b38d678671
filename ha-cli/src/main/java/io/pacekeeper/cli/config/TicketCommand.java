package io.pacekeeper.cli.config;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Names;
import io.pacekeeper.cli.shared.ClusterLookup;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Forecast;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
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

  private int change(CommandSpec spec, String ticket, TicketStatus wanted, boolean force) {
    CommandInput.checked(() -> Names.requireValid("ticket", ticket));
    try (ZooKeeperClusterClient client = pk.connect()) {
      client.requireFeatureSet(FeatureSet.FULL_POLICY);
      ClusterView view = client.view();
      ClusterLookup.config(view);
      Set<String> known = Tickets.known(view.cib()).keySet();
      if (!known.contains(ticket) && !force) {
        throw ClusterLookup.unknown("ticket", ticket, known);
      }
      Cib after = view.cib().withTicket(ticket, wanted);
      Set<String> fenced =
          wanted == TicketStatus.REVOKED ? Tickets.toFence(after).keySet() : Set.of();
      if (!fenced.isEmpty() && !force) {
        throw new HaException(
            "nothing changed: this would fence %s; run pk ticket standby %s first, or use --force"
                .formatted(String.join(", ", fenced), ticket));
      }
      ChangeNote note = CommandAuthor.note(spec, "ticket " + ticket + " " + word(wanted));
      boolean written =
          client.change(
              DocumentKey.CONFIG,
              ConfigDocument.EMPTY,
              before -> changed(before, ticket, wanted, note));
      PrintWriter out = spec.commandLine().getOut();
      out.println(
          written
              ? "ticket %s is now %s".formatted(ticket, word(wanted))
              : "ticket %s is already %s; nothing changed".formatted(ticket, word(wanted)));
      if (written && fenced.isEmpty()) {
        Forecast.of(after, view.now()).actions().forEach(action -> out.println("  " + action));
      } else if (written) {
        fenced.forEach(node -> out.println("  fence " + node));
      }
      if (wanted != TicketStatus.GRANTED) {
        Confirmations.await(spec, client);
      }
    }
    return ExitStatus.DONE;
  }

  private static ConfigDocument changed(
      ConfigDocument before, String ticket, TicketStatus wanted, ChangeNote note) {
    return before.tickets().getOrDefault(ticket, TicketStatus.REVOKED) == wanted
        ? before
        : before.withTicket(ticket, wanted).with(note);
  }

  private static String word(@Nullable TicketStatus status) {
    if (status == null) {
      return "never granted";
    }
    return status == TicketStatus.STANDBY ? "in standby" : AttributeValue.wordOf(status);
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
      try (ZooKeeperClusterClient client = parent.pk.connect()) {
        ClusterView view = client.view();
        ConfigDocument config = ClusterLookup.config(view);
        SortedMap<String, List<String>> known = Tickets.known(view.cib());
        PrintWriter out = spec.commandLine().getOut();
        out.println(known.isEmpty() ? "no resource needs a ticket" : "Tickets:");
        known.forEach(
            (ticket, resources) ->
                out.println(
                    "  %s: %s, needed by %s"
                        .formatted(
                            ticket,
                            word(config.tickets().get(ticket)),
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
    @ParentCommand private TicketCommand parent;

    @Parameters(paramLabel = "TICKET", description = "The ticket.")
    private String ticket;

    @Option(names = "--force", description = "Also grants a ticket that no resource needs yet.")
    private boolean force;

    @Override
    public Integer call() {
      return parent.change(spec, ticket, TicketStatus.GRANTED, force);
    }
  }

  /** {@code pk ticket standby}. */
  @Command(
      name = "standby",
      sortOptions = false,
      description = "Stops or demotes what needs a ticket in order, whatever its loss policy.")
  static final class Standby implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private TicketCommand parent;

    @Parameters(paramLabel = "TICKET", description = "The ticket.")
    private String ticket;

    @Override
    public Integer call() {
      return parent.change(spec, ticket, TicketStatus.STANDBY, false);
    }
  }

  /** {@code pk ticket revoke}. */
  @Command(
      name = "revoke",
      sortOptions = false,
      description = "Revokes a ticket. The loss policy of each resource applies.")
  static final class Revoke implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private TicketCommand parent;

    @Parameters(paramLabel = "TICKET", description = "The ticket.")
    private String ticket;

    @Option(names = "--force", description = "Revokes it although nodes are fenced for that.")
    private boolean force;

    @Override
    public Integer call() {
      return parent.change(spec, ticket, TicketStatus.REVOKED, force);
    }
  }
}
