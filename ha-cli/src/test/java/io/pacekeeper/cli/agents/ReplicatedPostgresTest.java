package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * PostgreSQL with synchronous replication, by the recipe of the manual.
 *
 * <p>The agent {@code pgsql} demotes a primary by stopping it, and refuses to start it again while
 * {@code PGSQL.lock} exists. So even after a switchover, {@code pk status} shows a failure on the
 * former primary's host until that host is added as a standby.
 */
@Tag("thorough")
class ReplicatedPostgresTest {
  private static final String FAULTS =
      System.getProperty("faults", "switchover,kill,kill-jvm,cut-unfenced,cut,lose");

  @TempDir Path folder;

  private final Queue<String> confirmed = new ConcurrentLinkedQueue<>();
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicLong longestPause = new AtomicLong();
  private final Set<List<String>> primaries = ConcurrentHashMap.newKeySet();
  private long lastConfirmed;
  private HostLab lab;
  private DatabaseRecipes recipes;
  private String psql;

  @Test
  @Timeout(600)
  void noConfirmedNumberIsLostAndThereIsNeverASecondPrimary() throws Exception {
    ScheduledExecutorService clients = Executors.newScheduledThreadPool(2);
    try (HostLab hosts = new HostLab(folder, "/usr/lib/postgresql")) {
      lab = hosts;
      setUp();
      List<Future<?>> running =
          List.of(
              clients.scheduleWithFixedDelay(this::write, 0, 50, TimeUnit.MILLISECONDS),
              clients.scheduleWithFixedDelay(
                  this::lookForPrimaries, 0, 500, TimeUnit.MILLISECONDS));
      for (String fault : FAULTS.split(",", -1)) {
        survive(fault);
      }
      assertThat(running).noneMatch(Future::isDone);
      assertThat(lab.pk("status")).doesNotContain("not supported");
      System.out.println(confirmed.size() + " numbers were confirmed, and none was lost");
    } finally {
      clients.shutdownNow();
    }
  }

  private void setUp() throws Exception {
    recipes = new DatabaseRecipes(lab);
    psql = DatabaseRecipes.postgresPrograms() + "/psql";
    for (String host : HostLab.HOSTS) {
      boot(host);
      recipes.type("Prepare each host", host);
    }
    lab.awaitNodes(HostLab.HOSTS);
    addDevice();
    recipes.type("Make the database", "host1");
    lab.on("host1", "echo host all postgres samenet trust >>/var/lib/postgresql/ha/pg_hba.conf");
    lab.eventually(() -> assertThat(lab.holders()).containsExactly("host1"));
    lab.on("host1", local("select pg_reload_conf(); create table numbers (n int)"));
    recipes.typeFor("Add a standby", "host2");
    recipes.typeFor("Add a standby", "host3");
    awaitStandbys();
  }

  private void survive(String fault) throws Exception {
    awaitWrites();
    int before = lab.holders().size();
    String old = lab.holders().get(before - 1);
    String next = ask("select application_name from pg_stat_replication where sync_state = 'sync'");
    longestPause.set(0);

    inflict(fault, old, next);

    lab.eventually(() -> assertThat(lab.holders()).hasSize(before + 1).endsWith(next));
    awaitWrites();
    System.out.printf("%s: no write was confirmed for %.1f s%n", fault, longestPause.get() / 1e9);
    if (!lab.isOn(old)) {
      boot(old);
    } else if (lab.on(old, "pgrep -f 'Pk hos[t] run' || true").isEmpty()) {
      lab.startNode(old, "--lease 10s");
    }
    lab.awaitNodes(HostLab.HOSTS);
    for (String host : HostLab.HOSTS) {
      if (host.equals(old)
          || lab.pk("constraint")
              .lines()
              .anyMatch(line -> line.contains("ban") && line.contains(host))) {
        recipes.typeFor("Add a standby", host);
      }
    }
    awaitStandbys();

    Set<String> lost = new HashSet<>(confirmed);
    ask("select n from numbers").lines().forEach(lost::remove);
    assertThat(lost).as("lost by " + fault).isEmpty();
    assertThat(primaries).contains(List.of(old), List.of(next)).allMatch(all -> all.size() < 2);
  }

  private void inflict(String fault, String primary, String standby) throws Exception {
    switch (fault) {
      case "switchover" -> recipes.typeFor("Switch over", standby);
      case "kill" -> lab.on(primary, "kill -KILL $(head -1 /var/lib/postgresql/ha/postmaster.pid)");
      case "kill-jvm" -> lab.killJvm(primary);
      case "cut" -> lab.plug(primary, false);
      case "lose" -> lab.lose(primary);
      case "cut-unfenced" -> {
        lab.pk("fence device delete power");
        lab.plug(primary, false);
        // A client on its side of the cut waits, until the host stops the primary without the
        // store.
        assertThat(lab.on(primary, local("insert into numbers values (0)") + " || echo refused"))
            .endsWith("refused");
        lab.eventually(() -> lab.on(primary, "! pgrep -x postgres"));
        lab.plug(primary, true);
        lab.eventually(() -> assertThat(lab.holders()).endsWith(standby));
        addDevice();
      }
      default -> throw new IllegalArgumentException("there is no fault " + fault);
    }
  }

  private void boot(String host) throws Exception {
    recipes.boot(host, "postgres", "/var/lib/postgresql");
  }

  private void addDevice() {
    lab.pk("fence device create power fence_lab --force lab=" + lab.file(""));
  }

  private void awaitStandbys() {
    lab.eventually(() ->
        assertThat(
                ask("select sync_state from pg_stat_replication where state = 'streaming'").lines())
            .containsExactlyInAnyOrder("sync", "async"));
    lab.eventually(() ->
        assertThat(lab.pk("node attribute"))
            .contains("db-status=PRI", "db-status=HS:sync", "db-status=HS:async"));
  }

  private void awaitWrites() {
    int before = confirmed.size();
    lab.eventually(() -> assertThat(confirmed.size()).isGreaterThan(before + 10));
  }

  private void write() {
    String number = Integer.toString(numbers.incrementAndGet());
    try {
      ask("insert into numbers values (" + number + ")");
    } catch (Exception | AssertionError unconfirmed) {
      return;
    }
    long now = System.nanoTime();
    longestPause.accumulateAndGet(now - lastConfirmed, Math::max);
    lastConfirmed = now;
    confirmed.add(number);
  }

  /** Asks twice if it finds two, because the role may have moved between the questions. */
  private void lookForPrimaries() {
    List<String> found = HostLab.HOSTS.stream().filter(this::isPrimary).toList();
    primaries.add(found.size() < 2 ? found : found.stream().filter(this::isPrimary).toList());
  }

  private boolean isPrimary(String host) {
    try {
      return lab.on(host, local("select pg_is_in_recovery()")).equals("f");
    } catch (Exception | AssertionError down) {
      return false;
    }
  }

  private String ask(String statement) throws Exception {
    return HostLab.shell(
        "PGCONNECT_TIMEOUT=2 timeout 5 %s -h %s -U postgres -Atc \"%s\""
            .formatted(psql, lab.address(), statement));
  }

  private String local(String statement) {
    return "cd /; runuser -u postgres -- %s -Atc \"%s\"".formatted(psql, statement);
  }
}
