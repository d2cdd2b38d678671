package io.pacekeeper.lab.processes;

import static io.pacekeeper.lab.processes.ServerPorts.IDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.examples.EmbeddedEnsemble;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The example {@link EmbeddedEnsemble} on three JVMs with the defaults. Prints the times. */
@ExtendWith(NodeOutputs.class)
@EnabledOnOs(OS.LINUX)
@Isolated
@Tag("thorough")
class EmbeddedEnsembleTest {
  private static final int KILLS = Integer.getInteger("pacekeeper.kills", 1);
  private static final ConditionFactory SOON = await().atMost(Duration.ofMinutes(2));
  private static final Duration FAR_LESS_THAN_A_LEASE = Duration.ofSeconds(10);
  private static final Pattern LEDGER =
      Pattern.compile("(?m)^(\\S+) .*ledger is (?:open, token (\\d+)|closed)\\n");

  private final Instant began = Instant.now().minusSeconds(1);
  private final ServerPorts ports = new ServerPorts();
  private final List<Jvm> jvms = new ArrayList<>();
  private final Map<Integer, Jvm> newest = new HashMap<>();
  private final Map<Jvm, Instant> killed = new HashMap<>();
  @TempDir Path folder;

  private record Jvm(int id, Process process, Path log) {}

  /** A time for which the ledger was open. */
  private record LedgerActivation(int id, Instant from, Instant until, long token) {}

  @AfterEach
  void endAll() throws InterruptedException {
    for (Jvm jvm : jvms) {
      jvm.process().descendants().forEach(ProcessHandle::destroyForcibly);
      ChildJvm.awaitEnd(jvm.process().destroyForcibly());
    }
  }

  @Test
  void theLedgerSurvivesKillsAndRestartsAndNeverRunsTwice() throws Exception {
    startAll("the first start");
    for (int kill = 0; kill < KILLS; kill++) {
      killTheLeaderWithTheLedger();
    }
    restartOneAtATime();
    stopAll();
    startAll("the restart of all");

    List<LedgerActivation> activations = activations();
    assertThat(activations).hasSizeGreaterThanOrEqualTo(KILLS + 3);
    for (int i = 1; i < activations.size(); i++) {
      assertThat(activations.get(i).from())
          .as("%s", activations)
          .isAfterOrEqualTo(activations.get(i - 1).until());
      assertThat(activations.get(i).token())
          .as("%s", activations)
          .isGreaterThan(activations.get(i - 1).token());
    }
  }

  private void startAll(String event) throws Exception {
    Instant start = Instant.now();
    for (int id : IDS) {
      start(id);
    }
    report("open after " + event, start, runAfter(start).from());
    awaitWhole();
  }

  private void killTheLeaderWithTheLedger() throws Exception {
    int leader = IDS.stream().filter(id -> ports.is(id, "leader")).findFirst().orElseThrow();
    if (lastActivation().id() != leader) {
      try (ZooKeeperCluster cluster =
          ZooKeeperCluster.builder(ports.all()).credentialsFile(secret()).connect()) {
        cluster.admin().move("ledger", "node" + leader).apply();
        SOON.until(() -> lastActivation().id() == leader);
        cluster.admin().clear("ledger").apply();
      }
    }
    assertThat(ports.is(leader, "leader")).isTrue();
    assertThat(lastActivation().id()).isEqualTo(leader);

    Jvm victim = newest.get(leader);
    Instant kill = Instant.now();
    ChildJvm.awaitEnd(victim.process().destroyForcibly());
    killed.put(victim, Instant.now());

    assertThat(report("open after the kill", kill, runAfter(kill).from()))
        .isLessThan(FAR_LESS_THAN_A_LEASE);
    start(leader);
    awaitWhole();
  }

