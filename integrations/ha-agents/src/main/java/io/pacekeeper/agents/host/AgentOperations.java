package io.pacekeeper.agents.host;

import io.pacekeeper.agents.tools.ClusterTools;
import io.pacekeeper.agents.tools.RunningAction;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.AgentCall;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.runtime.external.AgentFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the operations of the cluster into actions of agents, and keeps the list of what is active.
 */
final class AgentOperations {
  private static final Logger LOG = LoggerFactory.getLogger(AgentOperations.class);

  /** The interval that tells an agent that a single monitor is no probe. */
  private static final Duration NO_PROBE = Duration.ofMinutes(1);

  private static final String NEEDS_STORE = "its agent needs the cluster's store, which is away";

  private final AgentCatalog catalog;
  private final OcfActions ocf;
  private final SystemdActions systemd;
  private final ActiveList active;
  private final AgentFolder folder;
  private final ClusterTools tools;
  private final Announcements announcements;

  /** The instances whose demotion has failed. Another one would use up the time of their stop. */
  private final Set<String> undemoted = ConcurrentHashMap.newKeySet();

  /** The instances that are being stopped. */
  private final Set<String> stopping = ConcurrentHashMap.newKeySet();

  private final Set<String> degraded = ConcurrentHashMap.newKeySet();

  /** The instances whose last monitor had no result. */
  private final Set<String> unwatched = ConcurrentHashMap.newKeySet();

  /** The instances whose agent has rejected their parameters at the start, with its exit code. */
  private final Map<String, Integer> rejected = new ConcurrentHashMap<>();

  AgentOperations(
      String node,
      AgentCatalog catalog,
      AgentFolder folder,
      ActiveList active,
      ClusterTools tools) {
    this.folder = folder;
    this.tools = tools;
    this.announcements = new Announcements(node);
    this.catalog = catalog;
    this.ocf = new OcfActions(node, catalog, folder);
    this.systemd = new SystemdActions(catalog, folder);
    this.active = active;
  }

  Found run(Effect.RunOperation operation, AgentCall call)
      throws AgentFailure, IOException, InterruptedException {
    Instance wanted = Instance.of(operation.resource(), call, hosts(operation, call));
    Duration timeout = call.timeout();
    Instance known = active.get(wanted.name());
    // Until it is reloaded, an instance keeps the parameters that it was started with.
    Instance running = known == null ? wanted : wanted.with(known.agent());
    if (operation.callback() instanceof Callback.Probe probe) {
      if (probe.stops()) {
        stop(running, running.isNotified() ? announcements.restartOf(running) : null);
        return Found.STOPPED;
      }
      return known == null ? probeUnlisted(wanted, timeout) : probeListed(known, wanted, timeout);
    }
    if (operation.callback() instanceof Callback.Reload) {
      return reload(running, wanted, timeout);
    }
    CloneView peers = call.peers();
    switch (operation.operation()) {
      case START -> start(wanted, peers, timeout);
      case STOP -> stop(running, peers);
      case PROMOTE -> promote(announcements.during(running, Operation.PROMOTE, peers), timeout);
      case DEMOTE -> {
        undemoted.add(running.name());
        requireEnded(end(running, Operation.DEMOTE, peers, timeout));
        undemoted.remove(running.name());
        notePromoted(running, false);
      }
      case MONITOR -> {
        if (operation.callback() instanceof Callback.Notify notify) {
          OcfStatus status = act(running.with(Announcements.variables(notify)), "notify", timeout);
          announcements.told(running, notify);
          require(status);
        } else {
          monitor(running, operation.grant().role() == Role.PROMOTED, call);
        }
      }
    }
    return Found.UNKNOWN;
  }

  /**
   * Returns the default of clone-max. An agent that is told too few hosts elects a primary without
   * the one that has the newest data, so a start reads the cluster first.
   */
  private int hosts(Effect.RunOperation operation, AgentCall call)
      throws AgentFailure, IOException, InterruptedException {
    ResourceDefinition definition = call.definition();
    ClonePolicy clone = definition.cloning();
    if (clone != null && clone.max() == 0 && operation.operation() == Operation.START) {
      boolean elects = definition.isPromotable();
      if (!tools.refresh(System.nanoTime() + (elects ? call.timeout().toNanos() : 0)) && elects) {
        throw new AgentFailure(NEEDS_STORE, Recovery.HERE);
      }
    }
    int known = tools.hosts(definition.id());
    return known == 0 ? call.members() : known;
  }

