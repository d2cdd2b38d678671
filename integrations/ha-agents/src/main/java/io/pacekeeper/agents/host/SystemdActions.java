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
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, stops and monitors systemd units, and answers as an OCF agent would.
 *
 * <p>systemd drops its connections when it executes itself anew, as after an update, while its
 * units run on. That says nothing about a unit, so the call is repeated until the timeout.
 */
final class SystemdActions {
  static final String PREFIX = "systemd:";

  private static final Logger LOG = LoggerFactory.getLogger(SystemdActions.class);
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(10);
  private static final long POLL_NANOS = Duration.ofMillis(250).toNanos();

  /** Only its words tell this apart, because systemctl also exits with 1 if a unit has failed. */
  private static final Pattern NO_ANSWER =
      Pattern.compile(
          "Failed to connect to|Failed to get D-Bus connection|D-Bus connection terminated"
              + "|Connection (reset|refused|timed out)|not connected|Broken pipe"
              + "|disconnected|Failed to activate service");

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
    boolean starts = action.equals("start");
    // First also for a stop: while the node's own unit is stopping, the order would hold it back.
    override(instance, starts, until);
    ProgramExecution result;
    OcfStatus state;
    do {
      result = systemctl(instance, until, action, "--", unit(instance));
      if (result.timedOut()) {
        return new OcfStatus(result.status(), "");
      }
      // Only the state tells: a start succeeds without starting if a unit's condition is false.
      state = settledState(instance, until);
      boolean inactive =
          state.code() == OcfStatus.NOT_RUNNING || state.code() == OcfStatus.NOT_INSTALLED;
      if (starts ? state.isSuccess() : inactive) {
        return new OcfStatus(OcfStatus.SUCCESS, "");
      }
      // A failed stop costs the node, so it is repeated whatever the reason. To repeat a start that
      // the unit has failed would delay its recovery.
    } while ((starts ? isUnanswered(result) : result.status() != 0) && pause(until));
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
        ProgramExecution reload;
        do {
          reload = systemctl(instance, until, "daemon-reload");
        } while (isUnanswered(reload) && pause(until));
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

  /**
   * Waits while systemd starts or stops the unit, or does not answer, because that is neither
   * success nor failure.
   */
  private OcfStatus settledState(Instance instance, long until)
      throws IOException, InterruptedException {
    OcfStatus state = state(instance, until);
    while (state.code() == ProgramExecution.TIMED_OUT && pause(until)) {
      OcfStatus next = state(instance, until);
      // The timeout may end the last call before it gives a reason.
      state = next.code() == state.code() && next.reason().isEmpty() ? state : next;
    }
    return state;
  }

  /** Waits before another call, or returns false if no time is left for one. */
  private static boolean pause(long until) throws InterruptedException {
    if (until - System.nanoTime() <= 2 * POLL_NANOS) {
      return false;
    }
    TimeUnit.NANOSECONDS.sleep(POLL_NANOS);
    return true;
  }

  private static boolean isUnanswered(ProgramExecution result) {
    return result.status() != 0 && !lacksSystemd(result) && NO_ANSWER.matcher(result.err()).find();
  }

  private static boolean lacksSystemd(ProgramExecution result) {
    return result.err().contains("not been booted with systemd");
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
      return new OcfStatus(
          lacksSystemd(result) ? OcfStatus.NOT_INSTALLED : ProgramExecution.TIMED_OUT,
          result.err().strip());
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
