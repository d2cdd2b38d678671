package io.pacekeeper.simulator.cluster;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.testkit.store.NetworkConditions;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A network and servers that are as slow, and as unreliable, as chance and the faults have it. */
public final class RandomConditions extends NetworkConditions {
  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;

  private final SeededRandom random;
  private final int replicas;
  private final long tickNanos;
  private final Map<String, Long> slow = new HashMap<>();
  private long lagNanos = 2 * MILLI;
  private double losesHints;
  private double stale;
  private long lateNanos;
  private final Set<String> blind = new HashSet<>();

  RandomConditions(SeededRandom random, int replicas, long tickNanos) {
    this.random = random;
    this.replicas = replicas;
    this.tickNanos = tickNanos;
  }

  /** Makes what a client sends and is sent as slow as that; 0 for as quick as can be. */
  public void slowDown(String client, long nanos) {
    slow.put(client, nanos);
  }

  /** Lets servers lag behind their leader by up to that. */
  public void lag(long nanos) {
    lagNanos = nanos;
  }

  /** Sets how likely it is that a hint is lost, and that a read is not as new as it should be. */
  public void deceive(double losesHints, double stale) {
    this.losesHints = losesHints;
    this.stale = stale;
  }

  /** Tells these clients, and only them, nothing of what other nodes are ordered and report. */
  public void blind(Collection<String> clients) {
    blind.clear();
    blind.addAll(clients);
  }

  /** Has the servers end sessions up to so much later than they could. */
  public void expireLate(long nanos) {
    lateNanos = nanos;
  }

  /** Becomes as good as a network can be. */
  public void heal() {
    lateNanos = 0;
    blind.clear();
    slow.clear();
    lagNanos = 2 * MILLI;
    deceive(0, 0);
  }

  @Override
  public int replicas() {
    return replicas;
  }

  @Override
  public long requestNanos(String client) {
    return oneWay(client);
  }

  @Override
  public long replyNanos(String client) {
    return oneWay(client);
  }

  @Override
  public long lagNanos() {
    return random.between(0, lagNanos);
  }

  @Override
  public long hintNanos() {
    return random.between(0, 2 * MILLI);
  }

  @Override
  public boolean hintIsLost(String client, DocumentKey key) {
    boolean unseen =
        blind.contains(client)
            && (key.kind() == Kind.ORDERS || key.kind() == Kind.REPORT)
            && !client.startsWith(key.node() + "/");
    return unseen || (losesHints > 0 && random.chance(losesHints));
  }

  @Override
  public long connectNanos() {
    return random.between(5 * MILLI, 400 * MILLI);
  }

  @Override
  public boolean failsAtOnce() {
    return random.chance(0.5);
  }

  @Override
  public boolean syncIsStale() {
    return stale > 0 && random.chance(stale);
  }

  @Override
  public long tornReadNanos() {
    return random.between(0, 3 * MILLI);
  }

  @Override
  public long unheardNanos(long sessionTimeoutNanos) {
    return random.between(0, sessionTimeoutNanos / 3);
  }

  @Override
  public long expirySlackNanos() {
    return random.between(0, tickNanos + lateNanos);
  }

  @Override
  public int survivors(int uncommitted) {
    return random.below(uncommitted + 1);
  }

  private long oneWay(String client) {
    Long slowNanos = slow.isEmpty() ? null : slow.get(client);
    long usual = random.between(100 * MICRO, 3 * MILLI);
    return slowNanos == null ? usual : usual + random.between(0, slowNanos);
  }
}
