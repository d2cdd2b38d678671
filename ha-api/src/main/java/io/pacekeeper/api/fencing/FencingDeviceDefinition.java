package io.pacekeeper.api.fencing;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Names;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a fencing device, which the cluster stores: everything but the code. Build it
 * with {@link #builder}. The names in parentheses are Pacemaker's.
 *
 * @param id the id of the device, unique in the cluster
 * @param hosts the nodes that the device can fence ({@code pcmk_host_list})
 * @param ports the device's names for the hosts of nodes ({@code pcmk_host_map}); by default a host
 *     has the name of its node. If {@code hosts} and {@code ports} are empty, the device can fence
 *     every node.
 * @param delayBase the delay before the device is called ({@code pcmk_delay_base})
 * @param delays the delays for single nodes, which replace {@code delayBase}
 * @param delayMax the upper limit of a random delay, or zero for none ({@code pcmk_delay_max})
 * @param timeout the timeout for all attempts at one level; zero for the cluster's {@code
 *     stonith-timeout}
 * @param attempts the most attempts at one level, including the first ({@code pcmk_off_retries})
 * @param actionLimit the most simultaneous calls, or 0 for no limit ({@code pcmk_action_limit})
 * @param monitorInterval how often each node that has the code checks the device; zero for never
 * @param agent the fence agent of a device that an administrator created, or null if the
 *     application supplies the device's code
 */
