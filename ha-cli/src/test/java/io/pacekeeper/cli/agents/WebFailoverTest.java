package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * nginx and its address as a group, on hosts in namespaces. The thorough tests print their times.
 *
 * <p>There are three hosts and a fencing device. Pacekeeper and Pacemaker get the same
 * configuration and their default settings, and a time ends when another host serves the page. The
 * loss of a host is then repeated with {@code --session-timeout 8s} on all our nodes.
 */
class WebFailoverTest {
  private static final String NGINX = "/usr/sbin/nginx";

  /** Replaces the agent on one host by one whose monitor never ends, and ignores SIGTERM. */
  private static final String HANG =
      """
      agent=/usr/lib/ocf/resource.d/heartbeat/nginx
      cp $agent /run/nginx
      printf '#!/bin/sh\\n[ $1 != monitor ] || { trap "" TERM; sleep 600; }\\nexec /run/nginx $1\\n' >/run/hang
      chmod +x /run/hang
      mount --bind /run/hang $agent
      """;

  private static final String MEND = "umount --lazy /usr/lib/ocf/resource.d/heartbeat/nginx";
  private static final int ROUNDS = Integer.getInteger("pacekeeper.rounds", 1);

  @TempDir Path folder;

  private interface Fault {
    void strike(String host) throws Exception;
  }

  @Test
  @Tag("slow")
  void theCompanionOfAKilledJvmRemovesTheAddressBeforeItMoves() throws Exception {
    try (HostLab lab = new HostLab(folder)) {
      start(lab, List.of("host1", "host2"));
      lab.pk("resource create address IPaddr2 ip=" + lab.address());
      lab.eventually(
          () -> assertThat(lab.pk("resource locate address")).contains("running on: host1"));

      lab.killJvm("host1");

      lab.eventually(
          () -> assertThat(lab.pk("resource locate address")).contains("running on: host2"));
      assertThat(lab.holders()).containsExactly("host1", "host2");
    }
  }

  @Tag("thorough")
  @Test
  void thePageComesBackAfterEachFault() throws Exception {
    try (HostLab lab = new HostLab(folder, NGINX)) {
      start(lab, HostLab.HOSTS);
      // Only the hosts have the fence agent.
      lab.pk("cluster import --force " + lab.file("web.xml"));
      for (int round = 0; round < ROUNDS; round++) {
        String killed = failOver(lab, "Pacekeeper, kill -9", 15, lab::killJvm);
        assertThat(lab.isOn(killed)).as("the companion spares the host the fencing").isTrue();
        lab.startNode(killed, "");
        lab.awaitNodes(HostLab.HOSTS);

        String hung = failOver(lab, "Pacekeeper, hung agent", 20, host -> lab.on(host, HANG));
        assertThat(lab.on(hung, "ps -eo args")).doesNotContain("sleep 600");
        assertThat(lab.pk("status")).containsPattern("monitor.*timed out");
        lab.eventually(() -> assertThat(lab.pk("resource locate nginx")).contains("running on"));
        lab.on(hung, MEND);
        lab.pk("resource cleanup");

        String lost = failOver(lab, "Pacekeeper, lost host", 40, lab::lose);
        assertThat(lab.isOn(lost)).isFalse();
        lab.startNode(lost, "");
        lab.awaitNodes(HostLab.HOSTS);
      }
      assertThat(lab.holders()).hasSize(1 + 3 * ROUNDS);
    }
  }

  /** The device is called when the session has ended, long before the lease does. */
  @Tag("thorough")
  @Test
  void aShortSessionBringsThePageBackSoonerAfterALostHost() throws Exception {
    String options = "--session-timeout 8s";
    try (HostLab lab = new HostLab(folder, NGINX)) {
      for (String host : HostLab.HOSTS) {
        lab.startNode(host, options);
      }
      lab.awaitNodes(HostLab.HOSTS);
      lab.pk("cluster import --force " + lab.file("web.xml"));
      for (int round = 0; round < ROUNDS; round++) {
        String lost = failOver(lab, "Pacekeeper, lost host, session of 8 s", 19, lab::lose);
        assertThat(lab.isOn(lost)).isFalse();
        lab.startNode(lost, options);
        lab.awaitNodes(HostLab.HOSTS);
      }
      assertThat(lab.holders()).hasSize(1 + ROUNDS);
    }
  }

