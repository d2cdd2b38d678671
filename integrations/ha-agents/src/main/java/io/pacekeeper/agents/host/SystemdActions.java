package io.pacekeeper.agents.host;

import io.pacekeeper.api.process.ProgramRun;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** Starts, stops and monitors systemd units, and answers as an OCF agent would. */
record SystemdActions(AgentCatalog catalog, AgentFolder folder) {
  static final String PREFIX = "systemd:";

  /** Advises timeouts above systemd's own of 90 seconds, as Pacemaker does. */
  static AgentMetadata metadata(String name) {
    return new AgentMetadata(
        name,
        "The systemd unit " + name.substring(PREFIX.length()),
        "",
        List.of(),
        List.of(
            new AgentMetadata.Action("start", "100s", "", "", false),
            new AgentMetadata.Action("stop", "100s", "", "", false),
            new AgentMetadata.Action("monitor", "100s", "60s", "", false)));
  }

  OcfStatus run(Instance instance, String action, Duration timeout)
      throws IOException, InterruptedException {
    if (action.equals("monitor")) {
      return state(instance, timeout);
    }
    if (!action.equals("start") && !action.equals("stop")) {
      return new OcfStatus(OcfStatus.UNIMPLEMENTED, "a systemd unit has no " + action);
    }
    ProgramRun result = systemctl(instance, timeout, action);
    if (result.timedOut()) {
      return new OcfStatus(result.status(), "");
    }
    // Only the state tells: a start succeeds without starting if a condition of the unit is false.
    OcfStatus state = state(instance, timeout);
    boolean inactive =
        state.code() == OcfStatus.NOT_RUNNING || state.code() == OcfStatus.NOT_INSTALLED;
    if (action.equals("start") ? state.isSuccess() : inactive) {
      return new OcfStatus(OcfStatus.SUCCESS, "");
    }
    return new OcfStatus(
        OcfStatus.ERROR, result.err().isBlank() ? state.reason() : result.err().strip());
  }

  private OcfStatus state(Instance instance, Duration timeout)
      throws IOException, InterruptedException {
    ProgramRun result =
        systemctl(instance, timeout, "show", "--property=LoadState,ActiveState,Job");
    if (result.status() != 0) {
      boolean absent = result.err().contains("not been booted with systemd");
      return new OcfStatus(
          absent ? OcfStatus.NOT_INSTALLED : OcfStatus.ERROR, result.err().strip());
    }
    Properties unit = new Properties();
    unit.load(new StringReader(result.out()));
    String state = unit.getProperty("ActiveState", "unknown");
    String load = unit.getProperty("LoadState", "unknown");
    if (Set.of("active", "reloading", "refreshing").contains(state)) {
      return new OcfStatus(OcfStatus.SUCCESS, "the unit is " + state);
    }
    if (!Set.of("inactive", "failed").contains(state)) {
      return new OcfStatus(OcfStatus.ERROR, "the unit is " + state);
    }
    if (!Set.of("", "0").contains(unit.getProperty("Job", ""))) {
      return new OcfStatus(OcfStatus.ERROR, "systemd has a job queued for the unit");
    }
    return load.equals("loaded")
        ? new OcfStatus(OcfStatus.NOT_RUNNING, "the unit is " + state)
        : new OcfStatus(OcfStatus.NOT_INSTALLED, "the unit is " + load);
  }

  private ProgramRun systemctl(Instance instance, Duration timeout, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(catalog.systemctl().toString()));
    command.addAll(List.of(arguments));
    command.addAll(
        List.of("--no-ask-password", "--", instance.agent().name().substring(PREFIX.length())));
    return new AgentProgram(command, Map.of()).run(folder.pidFile(instance.name()), timeout);
  }
}
