package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** MariaDB on two hosts, with each of the two agents that elect by the position of its log. */
@Tag("thorough")
class ReplicatedMariaDbTest {
  private static final List<String> HOSTS = List.of("host1", "host2");
  private static final String SERVER = "/usr/sbin/mariadbd";
  private static final String GALERA = "/usr/lib/galera/libgalera_smm.so";
  private static final String PROMOTABLE =
      " op monitor interval=4s role=Promoted timeout=60s monitor interval=5s role=Unpromoted timeout=60s promotable ";
  private static final Duration POLL = Duration.ofMillis(500);

  @TempDir Path folder;

  @Test
  void aStaleHostThatStartsAloneWaitsForTheOneWithAllRows() throws Exception {
    try (HostLab lab = new HostLab(folder, SERVER, "/usr/bin/bc")) {
      DatabaseRecipes hosts = new DatabaseRecipes(lab, "--debug");
      startReplication(hosts);
      String fresh = awaitPrimary(lab);
      String stale = HOSTS.get(1 - HOSTS.indexOf(fresh));
      ask(lab, fresh, "insert into shop.orders values (0)");
      awaitRows(lab, stale, 1);
      hosts.stopNode(stale);
      ask(lab, fresh, "insert into shop.orders values (1);".repeat(20));
      hosts.stopNode(fresh);

      int logged = lab.log(stale).length();
      hosts.startNode(stale);
      lab.eventually(() ->
          assertThat(lab.log(stale).substring(logged))
              .containsAnyOf("Not enough nodes", "highest gtid"));
      assertThat(lab.log(stale).substring(logged)).doesNotContain("highest gtid");
      hosts.startNode(fresh);

      assertThat(awaitPrimary(lab)).isEqualTo(fresh);
      awaitRows(lab, fresh, 21);
      awaitRows(lab, stale, 21);
    }
  }

  @Test
  void oneHostBootstrapsGaleraAndTheOtherJoinsIt() throws Exception {
    try (HostLab lab = new HostLab(folder, SERVER, GALERA, "/usr/bin/rsync")) {
      for (String host : HOSTS) {
        boot(
            new DatabaseRecipes(lab, ""),
            host,
            "binlog_format=row wsrep_on=ON wsrep_provider=%s wsrep_provider_options=gcache.size=8M wsrep_cluster_address=gcomm://host1,host2 wsrep_node_address=%s"
                .formatted(GALERA, lab.address(host)));
      }
      lab.awaitNodes(HOSTS);

      lab.pk(
          "resource create db galera wsrep_cluster_address=gcomm://host1,host2 binary="
              + SERVER
              + PROMOTABLE
              + "promoted-max=2");

      lab.eventually(
          POLL,
          () ->
              assertThat(lab.pk("status"))
                  .contains("Promoted host1", "Promoted host2", "Health: healthy"));
      ask(
          lab,
          "host1",
          "create database shop; create table shop.orders (n int primary key); insert into shop.orders values (1)");
      awaitRows(lab, "host2", 1);
      ask(lab, "host2", "insert into shop.orders values (2)");
      awaitRows(lab, "host1", 2);
    }
  }

  private static void startReplication(DatabaseRecipes hosts) throws Exception {
    HostLab lab = hosts.lab();
    for (String host : HOSTS) {
      boot(
          hosts,
          host,
          "log_bin=bin read_only rpl_semi_sync_master_timeout=1000 server_id=" + host.substring(4));
      lab.on(host, SERVER + " --user=mysql --skip-networking >/dev/null 2>&1 &");
      lab.eventually(POLL, () -> ask(lab, host, "select 1"));
      // The agent needs a position, so both hosts begin with the same log.
      ask(
          lab,
          host,
          """
          set server_id = 1;
          grant all on *.* to ha@localhost identified by 'PASSWORD', ha@'%' identified by 'PASSWORD';
          create database shop; create table shop.orders (n int);
          set global gtid_slave_pos = @@gtid_binlog_pos; shutdown
          """);
      lab.eventually(() -> lab.on(host, "! pgrep -x mariadbd"));
    }
    lab.awaitNodes(HOSTS);
    List<String> create =
        new ArrayList<>(List.of("resource", "create", "db", "mariadb", "node_list=host1 host2"));
    String rest =
        "replication_user=ha replication_passwd=PASSWORD test_user=ha test_passwd=PASSWORD binary="
            + SERVER
            + PROMOTABLE
            + "notify=true";
    create.addAll(List.of(rest.split(" ")));
    lab.pk(create);
  }

  private static void boot(DatabaseRecipes hosts, String host, String settings) throws Exception {
    hosts.boot(host, "mysql", "/etc/mysql", "/var/lib/mysql", "/var/log/mysql", "/run/mysqld");
    hosts
        .lab()
        .on(
            host,
            """
            set -e
            printf '%%s\\n' '[mysqld]' skip_name_resolve innodb_log_file_size=8M innodb_buffer_pool_size=32M >/etc/mysql/my.cnf
            mariadb-install-db --user=mysql --datadir=/var/lib/mysql --skip-test-db
            printf '%%s\\n' %s >>/etc/mysql/my.cnf
            """
                .formatted(settings));
  }

  private static String awaitPrimary(HostLab lab) throws Exception {
    lab.eventually(
        POLL,
        () ->
            assertThat(List.of(isWritable(lab, "host1"), isWritable(lab, "host2")))
                .containsOnlyOnce(true));
    return isWritable(lab, "host1") ? "host1" : "host2";
  }

  private static boolean isWritable(HostLab lab, String host) throws Exception {
    return ask(lab, host, "select @@read_only").equals("0");
  }

  private static void awaitRows(HostLab lab, String host, int rows) {
    lab.eventually(
        POLL,
        () ->
            assertThat(ask(lab, host, "select count(*) from shop.orders")).asInt().isEqualTo(rows));
  }

  private static String ask(HostLab lab, String host, String sql) throws Exception {
    return lab.on(host, "mariadb -sN -e \"" + sql + "\"");
  }
}