public record FencingDeviceDefinition(
    String id,
    SortedSet<String> hosts,
    SortedMap<String, String> ports,
    Duration delayBase,
    SortedMap<String, Duration> delays,
    Duration delayMax,
    Duration timeout,
    int attempts,
    int actionLimit,
    Duration monitorInterval,
    @Nullable AgentDefinition agent) {
  /** The default number of attempts at one level: 2, as in Pacemaker. */
  public static final int DEFAULT_ATTEMPTS = 2;

  /** The default number of simultaneous calls: 1, as in Pacemaker. */
  public static final int DEFAULT_ACTION_LIMIT = 1;

  /** The default monitor interval: one minute. */
  public static final Duration DEFAULT_MONITOR_INTERVAL = Duration.ofMinutes(1);

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
  private static final Duration MIN_MONITOR_INTERVAL = Duration.ofMillis(100);

  public FencingDeviceDefinition {
    Names.requireValid("fencing device", id);
    hosts = Collections.unmodifiableSortedSet(new TreeSet<>(hosts));
    ports = Collections.unmodifiableSortedMap(new TreeMap<>(ports));
    delayBase = Durations.atMostTenYears(delayBase);
    delayMax = Durations.atMostTenYears(delayMax);
    timeout = Durations.atMostTenYears(timeout);
    monitorInterval = Durations.atMostTenYears(monitorInterval);
    SortedMap<String, Duration> countable = new TreeMap<>(delays);
    countable.replaceAll((node, delay) -> Durations.atMostTenYears(delay));
    delays = Collections.unmodifiableSortedMap(countable);
    hosts.forEach(node -> Names.requireValid("node", node));
    ports.keySet().forEach(node -> Names.requireValid("node", node));
    for (var port : ports.entrySet()) {
      require(
          id,
          !port.getValue().isBlank() && !CONTROL.matcher(port.getValue()).find(),
          "the port of " + port.getKey() + " must be one line of text, but it is not");
    }
    requireNotNegative(id, "delayBase", delayBase);
    requireNotNegative(id, "delayMax", delayMax);
    requireNotNegative(id, "timeout", timeout);
    requireNotNegative(id, "monitorInterval", monitorInterval);
    delays.forEach((node, delay) -> requireNotNegative(id, "the delay for " + node, delay));
    if (!delayMax.isZero()) {
      requireWithin(id, "delayBase", delayBase, delayMax);
      for (var delay : delays.entrySet()) {
        requireWithin(id, "the delay for " + delay.getKey(), delay.getValue(), delayMax);
      }
    }
    require(id, attempts >= 1, "attempts must be 1 or more, but it is " + attempts);
    require(
        id, actionLimit >= 0, "actionLimit must be 0 (no limit) or more, but it is " + actionLimit);
    require(
        id,
        monitorInterval.isZero() || monitorInterval.compareTo(MIN_MONITOR_INTERVAL) >= 0,
        "monitorInterval must be zero (never) or 100 ms or longer, but it is "
            + Durations.format(monitorInterval));
  }

  /** Creates the definition of a device whose code the application supplies. */
  public FencingDeviceDefinition(
      String id,
      SortedSet<String> hosts,
      SortedMap<String, String> ports,
      Duration delayBase,
      SortedMap<String, Duration> delays,
      Duration delayMax,
      Duration timeout,
      int attempts,
      int actionLimit,
      Duration monitorInterval) {
    this(
        id,
        hosts,
        ports,
        delayBase,
        delays,
        delayMax,
        timeout,
        attempts,
        actionLimit,
        monitorInterval,
        null);
  }

  /** Returns a copy that uses this fence agent. */
  public FencingDeviceDefinition withAgent(AgentDefinition other) {
    return new FencingDeviceDefinition(
        id,
        hosts,
        ports,
        delayBase,
        delays,
        delayMax,
        timeout,
        attempts,
        actionLimit,
        monitorInterval,
        other);
  }

  /** Returns a builder of a definition. */
  public static Builder builder(String id) {
    return new Builder(id);
  }

  /** Returns whether the device can fence a node. */
  public boolean fences(String node) {
    return (hosts.isEmpty() && ports.isEmpty()) || hosts.contains(node) || ports.containsKey(node);
  }

  /** Returns the device's name for the host of a node. */
  public String port(String node) {
    return ports.getOrDefault(node, node);
  }

  /**
   * Returns the delay before the device is called to fence a node.
   *
   * @param spread a random number from 0 to below 1, which selects a delay between the base and the
   *     maximum
   */
  public Duration delay(String node, double spread) {
    if (!(spread >= 0 && spread < 1)) {
      throw new IllegalArgumentException("spread is from 0 to below 1, but it is " + spread);
    }
    Duration base = delays.getOrDefault(node, delayBase);
    long room = delayMax.minus(base).toNanos();
    return room <= 0 ? base : base.plusNanos((long) (room * spread));
  }

  private static void requireNotNegative(String id, String name, Duration value) {
    require(
        id,
        !value.isNegative(),
        name + " must be zero or longer, but it is " + Durations.format(value));
  }

  private static void requireWithin(String id, String name, Duration value, Duration max) {
    require(
        id,
        value.compareTo(max) <= 0,
        name
            + " of "
            + Durations.format(value)
            + " is longer than delayMax of "
            + Durations.format(max)
            + ": make delayMax longer");
  }

  private static void require(String id, boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException("fencing device " + id + ": " + otherwise);
    }
  }

  /** Builds a {@link FencingDeviceDefinition}. Every setting has a default. */
  public static final class Builder {
    private final String id;
    private final TreeSet<String> hosts = new TreeSet<>();
    private final TreeMap<String, String> ports = new TreeMap<>();
    private final TreeMap<String, Duration> delays = new TreeMap<>();
    private Duration delayBase = Duration.ZERO;
    private Duration delayMax = Duration.ZERO;
    private Duration timeout = Duration.ZERO;
    private int attempts = DEFAULT_ATTEMPTS;
    private int actionLimit = DEFAULT_ACTION_LIMIT;
    private Duration monitorInterval = DEFAULT_MONITOR_INTERVAL;

    private Builder(String id) {
      this.id = Names.requireValid("fencing device", id);
    }

    /** Adds nodes that the device can fence. Default: every node. */
    public Builder hosts(String... nodes) {
      hosts.addAll(Arrays.asList(nodes));
      return this;
    }

    /** Adds a node that the device can fence, and the device's name for its host. */
    public Builder host(String node, String port) {
      ports.put(node, Objects.requireNonNull(port, "port"));
      return this;
    }

    /** Sets the delay before the device is called. Default zero. */
    public Builder delayBase(Duration delay) {
      delayBase = delay;
      return this;
    }

    /** Sets the delay before the device is called to fence this node. */
    public Builder delayBase(String node, Duration delay) {
      delays.put(Names.requireValid("node", node), delay);
      return this;
    }

    /** Extends the delay by a random time, up to this maximum. Default zero: no random delay. */
    public Builder delayMax(Duration delay) {
      delayMax = delay;
      return this;
    }

    /** Sets the timeout at one level. Default: the cluster's {@code stonith-timeout}. */
    public Builder timeout(Duration value) {
      timeout = value;
      return this;
    }

    /** Sets the most attempts at one level. Default 2. */
    public Builder attempts(int count) {
      attempts = count;
      return this;
    }

    /** Sets the most simultaneous calls of the device; 0 for no limit. Default 1. */
    public Builder actionLimit(int count) {
      actionLimit = count;
      return this;
    }

    /** Sets how often the device is checked; zero for never. Default one minute. */
    public Builder monitorInterval(Duration interval) {
      monitorInterval = interval;
      return this;
    }

    /**
     * Returns the definition.
     *
     * @throws IllegalArgumentException if a setting is not valid
     */
    public FencingDeviceDefinition build() {
      return new FencingDeviceDefinition(
          id,
          hosts,
          ports,
          delayBase,
          delays,
          delayMax,
          timeout,
          attempts,
          actionLimit,
          monitorInterval);
    }
  }
}