  /** The node ends, and leaves what is listed running. */
  void release() throws InterruptedException {
    systemd.release(active.inStopOrder());
  }

  boolean mayBeActive(String instance) {
    return active.get(instance) != null;
  }

  /**
   * Stops all that is listed. After a failure it leaves what the failed instance may still need.
   */
  void stopAll(Consumer<String> log) throws AgentFailure, IOException, InterruptedException {
    for (Instance instance : active.inStopOrder()) {
      log.accept("stopping " + instance.name());
      stop(instance, null);
    }
  }

  /**
   * What the probe cannot see is not listed: the companion's stop would fail, and fence the host.
   */
  private Found probeUnlisted(Instance instance, Duration timeout)
      throws AgentFailure, IOException, InterruptedException {
    active.create();
    OcfStatus status = probe(instance, timeout);
    if (status.code() == OcfStatus.NOT_INSTALLED) {
      LOG.info("{} cannot run on this host: {}", instance.name(), status.describe());
      return Found.MISSING;
    }
    return found(instance, status, Found.UNKNOWN);
  }

  private Found probeListed(Instance known, Instance wanted, Duration timeout)
      throws AgentFailure, IOException, InterruptedException {
    // What a replica has said of itself may be outdated, and elections rest on it.
    if (!wanted.isPromotable()) {
      tools.restoreAttributes(wanted.name());
    }
    if (known.agent().equals(wanted.agent())) {
      return found(wanted, probe(wanted, timeout), Found.FAILED);
    }
    // It was started with other parameters, and a probe with the new ones would not see it.
    OcfStatus status = probe(known, timeout);
    if (status.isSuccess() || (status.isPromoted() && wanted.isPromotable())) {
      return found(wanted.with(known.agent()), status, Found.FAILED).isPromoted()
          ? Found.OUTDATED_PROMOTED
          : Found.OUTDATED;
    }
    if (status.code() != OcfStatus.NOT_RUNNING) {
      // That says nothing against the new parameters.
      throw new AgentFailure(
          status.describe(), Recovery.HERE, Found.FAILED, status.failure().result().timedOut());
    }
    active.remove(known.name());
    return probeUnlisted(wanted, timeout);
  }

  private OcfStatus probe(Instance instance, Duration timeout)
      throws AgentFailure, IOException, InterruptedException {
    // A second attempt needs the rest of the time.
    long repeatUntil = System.nanoTime() + timeout.toNanos() / 4;
    OcfStatus status = act(instance, "monitor", timeout);
    if (status.equals(OcfStatus.NO_RESULT) && tools.refresh(repeatUntil)) {
      status = act(instance, "monitor", timeout.minus(timeout.dividedBy(4)));
    }
    if (status.equals(OcfStatus.NO_RESULT)) {
      // The node probes again. After a soft failure it would stop the resource instead.
      throw new AgentFailure(NEEDS_STORE, Recovery.ELSEWHERE);
    }
    return status;
  }

  private Found found(Instance instance, OcfStatus status, Found otherwise)
      throws AgentFailure, IOException {
    if (status.isSuccess() || (status.isPromoted() && instance.isPromotable())) {
      active.put(instance);
      String score = notedScore(instance.name());
      if (status.isPromoted() && score.matches("\\d+")) {
        // It has ended with the former incarnation, and some agents set it only in a promotion.
        tools.restoreScore(instance.name(), score);
      }
      notePromoted(instance, status.isPromoted());
      undemoted.remove(instance.name());
      warnOfFixedPath(instance);
      return status.isSuccess() ? Found.STARTED : Found.PROMOTED;
    }
    if (status.code() != OcfStatus.NOT_RUNNING) {
      throw status.failure(otherwise);
    }
    active.remove(instance.name());
    return Found.STOPPED;
  }

