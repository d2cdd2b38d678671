package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** PostgreSQL under Patroni, with its default settings and {@code synchronous_mode}. */
final class PatroniCluster extends PostgresCluster {
  static final String PROGRAM = "/usr/bin/patroni";

  private static final String CONTROL = "patronictl -c /run/patroni.yml ";
  private static final String SETTINGS =
      """
      scope: lab
      name: %1$s
      zookeeper: {hosts: ['%3$s']}
      restapi: {listen: '%2$s:8008', connect_address: '%2$s:8008'}
      bootstrap:
        dcs: {synchronous_mode: true}
        initdb: [data-checksums, locale: C.UTF-8]
      postgresql:
        listen: '%2$s:5432'
        connect_address: '%2$s:5432'
        bin_dir: %4$s
        data_dir: /var/lib/postgresql/ha
        authentication:
          superuser: {username: postgres}
          replication: {username: replicator, password: PASSWORD}
        pg_hba:
          - host all postgres samenet trust
          - host replication replicator samenet scram-sha-256
      """;

  PatroniCluster(HostLab lab) {
    super(lab);
  }

  @Override
  void create() {
    // Patroni does that by itself.
  }

  @Override
  void startManager(String host) throws Exception {
    Path settings =
        Files.writeString(
            lab.file(host + ".yml"),
            SETTINGS.formatted(
                host, lab.address(host), lab.servers(), DatabaseRecipes.postgresPrograms()));
    lab.on(host, "install -m 644 " + settings + " /run/patroni.yml");
    lab.start(host, "exec runuser -u postgres -- " + PROGRAM + " /run/patroni.yml");
  }

  @Override
  List<String> addresses() {
    return HostLab.HOSTS.stream().map(lab::address).toList();
  }

  @Override
  void assertReady() throws Exception {
    String primary = primary();
    assertThat(ask(primary, "select sync_state from pg_stat_replication")).contains("sync");
    assertThat(lab.on(primary, CONTROL + "list")).contains("Leader", "Sync Standby");
  }

  @Override
  void switchOver(String standby) throws Exception {
    assertThat(lab.on(standby, CONTROL + "switchover --force --candidate " + standby))
        .contains("Successfully");
  }

  @Override
  void repair(String host) throws Exception {
    lab.on(host, CONTROL + "reinit --force lab " + host);
  }

  @Override
  Duration awaitCheck(String primary) {
    int before = lab.log(primary).length();
    lab.eventually(
        () -> assertThat(lab.log(primary).substring(before)).contains("the leader with the lock"));
    return Duration.ofSeconds(10);
  }
}
