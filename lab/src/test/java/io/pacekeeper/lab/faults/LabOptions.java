package io.pacekeeper.lab.faults;

import io.pacekeeper.lab.application.Recorder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What {@code lab/run} hands to {@link FaultLab}, as {@code --name value}.
 *
 * @param defaults whether the nodes keep all default timeouts
 * @param outageLimit zero if the nodes have no peers
 * @param prefix of the names of the network namespaces and control groups of this run
 * @param scripts where the lab's scripts are
 * @param folder for everything that is written while it runs
 * @param faketime the library that makes a process's wall clock jump, empty if there is none
 * @param freezer what freezes processes here: v1, v2 or none
 */
record LabOptions(
    StoreKind store,
    long seed,
    int minutes,
    int nodes,
    int steps,
    boolean defaults,
    Duration lease,
    Duration outageLimit,
    List<FaultKind> kinds,
    String prefix,
    Path scripts,
    Path folder,
    String faketime,
    String freezer,
    String commit,
    Path report) {
  private static final Duration DEFAULT_LEASE = Duration.ofSeconds(20);
  private static final Duration DEFAULT_MAX_LEASE = Duration.ofMinutes(1);

  /** Far shorter than the lease: it must not matter that others see a session end long before. */
  static final Duration SESSION_TIMEOUT = Duration.ofSeconds(2);

  static LabOptions parse(String... args) {
    Map<String, String> values = new HashMap<>();
    for (int i = 0; i + 1 < args.length; i += 2) {
      values.put(args[i], args[i + 1]);
    }
    Duration limit =
        Duration.ofSeconds(Integer.parseInt(values.getOrDefault("--outage-limit", "0")));
    StoreKind store =
        StoreKind.valueOf(values.getOrDefault("--store", "zookeeper").toUpperCase(Locale.ROOT));
    String faults = values.get("--faults");
    // Only if a clock is to jump.
    String faketime = values.get("--faketime");
    if (!faults.isEmpty() && !faults.contains(FaultKind.CLOCK_JUMP.label())) {
      faketime = "";
    }
    List<FaultKind> kinds =
        Arrays.stream(faults.isEmpty() ? new String[0] : faults.split(","))
            .map(FaultKind::parse)
            .toList();
    if (kinds.isEmpty()) {
      boolean jumps = !faketime.isEmpty();
      kinds =
          Arrays.stream(FaultKind.values())
              .filter(store::has)
              .filter(kind -> kind != FaultKind.CLOCK_JUMP || jumps)
              .filter(kind -> !kind.needsPeers() || !limit.isZero())
              .toList();
    }
    if (kinds.contains(FaultKind.CLOCK_JUMP) && faketime.isEmpty()) {
      throw new IllegalArgumentException(
          "the fault clock-jump needs libfaketime: install it, or set LAB_FAKETIME to its library");
    }
    for (FaultKind kind : kinds) {
      if (!store.has(kind)) {
        throw new IllegalArgumentException(
            "the fault " + kind.label() + " is for the other store: change --store");
      }
      if (kind.needsPeers() && limit.isZero()) {
        throw new IllegalArgumentException(
            "the fault " + kind.label() + " needs peers: add --outage-limit");
      }
    }
    boolean defaults = values.get("--lease").equals("default");
    return new LabOptions(
        store,
        Long.parseLong(values.get("--seed")),
        Integer.parseInt(values.get("--minutes")),
        Integer.parseInt(values.get("--nodes")),
        Integer.parseInt(values.get("--steps")),
        defaults,
        defaults ? DEFAULT_LEASE : Duration.ofSeconds(Integer.parseInt(values.get("--lease"))),
        limit,
        kinds,
        values.get("--prefix"),
        Path.of(values.get("--scripts")),
        Path.of(values.get("--dir")),
        faketime,
        values.get("--freezer"),
        values.get("--commit"),
        Path.of(values.get("--report")));
  }

  /** Returns within which time after the last fault is healed each resource has to be active. */
  Duration bound() {
    return lease.plus(outageLimit).multipliedBy(11).dividedBy(10).plusSeconds(20);
  }

  /** Adds the wait after a restore, which the lab shortens unless it keeps the defaults. */
  Duration bound(Schedule.Step step) {
    boolean mayRestore =
        step.has(FaultKind.PROMOTION_LOSSY)
            || (step.has(FaultKind.SWITCHOVER) && step.faults().size() > 1);
    return defaults && mayRestore ? bound().plus(DEFAULT_MAX_LEASE) : bound();
  }

  boolean hasPeers() {
    return !outageLimit.isZero();
  }

  Path evidence() {
    return folder.resolve(Recorder.ACTIVATIONS);
  }
}