  @Tag("thorough")
  @Test
  void withoutCompanionOrDeviceNothingMovesUntilTheNodeIsBackOrConfirmed() throws Exception {
    try (HostLab lab = new HostLab(folder)) {
      List<String> hosts = List.of("host1", "host2");
      for (String host : hosts) {
        lab.startNode(host, "--lease 6s");
      }
      lab.awaitNodes(hosts);
      lab.pk("resource create address IPaddr2 ip=" + lab.address());
      lab.eventually(
          () -> assertThat(lab.pk("resource locate address")).contains("running on: host1"));
      String killBoth = "pkill -STOP java; pkill -KILL java";

      lab.on("host1", killBoth);
      lab.eventually(() -> assertThat(lab.pk("status")).contains("may still run address"));
      lab.startNode("host1", "--lease 6s");
      lab.eventually(
          () -> assertThat(lab.log("host1")).contains("address was found running on this host"));
      lab.awaitNodes(hosts);
      assertThat(lab.holders()).containsExactly("host1");

      lab.on("host1", killBoth);
      lab.eventually(() -> assertThat(lab.pk("status")).contains("may still run address"));
      lab.on("host1", "ip address delete " + lab.address() + "/24 dev eth0");
      lab.pk("fence confirm host1 --force");
      lab.eventually(() -> assertThat(lab.holders()).containsExactly("host1", "host2"));
    }
  }

  @Tag("thorough")
  @Test
  void apacheIsStartedRestartedAndStopped() throws Exception {
    try (HostLab lab = new HostLab(folder, "/usr/sbin/apache2")) {
      start(lab, List.of("host1"));
      lab.pk("resource create address IPaddr2 ip=" + lab.address() + " --group web");
      lab.pk(
          "resource create site apache statusurl=http://127.0.0.1/server-status op monitor interval=1s --group web");
      lab.eventually(() -> assertThat(lab.pk("resource locate site")).contains("running on"));

      lab.on("host1", "pkill -KILL apache2");
      lab.eventually(() -> assertThat(lab.pk("status")).contains("not running"));
      lab.eventually(() -> assertThat(lab.page()).contains("<html"));

      lab.pk("resource delete web");
      assertThat(lab.on("host1", "ps -eo comm; ip address"))
          .doesNotContain("apache2", lab.address());
    }
  }

  @Tag("thorough")
  @Test
  @EnabledIfSystemProperty(
      named = "pacekeeper.pacemaker",
      matches = "true",
      disabledReason = "it runs Pacemaker's daemons as root: ask with -Dpacekeeper.pacemaker=true")
  void pacemakerIsMeasuredOnTheSameHostsWithTheSameCib() throws Exception {
    try (HostLab lab =
        new HostLab(
            folder, NGINX, "/usr/sbin/pacemakerd", "/usr/sbin/corosync", "/usr/sbin/crm_mon")) {
      startPacemaker(lab);
      lab.on("host1", "cibadmin --replace --xml-file " + lab.file("web.xml"));
      for (int round = 0; round < ROUNDS; round++) {
        failOver(
            lab,
            "Pacemaker, kill -9",
            100,
            host -> lab.on(host, "pkill -KILL -x 'corosync|pacemaker.*'"));
        startPacemaker(lab);
        String hung = failOver(lab, "Pacemaker, hung agent", 100, host -> lab.on(host, HANG));
        lab.on(hung, MEND + " && crm_resource --cleanup && crm_resource --wait");
        failOver(lab, "Pacemaker, lost host", 100, lab::lose);
        startPacemaker(lab);
      }
      assertThat(lab.holders()).hasSize(1 + 3 * ROUNDS);
    }
  }

  private static void start(HostLab lab, List<String> hosts) throws Exception {
    for (String host : hosts) {
      lab.startNode(host, "");
    }
    lab.awaitNodes(hosts);
  }

  private static void startPacemaker(HostLab lab) throws Exception {
    for (String host : HostLab.HOSTS) {
      if (!lab.isOn(host)) {
        lab.start(
            host,
            "mkdir /run/resource-agents; corosync -c "
                + lab.file("corosync.conf")
                + " && exec pacemakerd");
      }
    }
    lab.eventually(
        () -> assertThat(lab.on("host1", "crm_mon -1")).contains("Online: [ host1 host2 host3 ]"));
    lab.on("host1", "crm_resource --wait");
  }

  /** Strikes the host that serves the page, waits until another one does, and returns the first. */
  private static String failOver(HostLab lab, String what, int maxSeconds, Fault fault)
      throws Exception {
    lab.eventually(lab::page);
    String host = lab.page();
    await().during(Duration.ofSeconds(2)).ignoreExceptions().until(lab::page, host::equals);
    long begun = System.nanoTime();
    fault.strike(host);
    lab.eventually(() -> assertThat(lab.page()).isNotEqualTo(host));
    Duration took = Duration.ofNanos(System.nanoTime() - begun);
    System.out.println(what + ": another host serves the page after " + took.toMillis() + " ms");
    assertThat(took).isLessThan(Duration.ofSeconds(maxSeconds));
    return host;
  }
}
