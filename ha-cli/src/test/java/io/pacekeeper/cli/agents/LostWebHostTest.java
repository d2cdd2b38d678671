package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Prints for how long a client gets no page when the host with nginx and its address is lost.
 *
 * <p>The client asks for the page every 50 ms. keepalived has its default timers, the priorities
 * 100, 120 and 140, and {@code nopreempt}.
 */
@Tag("thorough")
@Isolated
class LostWebHostTest {
  private static final String NGINX = "/usr/sbin/nginx";
  private static final int ROUNDS = Integer.getInteger("pacekeeper.rounds", 1);

  @TempDir Path folder;

  @Test
  void withPeersTheHostIsFencedBeforeItsSessionEnds() throws Exception {
    try (HostLab lab = new HostLab(folder, NGINX)) {
      for (int round = 0; round < ROUNDS; round++) {
        for (String host : HostLab.HOSTS) {
          if (!lab.isOn(host)) {
            lab.startNode(host, "--lease 3s --peer-port 7400 --peer-address " + lab.address(host));
          }
        }
        lab.awaitNodes(HostLab.HOSTS);
        if (round == 0) {
          lab.pk("cluster import --force " + lab.file("web.xml"));
        }
        lab.awaitWitnesses();
        assertThat(lab.isOn(loseTheServer(lab, "Pacekeeper"))).isFalse();
      }
      assertThat(lab.holders()).hasSize(1 + ROUNDS);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "pacekeeper.keepalived", matches = "true")
  void keepalivedIsMeasuredOnTheSameHosts() throws Exception {
    try (HostLab lab = new HostLab(folder, NGINX, "/usr/sbin/keepalived")) {
      for (int round = 0; round < ROUNDS; round++) {
        for (String host : HostLab.HOSTS) {
          if (!lab.isOn(host)) {
            lab.start(
                host,
                "nginx -c %s && exec keepalived --dont-fork --log-console --no-syslog --use-file %s"
                    .formatted(lab.file("nginx.conf"), configure(lab, host)));
          }
        }
        String lost = loseTheServer(lab, "keepalived");
        lab.switchOff(lost);
      }
    }
  }

  /** With equal priorities two hosts take over at once, and the client may follow the wrong one. */
  private static Path configure(HostLab lab, String host) throws Exception {
    return Files.writeString(
        lab.file(host + "-keepalived.conf"),
        """
        vrrp_instance web {
          interface eth0
          virtual_router_id 1
          priority %s
          nopreempt
          virtual_ipaddress {
            %s/24
          }
        }
        """
            .formatted(100 + 20 * HostLab.HOSTS.indexOf(host), lab.address()));
  }

  /** Loses the host that serves the page, waits until another one does, and returns the first. */
  private static String loseTheServer(HostLab lab, String software) throws Exception {
    lab.eventually(lab::page);
    // The loss may come at any time between two heartbeats.
    Duration rest = Duration.ofMillis(4000 + ThreadLocalRandom.current().nextInt(1000));
    String host =
        await().pollDelay(rest).ignoreExceptions().until(lab::page, HostLab.HOSTS::contains);
    long begun = System.nanoTime();
    lab.lose(host);
    lab.eventually(Duration.ofMillis(10), () -> assertThat(lab.page(40)).isNotEqualTo(host));
    Duration took = Duration.ofNanos(System.nanoTime() - begun);
    System.out.println(
        software + ": another host serves the page after " + took.toMillis() + " ms");
    assertThat(took).isLessThan(Duration.ofSeconds(15));
    return host;
  }
}
