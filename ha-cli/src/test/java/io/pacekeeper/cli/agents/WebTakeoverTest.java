package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brings a running web group over from its CIB as the manual says, and leaves it again. */
@Tag("thorough")
class WebTakeoverTest {
  /** Not the host that the cluster would choose. */
  private static final String HOME = "host2";

  private static final String PING =
      """
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" provider="pacemaker" type="ping">
          <instance_attributes id="ping-p">
            <nvpair id="ping-hosts" name="host_list" value="@GATEWAY@"/>
            <nvpair id="ping-file" name="pidfile" value="/run/ping"/>
          </instance_attributes>
          <operations><op id="ping-monitor" name="monitor" interval="2s" timeout="60s"/></operations>
        </primitive>
      </clone>
      </resources>
      """;

  private static final String RULE =
      """
      <constraints>
        <rsc_location id="connected" rsc="web">
          <rule id="connected-rule" score="-INFINITY" boolean-op="or">
            <expression id="unknown" attribute="pingd" operation="not_defined"/>
            <expression id="cut-off" attribute="pingd" operation="lt" value="1" type="integer"/>
          </rule>
        </rsc_location>
      </constraints>
      """;

  @TempDir Path folder;

  @Test
  void itsClientSeesNoBreak() throws Exception {
    ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();
    try (HostLab lab = new HostLab(folder, "/usr/sbin/nginx", "/usr/bin/ping")) {
      startWithoutCluster(lab);
      String nginx = lab.on(HOME, "cat /run/nginx.pid");
      Queue<String> answers = new ConcurrentLinkedQueue<>();
      Future<?> asking =
          client.scheduleWithFixedDelay(() -> answers.add(ask(lab)), 0, 20, TimeUnit.MILLISECONDS);

      // Only the hosts have the fence agent.
      lab.pk("cluster import --force --no-credentials " + cib(lab));
      takeOver(lab);
      lab.pk("property set maintenance-mode=true");
      for (String host : HostLab.HOSTS) {
        endNode(lab, host);
      }
      assertThat(lab.pk("status")).contains("host2 may still run address, nginx, ping");
      takeOver(lab);

      lab.pk("maintenance on");
      loseZooKeeperForTwoLeases(lab);
      lab.pk("cluster stop " + HOME);
      lab.pk("cluster start " + HOME);
      awaitTakenOver(lab);
      lab.pk("maintenance off");
      assertStaysHealthy(lab);

      assertThat(asking.cancel(false)).as("the client has asked until now").isTrue();
      assertThat(Set.copyOf(answers)).containsExactly(HOME);
      assertThat(lab.on(HOME, "cat /run/nginx.pid")).isEqualTo(nginx);
      assertThat(lab.holders()).containsExactly(HOME);
      System.out.println("all " + answers.size() + " requests were answered");

      // The rule is in force, and the cluster can stop what it has taken over.
      lab.on(HOME, "ip rule add ipproto icmp prohibit");
      lab.eventually(() -> assertThat(lab.page()).isNotEqualTo(HOME));
      assertThat(lab.holders()).hasSize(2);
    } finally {
      client.shutdownNow();
    }
  }

  /** Leaves the hosts as Pacemaker does when it ends in maintenance. */
  private static void startWithoutCluster(HostLab lab) throws Exception {
    for (String host : HostLab.HOSTS) {
      lab.switchOn(host);
      lab.on(host, "mkdir -p /run/resource-agents && touch /run/ping");
    }
    lab.start(
        HOME,
        "export OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=web OCF_RESKEY_ip=%s OCF_RESKEY_configfile=%s; cd $OCF_ROOT/resource.d/heartbeat && ./IPaddr2 start && ./nginx start"
            .formatted(lab.address(), lab.file("nginx.conf")));
    lab.eventually(lab::page);
  }

  private static Path cib(HostLab lab) throws IOException {
    return Files.writeString(
        lab.file("cib.xml"),
        Files.readString(lab.file("web.xml"))
            .replace(
                "</resources>", PING.replace("@GATEWAY@", lab.address().replaceAll("\\d+$", "1")))
            .replace("<constraints/>", RULE));
  }

  private static void takeOver(HostLab lab) throws Exception {
    for (String host : HostLab.HOSTS) {
      lab.startNode(host, "--lease 10s");
    }
    awaitTakenOver(lab);
    lab.pk("property set maintenance-mode=false");
    assertStaysHealthy(lab);
  }

  private static void awaitTakenOver(HostLab lab) {
    lab.awaitNodes(HostLab.HOSTS);
    lab.eventually(() -> {
      assertThat(lab.pk("resource locate nginx")).contains("running on: " + HOME);
      assertThat(lab.pk("status --json").split("\"pingd\" ?: ?\"1\"", -1))
          .hasSize(HostLab.HOSTS.size() + 1);
    });
  }

  private static void assertStaysHealthy(HostLab lab) {
    await()
        .atMost(HostLab.TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .during(Duration.ofSeconds(5))
        .untilAsserted(() -> assertThat(lab.pk("status")).containsPattern("Health: +healthy"));
  }

  private static void endNode(HostLab lab, String host) throws Exception {
    lab.on(host, "kill $(pgrep -f 'Pk hos[t] run')");
    lab.eventually(() -> lab.on(host, "! pgrep -x -r R,S,D java"));
  }

  /** The rules drop all TCP of the hosts but the answers of nginx. */
  private static void loseZooKeeperForTwoLeases(HostLab lab) throws Exception {
    for (String host : HostLab.HOSTS) {
      lab.on(host, "ip rule add pref 10 ipproto tcp sport 1024-65534 blackhole");
    }
    await()
        .atMost(HostLab.TIMEOUT)
        .during(Duration.ofSeconds(20))
        .until(() -> ask(lab), HOME::equals);
    lab.eventually(() -> assertThat(lab.log(HOME)).contains("lost its connection"));
    for (String host : HostLab.HOSTS) {
      lab.on(host, "ip rule delete pref 10");
    }
    awaitTakenOver(lab);
  }

  /** Returns the page or the error. It waits longer than the lab, so that load is no break. */
  private static String ask(HostLab lab) {
    try {
      URLConnection connection =
          URI.create("http://" + lab.address() + "/").toURL().openConnection(Proxy.NO_PROXY);
      connection.setRequestProperty("Connection", "close");
      connection.setConnectTimeout(900); // Less than the wait for a second SYN.
      connection.setReadTimeout(5_000);
      try (InputStream in = connection.getInputStream()) {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException e) {
      return e.toString();
    }
  }
}
