package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.document.ReportDocument.Machine;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * How the peers of a node reach it.
 *
 * @param address its host and port
 * @param key the public key of its JVM
 * @param limit how long it wants to run on promises at most
 * @param boot identifies the kernel that it runs on; empty if unknown
 */
public record PeerEndpoint(String address, String key, Duration limit, String boot) {
  /** Fifteen minutes. */
  public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(15);

  public PeerEndpoint {
    limit = Durations.atMostTenYears(limit).truncatedTo(ChronoUnit.MILLIS);
  }

  /** Creates the endpoint of a node that does not know its machine. */
  public PeerEndpoint(String address, String key, Duration limit) {
    this(address, key, limit, "");
  }

  /** Returns the same endpoint on this machine. */
  public PeerEndpoint on(Machine machine) {
    return new PeerEndpoint(address, key, limit, machine.boot());
  }
}
