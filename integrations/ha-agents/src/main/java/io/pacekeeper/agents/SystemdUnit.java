package io.pacekeeper.agents;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ExternalAgent;
import java.util.SortedMap;

/**
 * A unit of systemd. Disable it in systemd, so that only the cluster starts it. systemd gives a
 * start or stop 90 seconds, so set the timeouts of the resource accordingly.
 *
 * <pre>{@code
 * Resource web =
 *     Resource.of("web", SystemdUnit.of("nginx.service"))
 *         .stop(Duration.ofSeconds(100), OnFail.FENCE)
 *         .build();
 * }</pre>
 *
 * <p>When the node starts the unit, or finds a managed unit already running, it adds a systemd
 * drop-in file. That file sets {@code Restart=no}, and orders the unit before the systemd service
 * in which the node runs, or else before {@code pacekeeper.service}. The file is removed when the
 * node stops the unit, when the JVM shuts down gracefully, and at a reboot. If the node may not
 * write the file, it logs a warning and continues.
 *
 * <p>While the unit is activating or deactivating, or has a systemd job queued, a start, stop or
 * monitor waits for the result until its own timeout.
 */
public final class SystemdUnit implements ExternalAgent {
  private final AgentDefinition definition;

  private SystemdUnit(AgentDefinition definition) {
    this.definition = definition;
  }

  /**
   * Returns a unit. It runs only on the hosts that have it.
   *
   * @throws IllegalArgumentException if that is not the name of a unit
   */
  public static SystemdUnit of(String unit) {
    return new SystemdUnit(new AgentDefinition("systemd:" + unit));
  }

  @Override
  public String name() {
    return definition.name();
  }

  @Override
  public SortedMap<String, String> parameters() {
    return definition.parameters();
  }

  @Override
  public String toString() {
    return name();
  }
}
