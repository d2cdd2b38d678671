package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Replicated PostgreSQL on the three hosts of a lab, whichever program manages it. */
abstract class PostgresCluster {
  static final Duration POLL = Duration.ofMillis(500);

  final HostLab lab;
  final DatabaseRecipes recipes;

  /** What each host does at its start. */
  private String bootScript = "true";

  PostgresCluster(HostLab lab) {
    this.lab = lab;
    this.recipes = new DatabaseRecipes(lab, "");
  }

  /** Makes the database on hosts that have just booted. */
  abstract void create() throws Exception;

  abstract void startManager(String host) throws Exception;

  /** Returns the addresses at which a client looks for the primary. */
  abstract List<String> addresses();

  /** Fails unless the manager is at rest, and would let a standby take over. */
  abstract void assertReady() throws Exception;

  abstract void switchOver(String standby) throws Exception;

  /** Does by hand what makes a former primary a standby. */
  abstract void repair(String host) throws Exception;

  /**
   * Waits until the manager has just checked the primary, and returns the time to its next check.
   */
  abstract Duration awaitCheck(String primary) throws Exception;

  /** Sets everything up, and returns a client that is writing. */
  NumberWriter start() throws Exception {
    return start(addresses());
  }

  NumberWriter start(List<String> addresses) throws Exception {
    for (String host : HostLab.HOSTS) {
      boot(host);
    }
    create();
    awaitWhole();
    ask(primary(), "create table numbers (n int)");
    return new NumberWriter(addresses);
  }

  void boot(String host) throws Exception {
    recipes.switchOn(host, "postgres", "/var/lib/postgresql", "/var/log/postgresql");
    lab.on(host, "bash %s %s %s".formatted(lab.file("own-machine"), lab.file(""), host));
    lab.on(host, "install -d -o postgres /run/postgresql && " + bootScript);
    startManager(host);
  }

  /** Makes the PostgreSQL in this folder the newest one of each host. */
  void install(String folder) {
    bootScript =
        "v=/usr/lib/postgresql/%s && mkdir -p $v && mount --bind %s $v"
            .formatted(folder.replaceFirst(".*\\D", ""), folder);
  }

  /** Writes megabytes that no standby receives. */
  void writeAlone(String host) throws Exception {
    lab.on(
        host,
        "runuser -u postgres -- psql -c 'set synchronous_commit = local' -c 'drop table if exists alone' -c 'create table alone as select generate_series(1, 100000)'");
  }

  void writeAloneAndLosePower(String primary) throws Exception {
    lab.plug(primary, false);
    writeAlone(primary);
    lab.switchOff(primary);
  }

  /** Deletes the log that an absent standby needs, as more than a gigabyte of writes would. */
  void discardLog(String primary) throws SQLException {
    ask(primary, "alter system set wal_keep_size = '32MB'");
    ask(primary, "select pg_reload_conf()");
    for (int segment = 0; segment < 5; segment++) {
      ask(primary, "insert into numbers values (0); select pg_switch_wal()");
      ask(primary, "checkpoint");
    }
    ask(primary, "alter system reset wal_keep_size");
    ask(primary, "select pg_reload_conf()");
  }

  /** Prints what explains a failure. */
  void printState() throws Exception {
    System.out.println(lab.pk("status") + lab.pk("node attribute") + lab.pk("history"));
    System.out.println(
        HostLab.shell("tail -n 25 %s/*-var-log-postgresql/* || true".formatted(lab.file(""))));
  }

  void killServer(String host) throws Exception {
    lab.on(host, "kill -KILL $(head -1 /var/lib/postgresql/ha/postmaster.pid)");
  }

  /** Pulls the cable first, so that the host cannot close its connections. */
  void cutPower(String host) throws Exception {
    lab.plug(host, false);
    lab.switchOff(host);
  }

  List<String> primaries() {
    return HostLab.HOSTS.stream().filter(lab::isOn).filter(this::isPrimary).toList();
  }

  String primary() {
    List<String> primaries = primaries();
    assertThat(primaries).as("the primaries").hasSize(1);
    return primaries.get(0);
  }

  /** Returns the standbys that follow the primary, a synchronous one first. */
  List<String> standbys() throws SQLException {
    return ask(
        primary(),
        "select application_name from pg_stat_replication where state = 'streaming' order by sync_state desc, 1");
  }

  void assertWhole() throws Exception {
    List<String> standbys = standbys();
    assertThat(standbys).as("the standbys").hasSize(2);
    // The primary notices only after a while that one is gone.
    for (String standby : standbys) {
      assertThat(ask(standby, "select status from pg_stat_wal_receiver")).contains("streaming");
    }
    assertReady();
  }

  void awaitWhole() {
    lab.eventually(POLL, this::assertWhole);
  }

  void awaitWrites(NumberWriter client) {
    int before = client.confirmed().size();
    lab.eventually(() ->
        assertThat(client.confirmed().size()).as("confirmed writes").isGreaterThan(before + 20));
  }

  /** Returns the confirmed numbers that the primary does not have. */
  Set<Integer> lost(NumberWriter client) throws SQLException {
    Set<Integer> lost = new HashSet<>(client.confirmed());
    ask(primary(), "select n from numbers").forEach(number -> lost.remove(Integer.valueOf(number)));
    return lost;
  }

  /** Runs a statement, and returns the first column of its result. */
  List<String> ask(String host, String sql) throws SQLException {
    List<String> column = new ArrayList<>();
    try (Connection connection = connect(lab.address(host), 20);
        Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          column.add(rows.getString(1));
        }
      }
    }
    return column;
  }

  static Connection connect(String address, int answerSeconds) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://%s/postgres?user=postgres&sslmode=disable&connectTimeout=1&socketTimeout=%s"
            .formatted(address, answerSeconds));
  }

  private boolean isPrimary(String host) {
    try {
      return ask(host, "select pg_is_in_recovery()").contains("f");
    } catch (SQLException down) {
      return false;
    }
  }
}
