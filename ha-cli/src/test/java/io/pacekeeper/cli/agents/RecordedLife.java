package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.Resources;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Takes the agent Recorder through the life of a replicated database.
 *
 * <p>To record Pacemaker's behaviour again, install {@code pacemaker}, {@code pacemaker-cli-utils}
 * and {@code corosync}, run {@code AgentViewTest} with {@code -Pthorough
 * -Dpacekeeper.pacemaker=true}, and copy {@code ha-cli/target/under-pacemaker.txt} to the test's
 * resources.
 */
record RecordedLife(HostLab lab, ComparedCluster cluster) {
  private static final Duration REST = Duration.ofSeconds(4);

  /** Returns the lines of the agent, with a heading before each event. */
  List<String> record() throws Exception {
    copy("Recorder");
    heading("first start");
    for (String host : HostLab.HOSTS) {
      boot(host);
    }
    cluster.load(copy("recorder.xml"));
    restAfter("host1 promote");
    look("host1", "host2");

    heading("switchover");
    cluster.moveRole("host2");
    restAfter("host2 promote");
    cluster.setScore("host2", 100);
    cluster.clearMove();

    failures();
    maintenance();
    absence();
    restart();
    return lines();
  }

  private void failures() throws Exception {
    heading("failed monitor of the primary");
    Files.createFile(lab.file("host2.fail-monitor"));
    restAfter("host2 promote");

    heading("failed monitor of a replica");
    Files.createFile(lab.file("host3.fail-monitor"));
    restAfter("host3 start");

    heading("failed promotion");
    Files.createFile(lab.file("host1.fail-promote"));
    cluster.setScore("host1", 200);
    restAfter("host1 start", "host2 promote");

    heading("failed demotion");
    Files.createFile(lab.file("host2.fail-demote"));
    cluster.setScore("host1", 200);
    restAfter("host2 start", "host1 promote");
  }

  private void maintenance() throws Exception {
    heading("maintenance");
    cluster.setMaintenance(true);
    stopNode("host1");
    cluster.startNode("host1");
    restAfter("host1 probe");
    cluster.setMaintenance(false);
    look("host1");
  }

  private void absence() throws Exception {
    heading("lost host");
    lab.lose("host1");
    restAfter("host2 promote");
    cluster.setScore("host2", 300);
    look("host2");

    heading("stop");
    cluster.setEnabled(false);
    restAfter("host2 stop", "host3 stop");

    heading("start with an absent node");
    cluster.setEnabled(true);
    restAfter("host2 promote");

    heading("return of the host");
    boot("host1");
    restAfter("host1 start");
  }

  private void restart() throws Exception {
    heading("restart of all");
    cluster.needNoMajority();
    for (String host : List.of("host3", "host1", "host2")) {
      stopNode(host);
      restAfter(host + " stop");
    }
    for (String host : List.of("host2", "host1", "host3")) {
      cluster.startNode(host);
      restAfter(host + " start", "host2 promote");
    }
    look("host2");
  }

  private void boot(String host) throws Exception {
    lab.switchOn(host);
    lab.on(
        host,
        "mount -t tmpfs -o mode=755 tmpfs %s && install -D %s %1$s/lab/Recorder"
            .formatted("/usr/lib/ocf/resource.d", lab.file("Recorder")));
    cluster.startNode(host);
  }

  private void stopNode(String host) throws Exception {
    lab.on(host, "pkill --oldest " + cluster.process());
    lab.eventually(
        Duration.ofMillis(500),
        () -> lab.on(host, "! pgrep -x corosync && ! pgrep " + cluster.process()));
  }

  /** Records one recurring monitor on each of these hosts. */
  private void look(String... hosts) throws Exception {
    for (String host : hosts) {
      Files.createFile(lab.file(host + ".look"));
      awaitAction(host + " monitor");
    }
  }

  private void restAfter(String... actions) {
    List.of(actions).forEach(this::awaitAction);
    AtomicInteger last = new AtomicInteger();
    await()
        .atMost(HostLab.TIMEOUT)
        .during(REST)
        .until(() -> lines().size(), size -> last.getAndSet(size) == size);
  }

  private void awaitAction(String action) {
    lab.eventually(() -> {
      String all = Files.readString(lab.file("recorded"));
      assertThat(all.substring(all.lastIndexOf("# "))).contains("\n" + action + ";");
    });
  }

  private void heading(String event) throws Exception {
    Files.writeString(
        lab.file("recorded"),
        "# " + event + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private List<String> lines() throws Exception {
    return Files.readAllLines(lab.file("recorded"));
  }

  private Path copy(String name) throws Exception {
    String text =
        Resources.toString(Resources.getResource(RecordedLife.class, name), StandardCharsets.UTF_8);
    return Files.writeString(lab.file(name), text.replace("@LAB@", lab.file("").toString()));
  }
}
