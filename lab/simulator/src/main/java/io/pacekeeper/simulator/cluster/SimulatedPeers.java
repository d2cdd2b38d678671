package io.pacekeeper.simulator.cluster;

import io.pacekeeper.testkit.store.PeerNetwork;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Which nodes have a peer port, and how the network between them treats their messages. */
public final class SimulatedPeers {
  private static final long MICRO = 1_000;

  private record Link(String from, String to) {}

  private final Timeline timeline;
  private final SeededRandom random;
  private final PeerNetwork network = new PeerNetwork(this::delays);
  private final Map<String, Duration> limits = new HashMap<>();
  private final Map<Link, Long> cutUntil = new HashMap<>();
  private double losing;
  private double doubling;
  private long delayNanos;
  private long messages;

  SimulatedPeers(Timeline timeline, SeededRandom random) {
    this.timeline = timeline;
    this.random = random;
  }

  /** Gives a node a port and this outage limit from its next start on. */
  public void turnOn(String node, Duration limit) {
    limits.put(node, limit);
  }

  /** Takes the port of a node away from its next start on. */
  public void turnOff(String node) {
    limits.remove(node);
  }

  @Nullable Duration limit(String node) {
    return limits.get(node);
  }

  PeerNetwork network() {
    return network;
  }

  /** Loses all messages in one direction for so long. */
  public void cut(String from, String to, long nanos) {
    cutUntil.merge(new Link(from, to), timeline.nanos() + nanos, Math::max);
  }

  /** Sets how likely a message is to be lost or doubled, and how late it may be. */
  public void misbehave(double losing, double doubling, long delayNanos) {
    this.losing = losing;
    this.doubling = doubling;
    this.delayNanos = delayNanos;
  }

  public void heal() {
    cutUntil.clear();
    misbehave(0, 0, 0);
  }

  /** Returns how many messages were sent. */
  public long messages() {
    return messages;
  }

  private List<Long> delays(String from, String to) {
    messages++;
    if (timeline.nanos() < cutUntil.getOrDefault(new Link(from, to), 0L) || random.chance(losing)) {
      return List.of();
    }
    long delay = random.logBetween(100 * MICRO, 1_000 * MICRO + delayNanos);
    // The copy may come after the end of any lease, as a replay does.
    return random.chance(doubling)
        ? List.of(delay, random.logBetween(1_000 * MICRO, 20_000_000 * MICRO))
        : List.of(delay);
  }
}