  private void start(Instance instance, @Nullable CloneView peers, Duration timeout)
      throws AgentFailure, IOException, InterruptedException {
    active.put(instance);
    rejected.remove(instance.name());
    notePromoted(instance, false);
    OcfStatus status =
        act(announcements.during(instance, Operation.START, peers), "start", timeout);
    // Only now: validate-all of some agents, such as nginx, rejects parameters that work.
    if (!status.isSuccess()
        && status.recovery() != Recovery.HERE
        && act(instance, "validate-all", timeout).code() == status.code()) {
      rejected.put(instance.name(), status.code());
    }
    require(status);
    warnOfFixedPath(instance);
  }

  private void warnOfFixedPath(Instance instance) {
    String agent = instance.agent().name();
    if (agent.startsWith("ocf:")) {
      folder
          .bypassedTool(catalog.program(agent))
          .ifPresent(path -> tools.noteUnsupportedCall(instance.name(), path + " by that path"));
    }
  }

  private void promote(Instance instance, Duration timeout)
      throws AgentFailure, IOException, InterruptedException {
    long until = System.nanoTime() + timeout.toNanos();
    // The former primary may have ruled this one out, and the DC need not have read that yet.
    if (!tools.refresh(until)) {
      throw new AgentFailure("its promotion score cannot be read from the store", Recovery.HERE);
    }
    if (tools.isRuledOut(instance.name())) {
      throw new AgentFailure("its promotion score has become -INFINITY", Recovery.HERE);
    }
    announcements.forget(instance);
    notePromoted(instance, true);
    require(act(instance, "promote", timeout));
  }

  /** Returns the promotion score of an instance, and keeps that of a primary for a takeover. */
  int noteScore(String instance) {
    int score = tools.promotionScore(instance);
    Path file = folder.promoted(instance);
    try {
      if (Files.exists(file) && !notedScore(instance).equals(Integer.toString(score))) {
        Files.writeString(file, Integer.toString(score));
      }
    } catch (IOException e) {
      LOG.warn("the promotion score of {} cannot be kept in {}: {}", instance, file, e.toString());
    }
    return score;
  }

  private String notedScore(String instance) throws IOException {
    Path file = folder.promoted(instance);
    return Files.exists(file) ? Files.readString(file) : "";
  }

  private void notePromoted(Instance instance, boolean promoted) throws IOException {
    if (promoted) {
      Files.writeString(folder.promoted(instance.name()), "");
    } else {
      Files.deleteIfExists(folder.promoted(instance.name()));
    }
  }

  private Found reload(Instance running, Instance wanted, Duration timeout)
      throws AgentFailure, IOException, InterruptedException {
    String action =
        catalog.metadata(running.agent().name()).reloadAction(running.agent(), wanted.agent());
    if (action == null) {
      LOG.info("{} restarts, because its parameters have changed", running.name());
      return Found.OUTDATED;
    }

    require(act(wanted, action, timeout));
    active.put(wanted);
    LOG.info("{} is reloaded, because its parameters have changed", running.name());
    return Found.STARTED;
  }

  private void monitor(Instance instance, boolean promoted, AgentCall call)
      throws AgentFailure, IOException, InterruptedException {
    active.put(instance); // Its timeouts or its place in the order may have changed.
    Duration interval = call.interval().isZero() ? NO_PROBE : call.interval();
    OcfStatus status =
        act(instance, "monitor", call.timeout(), interval, running(instance, "monitor"));
    if (status.equals(OcfStatus.NO_RESULT)) {
      if (call.interval().isZero()) {
        throw new AgentFailure(NEEDS_STORE, Recovery.HERE); // Only an administrator hears of it.
      }
      if (unwatched.add(instance.name())) {
        LOG.warn("the monitors of {} have no result: {}", instance.name(), NEEDS_STORE);
      }
      return;
    }
    if (unwatched.remove(instance.name())) {
      LOG.info("the monitors of {} have results again", instance.name());
    }
    if (!isWell(status, promoted)) {
      throw status.failure();
    }
    if (status.code() < OcfStatus.DEGRADED) {
      degraded.remove(instance.name());
    } else if (degraded.add(instance.name())) {
      LOG.warn("{} runs, but is {}", instance.name(), status.describe());
    }
  }

  private static boolean isWell(OcfStatus status, boolean promoted) {
    return status.code() == OcfStatus.UNIMPLEMENTED
        || (promoted ? status.isPromoted() : status.isSuccess());
  }

