package io.pacekeeper.runtime.companion;

import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.runtime.external.AgentFailure;
import io.pacekeeper.runtime.external.AgentHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Stops what the external agents of a dead JVM have left running. It reports the death at once, so
 * that Java services fail over without delay, and reports again when the stops have ended.
 */
record HostCleanup(DeathRecord store, AgentHost host, DeathRecord.Voice voice, long patienceNanos)
    implements DeathRecord {
  /** Returns the record with a cleanup, or as it is if the node cannot run external agents. */
  static DeathRecord around(
      DeathRecord store, Map<String, String> settings, Voice voice, long patienceNanos) {
    String node = settings.get(CompanionLaunch.AGENT_NODE);
    String folder = settings.get(CompanionLaunch.AGENT_FOLDER);
    AgentHost.Provider provider = folder == null ? null : AgentHost.provider();
    return provider == null || node == null || folder == null
        ? store
        : new HostCleanup(
            store, provider.open(node, Path.of(folder), (name, value) -> {}), voice, patienceNanos);
  }

  @Override
  public void open(Voice said) {
    store.open(said);
  }

  @Override
  public String confirm(String incarnation, long giveUpAtNanos) {
    if (!host.hasList()) {
      return store.confirm(incarnation, giveUpAtNanos);
    }
    // The stops must not wait for a store that cannot be reached. Each has a timeout.
    CompletableFuture<Boolean> stopped =
        CompletableFuture.supplyAsync(
            this::stopAll, task -> new Thread(task, "companion-stops").start());
    voice.say(store.confirm(incarnation, Host.STOPPING, giveUpAtNanos));
    Host result = stopped.join() ? Host.STOPPED : Host.UNKNOWN;
    return (result == Host.STOPPED ? "the host is clean: " : "the host needs fencing: ")
        + store.confirm(incarnation, result, System.nanoTime() + patienceNanos);
  }

  private boolean stopAll() {
    try {
      host.stopAll(voice::say);
      return true;
    } catch (AgentFailure | IOException | InterruptedException | RuntimeException e) {
      voice.warn("not everything could be stopped: " + e.getMessage());
      return false;
    } finally {
      host.close();
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
