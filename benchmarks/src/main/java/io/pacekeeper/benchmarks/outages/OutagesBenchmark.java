package io.pacekeeper.benchmarks.outages;

import io.pacekeeper.benchmarks.failover.Machine;
import io.pacekeeper.benchmarks.failover.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Hits Pacekeeper and LeaderLatch with the same fault, each time in fresh JVMs. */
public final class OutagesBenchmark {
  private static final String VICTIM = "n1";

  /** Longer than a lease and a session, so that late consequences count. */
  private static final int AFTERMATH_SECONDS = 35;

  private enum Fault {
    KILL,
    LEAVE,
    CONTAINER_KILLED,
    HOST_LOST,
    LEADER_KILLED,
    LEADER_CUT_OFF,
    HOST_AND_LEADER_LOST,
    ZOOKEEPER_DOWN
  }

  private final Hosts hosts;
  private final List<Application> applications = new ArrayList<>();

  private OutagesBenchmark(Hosts hosts) {
    this.hosts = hosts;
  }

  public static void main(String[] args) throws Exception {
    List<String> known = Stream.of(Fault.values()).map(Fault::name).toList();
    String prefix = System.getProperty("hosts");
    if (prefix == null || !known.containsAll(List.of(args))) {
      System.err.println("usage: benchmarks/outages [FAULT...], with any of " + known);
      System.exit(2);
      return;
    }
    Path folder = Files.createDirectory(Path.of("/tmp", prefix + ".logs"));
    System.err.println("The logs are in " + folder);
    Hosts hosts = new Hosts(prefix, folder);
    Machine machine = new Machine();
    System.out.println(
        "| fault | Pacekeeper, s | overlaps | JVMs ended | LeaderLatch, s | overlaps | JVMs ended |");
    for (String fault : args.length == 0 ? known : List.of(args)) {
      machine.sample();
      System.out.println(new OutagesBenchmark(hosts).row(Fault.valueOf(fault), folder));
    }
    machine.describe("outages", args).forEach(System.out::println);
  }

  private String row(Fault fault, Path folder) throws Exception {
    hosts.repair();
    for (PlainNode.Library library : PlainNode.Library.values()) {
      applications.add(new Application(hosts, library, fault.name(), folder));
    }
    Waits.awaitIdleJvms();
    long since = System.nanoTime();
    hit(fault);
    watch(AFTERMATH_SECONDS);
    StringBuilder row = new StringBuilder("| " + fault + " |");
    for (Application application : applications) {
      Waits.await("all services", () -> application.damage(since).running() == PlainNode.SERVICES);
      Damage damage = application.damage(since);
      row.append(
          String.format(
              Locale.ROOT,
              " %.2f | %d | %d |",
              damage.nanos() / 1e9,
              damage.overlaps(),
              application.countEnded()));
    }
    for (String node : Application.NODES) {
      kill(node, true);
    }
    return row.toString();
  }

  private void hit(Fault fault) throws Exception {
    switch (fault) {
      case KILL -> kill(VICTIM, false);
      case LEAVE -> {
        for (Application application : applications) {
          application.leave(VICTIM);
          watch(2);
        }
      }
      case CONTAINER_KILLED -> {
        for (Application application : applications) {
          application.kill(VICTIM, true);
          watch(1);
          application.start(VICTIM).say("");
          watch(5);
        }
      }
      case HOST_LOST -> {
        hosts.cut(VICTIM);
        kill(VICTIM, true);
      }
      case LEADER_KILLED -> hosts.killServer(hosts.leader());
      case LEADER_CUT_OFF -> hosts.cut(hosts.leader());
      case HOST_AND_LEADER_LOST -> {
        hit(Fault.LEADER_CUT_OFF);
        hit(Fault.HOST_LOST);
      }
      case ZOOKEEPER_DOWN -> {
        hosts.killServers();
        watch(60);
        hosts.repair();
      }
    }
  }

  private void kill(String node, boolean withCompanion) throws InterruptedException {
    for (Application application : applications) {
      application.kill(node, withCompanion);
    }
  }

  private void watch(int seconds) throws Exception {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    Waits.await(
        "time to pass",
        () -> {
          applications.forEach(Application::countEnded);
          return System.nanoTime() - end >= 0;
        });
  }
}
