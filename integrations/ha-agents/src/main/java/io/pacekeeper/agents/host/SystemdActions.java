package io.pacekeeper.agents.host;

import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, stops and monitors systemd units, and answers as an OCF agent would. */
final class SystemdActions {
  static final String PREFIX = "systemd:";

  private static final Logger LOG = LoggerFactory.getLogger(SystemdActions.class);
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(10);
  private static final long POLL_NANOS = Duration.ofMillis(250).toNanos();

  private final AgentCatalog catalog;
  private final AgentFolder folder;

  /** The instances whose drop-in file has changed since systemd has read it. */
  private final Set<String> unloaded = ConcurrentHashMap.newKeySet();

  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  SystemdActions(AgentCatalog catalog, AgentFolder folder) {
    this.catalog = catalog;
    this.folder = folder;
  }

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
            new AgentMetadata.Action("monitor", "100s", "60s", "", false)),
        /* reload= */ null);
  }

  OcfStatus run(Instance instance, String action, Duration timeout)
      throws IOException, InterruptedException {
    long until = System.nanoTime() + timeout.toNanos();
    if (action.equals("monitor")) {
      OcfStatus state = settledState(instance, until);
      if (state.isSuccess() ? instance.isManaged() : state.code() == OcfStatus.NOT_RUNNING) {
        override(instance, state.isSuccess(), until);
      }
      return state;
    }
    if (!action.equals("start") && !action.equals("stop")) {
      return new OcfStatus(OcfStatus.UNIMPLEMENTED, "a systemd unit has no " + action);
    }
    // First also for a stop: while the node's own unit is stopping, the order would hold it back.
    override(instance, action.equals("start"), until);
    ProgramExecution result = systemctl(instance, until, action, "--", unit(instance));
    if (result.timedOut()) {
      return new OcfStatus(result.status(), "");
    }
    // Only the state tells: a start succeeds without starting if a condition of the unit is false.
    OcfStatus state = settledState(instance, until);
    boolean inactive =
        state.code() == OcfStatus.NOT_RUNNING || state.code() == OcfStatus.NOT_INSTALLED;
    if (action.equals("start") ? state.isSuccess() : inactive) {
      return new OcfStatus(OcfStatus.SUCCESS, "");
    }
    return state.code() == ProgramExecution.TIMED_OUT
        ? state
        : new OcfStatus(
            OcfStatus.ERROR, result.err().isBlank() ? state.reason() : result.err().strip());
  }

  /** Gives units that keep running their own settings back: the node may never return. */
  void release(List<Instance> instances) throws InterruptedException {
    long until = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
    for (Instance instance : instances) {
      if (instance.agent().name().startsWith(PREFIX)) {
        override(instance, false, until);
      }
    }
  }

  /** A user whom polkit lets start and stop a unit cannot do this, so a failure is only logged. */
  private void override(Instance instance, boolean wanted, long until) throws InterruptedException {
    UnitOverride override = new UnitOverride(catalog.runtimeUnits(), unit(instance));
    try {
      if (wanted ? override.write() : override.delete()) {
        unloaded.add(instance.name());
      }
      if (unloaded.contains(instance.name())) {
        ProgramExecution reload = systemctl(instance, until, "daemon-reload");
        if (reload.status() != 0) {
          throw new IOException("systemctl daemon-reload has failed: " + reload.err().strip());
        }
        unloaded.remove(instance.name());
      }
      warned.remove(instance.name());
    } catch (IOException e) {
      if (warned.add(instance.name())) {
        LOG.warn(
            "the drop-in file of {} cannot be changed ({}), so systemd may restart it, or stop it out of order: run the node as root, and check systemd",
            unit(instance),
            e.toString());
      }
    }
  }

  /** Waits while systemd starts or stops the unit, because that is neither success nor failure. */
  private OcfStatus settledState(Instance instance, long until)
      throws IOException, InterruptedException {
    OcfStatus state = state(instance, until);
    while (state.code() == ProgramExecution.TIMED_OUT
        && until - System.nanoTime() > 2 * POLL_NANOS) {
      TimeUnit.NANOSECONDS.sleep(POLL_NANOS);
      state = state(instance, until);
    }
    return state;
  }

  /** Returns a timeout if there is no result yet. */
  private OcfStatus state(Instance instance, long until) throws IOException, InterruptedException {
    ProgramExecution result =
        systemctl(
            instance, until, "show", "--property=LoadState,ActiveState,Job", "--", unit(instance));
    if (result.timedOut()) {
      return new OcfStatus(result.status(), "");
    }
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
      boolean pending = state.equals("activating") || state.equals("deactivating");
      return new OcfStatus(
          pending ? ProgramExecution.TIMED_OUT : OcfStatus.ERROR, "the unit is " + state);
    }
    if (!Set.of("", "0").contains(unit.getProperty("Job", ""))) {
      return new OcfStatus(ProgramExecution.TIMED_OUT, "systemd has a job queued for the unit");
    }
    return load.equals("loaded")
        ? new OcfStatus(OcfStatus.NOT_RUNNING, "the unit is " + state)
        : new OcfStatus(OcfStatus.NOT_INSTALLED, "the unit is " + load);
  }

  private static String unit(Instance instance) {
    return instance.agent().name().substring(PREFIX.length());
  }

  private ProgramExecution systemctl(
      Instance instance, long until, String verb, String... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(catalog.systemctl().toString(), verb, "--no-ask-password"));
    command.addAll(List.of(arguments));
    Duration left = Duration.ofNanos(Math.max(POLL_NANOS, until - System.nanoTime()));
    return new AgentProgram(command, Map.of()).run(folder.pidFile(instance.name()), left);
  }
}