  private void restartOneAtATime() throws Exception {
    int first = activations().size();
    for (int id : IDS) {
      Instant signal = Instant.now();
      newest.get(id).process().destroy();
      ChildJvm.awaitEnd(newest.get(id).process());
      report("ended after SIGTERM", signal, Instant.now());
      assertThat(newest.get(id).log()).content().contains("node" + id + " left");
      start(id);
      awaitWhole();
    }
    List<LedgerActivation> activations = activations();
    for (int i = first; i < activations.size(); i++) {
      assertThat(
              report(
                  "closed in the rolling restart",
                  /* from= */ activations.get(i - 1).until(),
                  /* until= */ activations.get(i).from()))
          .isLessThan(FAR_LESS_THAN_A_LEASE);
    }
  }

  /** One after another, so that the last JVM has no quorum to give its lease back to. */
  private void stopAll() throws Exception {
    for (int id : IDS) {
      Instant signal = Instant.now();
      newest.get(id).process().destroy();
      SOON.until(() -> !newest.get(id).process().isAlive());
      report("JVM " + id + " ended in the full shutdown", signal, Instant.now());
      assertThat(newest.get(id).log()).content().doesNotContain("is halted", "is killing");
    }
    assertThat(lastActivation().until()).isBefore(Instant.now());
  }

  private Path secret() throws IOException {
    Path file = folder.resolve("shop.secret");
    return Files.exists(file) ? file : Files.writeString(file, "shop:secret\n");
  }

  private void start(int id) throws IOException {
    Path log = folder.resolve("node" + id + "-" + jvms.size() + ".log");
    List<String> command =
        ChildJvm.command(
            List.of("-Xmx256m"),
            EmbeddedEnsemble.class.getName(),
            ports.all(),
            Integer.toString(id),
            folder.resolve("node" + id).toString(),
            secret().toString());
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    Jvm jvm = new Jvm(id, process, log);
    jvms.add(jvm);
    newest.put(id, jvm);
  }

  /** Waits until each server serves, each node has joined with a companion, and the ledger runs. */
  private void awaitWhole() {
    for (int id : IDS) {
      SOON.until(() -> ports.serves(id));
      SOON.untilAsserted(() ->
          assertThat(newest.get(id).log())
              .content()
              .contains("node" + id + " joined", "companion: ready to write"));
    }
    SOON.until(() -> lastActivation().until().equals(Instant.MAX));
  }

  private static Duration report(String what, Instant from, Instant until) {
    Duration took = Duration.between(from, until);
    System.out.printf("%s: %s ms%n", what, took.toMillis());
    return took;
  }

  private LedgerActivation runAfter(Instant event) {
    return SOON.until(
            () ->
                activations().stream()
                    .filter(activation -> activation.from().isAfter(event))
                    .findFirst(),
            found -> found.isPresent())
        .orElseThrow();
  }

  private LedgerActivation lastActivation() throws IOException {
    List<LedgerActivation> activations = activations();
    return activations.get(activations.size() - 1);
  }

  private List<LedgerActivation> activations() throws IOException {
    List<LedgerActivation> activations = new ArrayList<>();
    for (Jvm jvm : jvms) {
      for (var line : LEDGER.matcher(Files.readString(jvm.log())).results().toList()) {
        Instant at = instant(line.group(1));
        if (line.group(2) != null) {
          Instant until = killed.getOrDefault(jvm, Instant.MAX);
          activations.add(new LedgerActivation(jvm.id(), at, until, Long.parseLong(line.group(2))));
        } else {
          LedgerActivation last = activations.remove(activations.size() - 1);
          activations.add(new LedgerActivation(last.id(), last.from(), at, last.token()));
        }
      }
    }
    activations.sort(Comparator.comparing(LedgerActivation::from));
    return activations;
  }

  /** The log has only the time of day. */
  private Instant instant(String time) {
    var logged = began.atZone(ZoneId.systemDefault()).with(LocalTime.parse(time));
    return (logged.toInstant().isBefore(began) ? logged.plusDays(1) : logged).toInstant();
  }
}
