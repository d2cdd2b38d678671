package io.pacekeeper.lab.processes;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command line options of an {@link EvidenceNode}, as {@code --name value}; durations are
 * written {@code 500ms}, {@code 20s} or {@code 1m}.
 *
 * @param store {@code --store}: the servers, as {@code host:port,host:port}, or a JDBC URL
 * @param cluster {@code --cluster}: the cluster's name
 * @param name {@code --name}: the node's name
 * @param resources {@code --resources}: how many resources there are, {@code r0}, {@code r1} and so
 *     on
 * @param shards {@code --shards}: how many numbered instances one more resource has, {@code
 *     shard:0} and so on; by default none
 * @param sessionTimeout {@code --session-timeout}: the store's
 * @param lease {@code --lease}: how long the lease lasts
 * @param evidence {@code --evidence}: the file to which evidence is appended
 * @param stickiness {@code --stickiness}: how much a resource prefers to stay; by default 0, so
 *     that resources spread when nodes join
 * @param startDelay {@code --start-delay}: how long each start takes; by default 0
 * @param stopDelay {@code --stop-delay}: how long each stop takes; by default 0
 * @param monitor {@code --monitor}: how often each resource is monitored, which is recorded, too;
 *     by default never
 * @param timeout {@code --timeout}: how long each start, stop and monitor may take; by default 20 s
 * @param deadlock {@code --deadlock}: {@code stop} or {@code monitor}, the operation of every
 *     resource that ends in a deadlock, to test that; by default none
 * @param companion {@code --companion}: {@code required}, {@code preferred} or {@code off}; by
 *     default {@code preferred}
 * @param peerPort {@code --peer-port}: by default there are no peers
 * @param outageLimit {@code --outage-limit}: how long promises keep the lease; by default 15
 *     minutes
 */
record EvidenceOptions(
    String store,
    String cluster,
    String name,
    int resources,
    int shards,
    Duration sessionTimeout,
    Duration lease,
    Path evidence,
    int stickiness,
    Duration startDelay,
    Duration stopDelay,
    Duration monitor,
    Duration timeout,
    @Nullable Operation deadlock,
    Companion companion,
    int peerPort,
    Duration outageLimit) {

  private static final Set<String> REQUIRED =
      Set.of(
          "--store",
          "--cluster",
          "--name",
          "--resources",
          "--session-timeout",
          "--lease",
          "--evidence");

  private static final Set<String> OPTIONAL =
      Set.of(
          "--shards",
          "--stickiness",
          "--start-delay",
          "--stop-delay",
          "--monitor",
          "--timeout",
          "--deadlock",
          "--companion",
          "--peer-port",
          "--outage-limit");

  /**
   * Reads the command line.
   *
   * @throws IllegalArgumentException if an option is missing, unknown or cannot be read
   */
  static EvidenceOptions parse(String... args) {
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 0; i < args.length; i += 2) {
      if (!REQUIRED.contains(args[i]) && !OPTIONAL.contains(args[i])) {
        throw new IllegalArgumentException("there is no option " + args[i]);
      }
      if (i + 1 == args.length) {
        throw new IllegalArgumentException("the option " + args[i] + " needs a value");
      }
      values.put(args[i], args[i + 1]);
    }
    return new EvidenceOptions(
        text(values, "--store"),
        text(values, "--cluster"),
        text(values, "--name"),
        number(values, "--resources", null),
        number(values, "--shards", "0"),
        duration(values, "--session-timeout", null),
        duration(values, "--lease", null),
        Path.of(text(values, "--evidence")),
        number(values, "--stickiness", "0"),
        duration(values, "--start-delay", "0ms"),
        duration(values, "--stop-delay", "0ms"),
        duration(values, "--monitor", "0ms"),
        duration(values, "--timeout", "20s"),
        deadlock(values),
        companion(values),
        number(values, "--peer-port", "0"),
        duration(values, "--outage-limit", "15min"));
  }

  private static @Nullable Operation deadlock(Map<String, String> values) {
    String value = values.getOrDefault("--deadlock", "");
    return switch (value) {
      case "" -> null;
      case "stop" -> Operation.STOP;
      case "monitor" -> Operation.MONITOR;
      default ->
          throw new IllegalArgumentException(
              "the option --deadlock takes stop or monitor, not '" + value + "'");
    };
  }

  private static Companion companion(Map<String, String> values) {
    String value = values.getOrDefault("--companion", "preferred");
    for (Companion companion : Companion.values()) {
      if (companion.name().toLowerCase(Locale.ROOT).equals(value)) {
        return companion;
      }
    }
    throw new IllegalArgumentException(
        "the option --companion takes required, preferred or off, not '" + value + "'");
  }

  private static String text(Map<String, String> values, String option) {
    String value = values.get(option);
    if (value == null) {
      throw new IllegalArgumentException("the option " + option + " is missing");
    }
    return value;
  }

  private static String text(
      Map<String, String> values, String option, @Nullable String otherwise) {
    return otherwise == null ? text(values, option) : values.getOrDefault(option, otherwise);
  }

  private static int number(Map<String, String> values, String option, @Nullable String otherwise) {
    String value = text(values, option, otherwise);
    try {
      int number = Integer.parseInt(value);
      if (number >= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Said below.
    }
    throw new IllegalArgumentException(
        "the option " + option + " takes a number from 0 on, not '" + value + "'");
  }

  private static Duration duration(
      Map<String, String> values, String option, @Nullable String otherwise) {
    String value = text(values, option, otherwise);
    try {
      return Durations.parse(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the option "
              + option
              + " takes a duration such as 500ms, 20s or 1min, not '"
              + value
              + "'",
          e);
    }
  }
}
