package io.pacekeeper.benchmarks.outages;

import io.pacekeeper.benchmarks.failover.Machine;
import io.pacekeeper.benchmarks.failover.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Hits several settings with the same fault, each time in fresh JVMs. */
public final class OutagesBenchmark {
  private static final String VICTIM = "n1";

  /** Longer than a lease and a session, so that late consequences count. */
  private static final int AFTERMATH_SECONDS = 35;

  private final Hosts hosts;
  private final PostgresServers database;
  private final List<Setting> settings;
  private final Map<Setting, Application> bySetting = new LinkedHashMap<>();
  private final Collection<Application> applications = bySetting.values();
  private long electedNanos;

  private OutagesBenchmark(Hosts hosts, PostgresServers database, List<Setting> settings) {
    this.database = database;
    this.hosts = hosts;
    this.settings = settings;
  }

  public static void main(String[] args) throws Exception {
    List<Setting> settings = named(Setting.values(), args);
    List<Fault> faults = named(Fault.values(), args);
    String prefix = System.getProperty("hosts");
    if (prefix == null || Set.copyOf(settings).size() + faults.size() < args.length) {
      System.err.printf(
          "usage: benchmarks/outages [SETTING...] [FAULT...], with any of %s once, and any of %s%n",
          List.of(Setting.values()), List.of(Fault.values()));
      System.exit(2);
      return;
    }
    if (settings.isEmpty()) {
      settings = List.of(Setting.DEFAULTS, Setting.LATCH);
    }
    // The logs outlast the run, and a later run in a container can get the same prefix.
    Path folder =
        Files.createDirectory(Path.of("/tmp", prefix + "." + System.currentTimeMillis() + ".logs"));
    System.err.println("The logs are in " + folder);
    Hosts hosts = new Hosts(prefix, folder);
    Machine machine = new Machine();
    System.out.println(OutageResults.header(settings));
    int trial = 0;
    for (Fault fault : faults.isEmpty() ? List.of(Fault.values()) : faults) {
      machine.sample();
      System.out.println(
          new OutagesBenchmark(hosts, new PostgresServers(prefix, folder), settings)
              .row(++trial, fault, folder));
    }
    machine.describe("outages", args).forEach(System.out::println);
  }

  private static <E extends Enum<E>> List<E> named(E[] all, String[] names) {
    return Stream.of(names)
        .flatMap(name -> Stream.of(all).filter(one -> one.name().equals(name)))
        .toList();
  }

  private String row(int trial, Fault fault, Path folder) throws Exception {
    hosts.repair();
    if (fault.isOfPostgres()) {
      database.start();
    }
    String store = fault.isOfPostgres() ? PostgresServers.URL : Hosts.SERVERS;
    for (Setting setting : settings) {
      if (fault.hits(setting)) {
        bySetting.put(
            setting,
            new Application(hosts, setting, store, fault + "-" + trial + "-" + setting, folder));
      }
    }
    for (Application application : applications) {
      application.awaitWitnesses();
    }
    Waits.awaitIdleJvms();
    long since = System.nanoTime();
    hit(fault);
    watch(AFTERMATH_SECONDS);
    StringBuilder row = new StringBuilder("| " + fault + " |");
    for (Setting setting : settings) {
      Application application = bySetting.get(setting);
      if (application == null) {
        row.append(" | | |");
        continue;
      }
      Waits.await("all services", () -> application.damage(since).running() == PlainNode.SERVICES);
      Damage damage = application.damage(since);
      row.append(String.format(Locale.ROOT, " %.2f", damage.nanos() / 1e9));
      if (fault == Fault.HOST_AND_LEADER_LOST) {
        row.append(
            String.format(
                Locale.ROOT,
                " (all run %.2f after the election)",
                (damage.lastStart() - electedNanos) / 1e9));
      }
      row.append(" | " + damage.overlaps() + " | " + application.countEnded() + " |");
    }
    for (String node : Application.NODES) {
      kill(node);
    }
    if (fault.isOfPostgres()) {
      database.stopReplica();
    }
    return row.toString();
  }

  private void hit(Fault fault) throws Exception {
    switch (fault) {
      case KILL -> {
        for (Application application : applications) {
          application.kill(VICTIM, false);
          watch(2);
        }
      }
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
        long lost = System.nanoTime();
        hosts.cut(VICTIM);
        applications.forEach(application -> application.died(VICTIM, lost));
        kill(VICTIM);
      }
      case LEADER_KILLED -> hosts.killServer(hosts.leader().orElseThrow());
      case LEADER_CUT_OFF -> hosts.cut(hosts.leader().orElseThrow());
      case HOST_AND_LEADER_LOST -> {
        hit(Fault.LEADER_CUT_OFF);
        hit(Fault.HOST_LOST);
        Waits.await("a new leader", () -> hosts.leader().isPresent());
        electedNanos = System.nanoTime();
      }
      case ZOOKEEPER_DOWN -> {
        hosts.killServers();
        watch(120);
        hosts.repair();
      }
      case SWITCHOVER, SLOW_SWITCHOVER -> {
        database.stopPrimary(false);
        watch(fault == Fault.SWITCHOVER ? 3 : 60);
        database.promoteReplica();
      }
      case LOSSY_PROMOTION -> {
        database.stopReplica();
        watch(3);
        database.stopPrimary(true);
        database.startReplica();
        database.promoteReplica();
      }
    }
  }

  private void kill(String node) throws InterruptedException {
    for (Application application : applications) {
      application.kill(node, true);
    }
  }

  private void watch(int seconds) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (System.nanoTime() - end < 0) {
      TimeUnit.MILLISECONDS.sleep(20);
      applications.forEach(Application::countEnded);
    }
  }
}
