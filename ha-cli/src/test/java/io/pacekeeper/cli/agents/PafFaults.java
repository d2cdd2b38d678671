package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;

/** Causes faults under a database with PAF. Afterwards it only switches the hosts on again. */
record PafFaults(PafCluster cluster, HostLab lab, NumberWriter client, Random random) {
  private static final Duration QUICKLY = Duration.ofMillis(20);

  enum Fault {
    POWER_OF_THE_PRIMARY,
    POWER_OF_A_STANDBY,
    POWER_OF_TWO,
    POWER_OF_ALL,
    POWER_DURING_A_PROMOTION,
    POWER_DURING_A_REPAIR,
    POWER_OF_TWO_PRIMARIES_IN_A_ROW,
    LINK_OF_THE_PRIMARY,
    LINK_OF_A_STANDBY,
    KILLED_SERVER,
    LOST_DISK,
    FAR_BEHIND,
    STORE_FOR_TWO_MINUTES
  }

  void cause(Fault fault) throws Exception {
    String primary = cluster.primary();
    List<String> standbys = shuffled(cluster.standbys());
    String any = shuffled(HostLab.HOSTS).getFirst();
    switch (fault) {
      case POWER_OF_THE_PRIMARY -> cut(List.of(primary));
      case POWER_OF_A_STANDBY -> cut(List.of(standbys.getFirst()));
      case POWER_OF_TWO -> cut(shuffled(HostLab.HOSTS).subList(0, 2));
      case POWER_OF_ALL -> cut(shuffled(HostLab.HOSTS));
      case POWER_DURING_A_PROMOTION -> {
        cut(List.of(primary));
        String next = first(standbys, host -> runs(host, "pgsqlm[s] promote"));
        pass(Duration.ofMillis(random.nextInt(800)));
        cut(random.nextBoolean() ? List.of(next) : standbys);
      }
      case POWER_DURING_A_REPAIR -> {
        replacePrimary(primary);
        cluster.boot(primary);
        first(List.of(primary), host -> Files.exists(cluster.onDisk(host, "ha.repair")));
        pass(Duration.ofMillis(random.nextInt(800)));
        cut(shuffled(HostLab.HOSTS).subList(0, 1 + random.nextInt(3)));
      }
      case POWER_OF_TWO_PRIMARIES_IN_A_ROW -> {
        replacePrimary(primary);
        cut(List.of(cluster.primary()));
        cluster.boot(primary);
        lab.eventually(PostgresCluster.POLL, cluster::primary);
      }
      case LINK_OF_THE_PRIMARY -> cutLink(primary);
      case LINK_OF_A_STANDBY -> cutLink(standbys.getFirst());
      case KILLED_SERVER -> cluster.killServer(random.nextBoolean() ? primary : any);
      case LOST_DISK -> {
        cut(List.of(any));
        HostLab.shell("find '%s' -mindepth 1 -delete".formatted(cluster.onDisk(any, "")));
      }
      case FAR_BEHIND -> {
        cut(List.of(standbys.getFirst()));
        cluster.awaitWrites(client);
        cluster.discardLog(primary);
      }
      case STORE_FOR_TWO_MINUTES -> loseStore(primary);
    }
    bootInAnyOrder();
  }

  /** Waits for a primary and two standbys. A host that is fenced meanwhile starts again. */
  void awaitRecovery() {
    lab.eventually(
        Duration.ofMinutes(5),
        Duration.ofSeconds(1),
        () -> {
          for (String host : HostLab.HOSTS) {
            if (!lab.isOn(host)) {
              System.out.println(host + " was fenced");
              cluster.boot(host);
            }
          }
          cluster.assertWhole();
        });
    cluster.awaitWrites(client);
  }

  private void replacePrimary(String primary) throws Exception {
    cluster.writeAloneAndLosePower(primary);
    cluster.awaitWrites(client);
  }

  private void cut(List<String> hosts) throws Exception {
    System.out.println("power cut of " + hosts);
    for (String host : hosts) {
      if (lab.isOn(host)) {
        cluster.cutPower(host);
      }
    }
  }

  /** The link returns before or after the host is given up. */
  private void cutLink(String host) throws Exception {
    lab.plug(host, false);
    pass(Duration.ofSeconds(5 + random.nextInt(35)));
    HostLab.succeeds(lab.plugging(host, true)); // A fenced host has no cable.
  }

  private void loseStore(String primary) throws Exception {
    List<String> since = cluster.ask(primary, "select pg_postmaster_start_time()");
    lab.stopStore();
    pass(Duration.ofMinutes(2));
    cluster.awaitWrites(client);
    lab.startStore();
    awaitRecovery();
    assertThat(cluster.ask(cluster.primary(), "select pg_postmaster_start_time()"))
        .as("the start of the primary")
        .isEqualTo(since);
  }

  /** Each host returns before or after it is given up. */
  private void bootInAnyOrder() throws Exception {
    for (String host : shuffled(HostLab.HOSTS)) {
      Duration delay = Duration.ofSeconds(random.nextBoolean() ? 0 : random.nextInt(35));
      if (!lab.isOn(host)) {
        pass(delay);
        System.out.println(host + " returns after " + delay);
        cluster.boot(host);
      }
    }
  }

  private interface Check {
    boolean holdsOn(String host) throws Exception;
  }

  private static String first(List<String> hosts, Check check) {
    Callable<String> found =
        () -> {
          for (String host : hosts) {
            if (check.holdsOn(host)) {
              return host;
            }
          }
          return "";
        };
    return Objects.requireNonNull(
        await()
            .atMost(HostLab.TIMEOUT)
            .pollInterval(QUICKLY)
            .until(found, host -> !host.isEmpty()));
  }

  private boolean runs(String host, String pattern) throws Exception {
    return !lab.on(host, "pgrep -f '" + pattern + "' || true").isEmpty();
  }

  /** The length of a fault is its input, and no wait for a result. */
  private static void pass(Duration time) {
    await().pollDelay(time).atMost(time.plus(HostLab.TIMEOUT)).until(() -> true);
  }

  private <T> List<T> shuffled(List<T> all) {
    List<T> copy = new ArrayList<>(all);
    Collections.shuffle(copy, random);
    return copy;
  }
}
