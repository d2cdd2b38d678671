package io.pacekeeper.runtime.companion;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.runtime.external.AgentFailure;
import io.pacekeeper.runtime.external.AgentHost;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * Stops the services that a dead JVM has left running on its host, which it had started through
 * external programs (agents). The death is reported at once, so that Java services fail over
 * without delay, and is reported again when the stops have ended. For example, a database that an
 * agent has started survives the JVM. The second report says either that the database has stopped,
 * or that the host needs fencing.
 *
 * <p>The companion also stops resources that are in maintenance, because the host is fenced unless
 * the companion reports that nothing runs there. It also could not check whether the maintenance is
 * still in force, since the store may be down.
 *
 * <p>See {@code docs/design/agents.md#a-proof-for-the-host}.
 *
 * @param extendDeadline is told by how many nanoseconds the stops may delay the end of the
 *     companion
 */
record HostCleanup(
    DeathReporter store,
    AgentHost host,
    DeathReporter.Log log,
    long timeoutNanos,
    LongConsumer extendDeadline)
    implements DeathReporter {
  /**
   * Wraps a reporter so that, after the JVM's death, it also stops the services that the node has
   * started outside the JVM through agent programs. Returns the reporter unchanged if the node
   * cannot run such programs.
   */
  static DeathReporter around(
      DeathReporter store,
      Map<String, String> settings,
      Log log,
      long timeoutNanos,
      LongConsumer extendDeadline) {
    String node = settings.get(CompanionLaunch.AGENT_NODE);
    String folder = settings.get(CompanionLaunch.AGENT_FOLDER);
    AgentHost.Provider provider = folder == null ? null : AgentHost.provider();
    return provider == null || node == null || folder == null
        ? store
        : new HostCleanup(
            store,
            provider.open(node, Path.of(folder), (name, value) -> {}),
            log,
            timeoutNanos,
            extendDeadline);
  }

  @Override
  public void open(Log reporterLog) {
    store.open(reporterLog);
    readFilesOfJdk();
    // Call hasList once now, so that its classes are already loaded when the JVM dies. Loading them
    // then would delay the report of the death, and so the failover.
    host.hasList();
  }

  /**
   * Makes the JDK load its time zone and security files now, before an update of the JDK can remove
   * them. The companion needs them after the watched JVM has died, to write a date and to choose a
   * random name for a temporary file.
   */
  @SuppressWarnings({"ReturnValueIgnored", "CheckReturnValue"})
  private static void readFilesOfJdk() {
    TimeZone.getDefault();
    ZoneId.getAvailableZoneIds();
    new SecureRandom().nextLong();
  }

  @Override
  public void set(String name, String value) {
    store.set(name, value);
  }

  @Override
  public void explain(String how) {
    store.explain(how);
  }

  @Override
  public String confirm(String incarnation, long giveUpAtNanos) {
    if (!host.hasList()) {
      return store.confirm(incarnation, giveUpAtNanos);
    }
    // Stop the dead JVM's external services on another thread, so that the stops do not wait for
    // the report of the death, which may hang if the store cannot be reached.
    CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    new Thread(() -> stopAll(stopped), "companion-stops").start();
    log.say(store.confirm(incarnation, Host.STOPPING, giveUpAtNanos));
    Host result = stopped.join() ? Host.STOPPED : Host.UNKNOWN;
    return (result == Host.STOPPED ? "the host is clean: " : "the host needs fencing: ")
        + store.confirm(incarnation, result, System.nanoTime() + timeoutNanos);
  }

  private void stopAll(CompletableFuture<Boolean> stopped) {
    boolean clean = false;
    try {
      // Limit the total time for stopping the dead JVM's external services. Each program that stops
      // a service has a timeout, but reading a file of the host has none.
      Duration longest = Durations.atMostTenYears(host.maxStopAll());
      extendDeadline.accept(longest.toNanos() + timeoutNanos);
      DelayedTask.start(longest, () -> giveUp(stopped, longest));
      host.stopAll(log::say);
      clean = true;
    } catch (AgentFailure | IOException | InterruptedException | RuntimeException e) {
      log.warn("not everything could be stopped: " + e.getMessage());
    } catch (Error e) {
      log.warn("not everything could be stopped: " + e);
    } finally {
      try {
        host.close();
      } finally {
        stopped.complete(clean);
      }
    }
  }

  private void giveUp(CompletableFuture<Boolean> stopped, Duration waited) {
    if (stopped.complete(false)) {
      log.warn("the stops have not ended within " + Durations.format(waited));
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
