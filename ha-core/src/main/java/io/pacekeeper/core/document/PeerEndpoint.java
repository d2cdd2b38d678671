package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * How the peers of a node reach it.
 *
 * @param address its host and port
 * @param key the public key of its JVM
 * @param limit how long it wants to run on promises at most
 */
public record PeerEndpoint(String address, String key, Duration limit) {
  /** Fifteen minutes. */
  public static final Duration DEFAULT_LIMIT = Duration.ofMinutes(15);

  public PeerEndpoint {
    limit = Durations.atMostTenYears(limit).truncatedTo(ChronoUnit.MILLIS);
  }
}