  private void stop(Instance instance, @Nullable CloneView peers)
      throws AgentFailure, IOException, InterruptedException {
    OcfStatus status;
    stopping.add(instance.name());
    try {
      // Agents refuse to stop a promoted instance.
      if (instance.isPromotable()
          && !undemoted.remove(instance.name())
          && mayBePromoted(instance)) {
        end(instance, Operation.DEMOTE, peers, instance.demoteTimeout());
      }
      status = end(instance, Operation.STOP, peers, instance.stopTimeout());
    } finally {
      stopping.remove(instance.name());
    }
    // Many agents check their parameters before every action. Such an agent has started nothing.
    if (!Integer.valueOf(status.code()).equals(rejected.remove(instance.name()))) {
      requireEnded(status);
    }
    notePromoted(instance, false);
    announcements.forget(instance);
    unwatched.remove(instance.name());
    active.remove(instance.name());
  }

  /** Runs a demotion or stop. A notification that is still missing gets half of its time. */
  private OcfStatus end(
      Instance instance, Operation operation, @Nullable CloneView peers, Duration timeout)
      throws IOException, InterruptedException {
    Map<String, String> notification = announcements.missing(instance, operation, peers);
    if (notification != null) {
      act(
          instance.with(notification),
          "notify",
          timeout.dividedBy(2),
          Duration.ZERO,
          RunningAction.ending(instance.meta()));
    }
    return act(
        announcements.during(instance, operation, peers),
        operation == Operation.STOP ? "stop" : "demote",
        timeout);
  }

  /** A known primary is not asked: its monitor may rate its replicas, and wait for the store. */
  private boolean mayBePromoted(Instance instance) throws IOException, InterruptedException {
    if (Files.exists(folder.promoted(instance.name()))) {
      return true;
    }
    OcfStatus state = act(instance, "monitor", instance.stopTimeout().dividedBy(2));
    return !state.isSuccess() && state.code() != OcfStatus.NOT_RUNNING;
  }

  private OcfStatus act(Instance instance, String action, Duration timeout)
      throws IOException, InterruptedException {
    return act(instance, action, timeout, Duration.ZERO, running(instance, action));
  }

  private OcfStatus act(
      Instance instance, String action, Duration timeout, Duration interval, RunningAction running)
      throws IOException, InterruptedException {
    String agent = instance.agent().name();
    if (!catalog.has(agent) || agent.startsWith("fence_")) {
      return new OcfStatus(OcfStatus.NOT_INSTALLED, "this host has no resource agent " + agent);
    }
    tools.begin(instance.name(), running);
    try {
      OcfStatus status =
          agent.startsWith(SystemdActions.PREFIX)
              ? systemd.run(instance, action, timeout)
              : ocf.run(callable(instance, action), action, timeout, interval, running.isEnding());
      return running.isCancelled() ? OcfStatus.NO_RESULT : status;
    } catch (AgentFailure e) {
      return new OcfStatus(OcfStatus.INVALID_HERE, e.reason());
    } finally {
      tools.end(instance.name());
    }
  }

  private RunningAction running(Instance instance, String action) {
    if (action.equals("demote") || stopping.contains(instance.name())) {
      return RunningAction.ending(instance.meta());
    }
    return action.equals("monitor")
        ? RunningAction.cancelledBy(
            instance.meta(), () -> AgentProgram.kill(folder.pidFile(instance.name())))
        : RunningAction.waiting(instance.meta());
  }

  /**
   * As in Pacemaker, what runs is ended even if a file with a password has gone. That does not hold
   * for an instance that is not known to run: the missing value may be the one that names it.
   */
  private Instance callable(Instance instance, String action) {
    boolean ends = action.equals("stop") || action.equals("demote");
    if (!ends || active.get(instance.name()) == null || rejected.containsKey(instance.name())) {
      return instance;
    }
    return instance.with(
        ParameterValues.readable(
            instance.agent(),
            problem ->
                LOG.warn(
                    "the {} of {} goes on without a value: {}", action, instance.name(), problem)));
  }

  private static void require(OcfStatus status) throws AgentFailure {
    if (!status.isSuccess()) {
      throw status.failure();
    }
  }

  private static void requireEnded(OcfStatus status) throws AgentFailure {
    if (status.code() != OcfStatus.NOT_RUNNING) {
      require(status);
    }
  }
}
