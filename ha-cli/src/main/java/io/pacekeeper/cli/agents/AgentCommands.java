package io.pacekeeper.cli.agents;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.agents.host.AgentMetadata;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that show the agents of this host, for resources and for fencing devices alike. */
public final class AgentCommands {
  private AgentCommands() {}

  private static boolean isForDevices(CommandSpec spec) {
    return spec.parent().name().equals("device");
  }

  /** {@code pk resource agents}. */
  @Command(
      name = "agents",
      sortOptions = false,
      description = {"Lists the agents that are installed on this host."})
  public static final class Agents implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "TEXT", description = "Only names that contain this.")
    private String text = "";

    @Override
    public Integer call() {
      AgentCatalog catalog = AgentCatalog.ofHost();
      List<String> all =
          CommandInput.checked(
              isForDevices(spec) ? catalog::fenceAgentNames : catalog::resourceAgentNames);
      if (all.isEmpty()) {
        throw new HaException(
            "this host has no agents: install the package "
                + (isForDevices(spec) ? "fence-agents" : "resource-agents"));
      }
      all.stream()
          .filter(name -> name.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)))
          .forEach(spec.commandLine().getOut()::println);
      return ExitStatus.DONE;
    }
  }

  /** {@code pk resource describe}. */
  @Command(
      name = "describe",
      sortOptions = false,
      description = {"Shows what an agent does, and its parameters."})
  public static final class Describe implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "AGENT", description = "The agent.")
    private String agent;

    @Override
    public Integer call() {
      AgentMetadata metadata =
          CommandInput.checked(() ->
              AgentCatalog.ofHost()
                  .metadata(isForDevices(spec) ? agent : AgentAdvice.fullName(agent)));
      PrintWriter out = spec.commandLine().getOut();
      out.printf(
          "%s - %s%n%n%s%n%nParameters:%n",
          metadata.name(), metadata.summary(), metadata.description());
      for (AgentMetadata.Parameter one : metadata.parameters()) {
        if (!one.deprecated()) {
          String remark =
              !one.fallback().isEmpty()
                  ? " (default: " + one.fallback() + ")"
                  : one.required() ? " (required)" : "";
          out.println("  " + one.name() + remark + ": " + one.summary());
        }
      }
      out.printf("%nActions:%n");
      for (AgentMetadata.Action one : metadata.actions()) {
        out.println(
            "  "
                + one.name()
                + setting("role", one.role())
                + setting("interval", one.interval())
                + setting("timeout", one.timeout()));
      }
      return ExitStatus.DONE;
    }

    private static String setting(String name, String value) {
      return value.isEmpty() ? "" : " " + name + "=" + value;
    }
  }
}
