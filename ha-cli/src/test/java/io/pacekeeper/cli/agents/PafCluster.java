package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;

/** PostgreSQL by the manual's recipe with PAF, on nodes with the default settings. */
final class PafCluster extends PostgresCluster {
  static final String AGENT = "/usr/lib/ocf/resource.d/heartbeat/pgsqlms";

  PafCluster(HostLab lab) {
    super(lab);
  }

  @Override
  void create() throws Exception {
    lab.awaitNodes(HostLab.HOSTS);
    for (String host : HostLab.HOSTS) {
      recipes.type("Set up each host", host);
      recipes.type("Watch the timelines", host);
    }
    lab.on("host1", "echo host all postgres samenet trust >>/var/lib/postgresql/ha/pg_hba.conf");
    lab.pk("fence device create power fence_lab --force lab=" + lab.file(""));
    recipes.type("Start the primary", "host1");
    lab.eventually(() -> assertThat(lab.pk("resource locate address")).contains("running on"));
    recipes.type("Copy the primary", "host2");
    recipes.type("Copy the primary", "host3");
    recipes.type("Require two hosts for a promotion", "host1");
  }

  @Override
  void startManager(String host) throws Exception {
    recipes.startNode(host);
  }

  @Override
  List<String> addresses() {
    return List.of(lab.address());
  }

  @Override
  void assertReady() {
    assertThat(lab.pk("node attribute"))
        .contains("master-db=1001", "master-db=1000", "master-db=990");
    assertThat(lab.pk("status"))
        .contains("Promoted " + primary())
        .doesNotContain("Starting", "Stopping", "Promoting", "Demoting", "FAILED");
  }

  @Override
  void switchOver(String standby) throws Exception {
    recipes.typeFor("Move the primary to a standby", standby);
  }

  @Override
  void repair(String host) throws Exception {
    recipes.type("Rewind a former primary", host);
  }

  @Override
  Duration awaitCheck(String primary) throws Exception {
    lab.on(primary, "until pidwait -f 'pgsqlm[s] monitor'; do sleep 0.05; done");
    return Duration.ofSeconds(2);
  }
}
