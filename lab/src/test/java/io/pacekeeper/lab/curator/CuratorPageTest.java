package io.pacekeeper.lab.curator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.examples.FromCurator;
import io.pacekeeper.lab.curator.Candidate.Release;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;
import org.apache.zookeeper.KeeperException;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Takes the same steps with Curator's recipes and with the code of the page on the migration. */
@Tag("slow")
class CuratorPageTest {
  private static final ConditionFactory SOON = await().atMost(ofMinutes(1));

  @TempDir Path folder;
  private EmbeddedZooKeeper server;
  private String servers;

  @BeforeEach
  void startServer() {
    server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    server.start();
    servers = server.connectString();
  }

  @AfterEach
  void stopServer() {
    server.close();
  }

  @Test
  void eachRowAndSnippetOfThePageIsInTheCodeThatRunsHere() throws IOException {
    String page =
        Files.readString(Path.of("../docs/migrating-from-curator.md"))
            .split("## From Spring Integration", 2)[0];
    Path here = Path.of("src/test/java/io/pacekeeper/lab/curator");
    String code =
        Files.readString(here.resolve("WithCurator.java"))
            + Files.readString(here.resolve("WithPacekeeper.java"));
    String rows = page.lines().filter(line -> line.startsWith("|")).collect(Collectors.joining());

    assertThat(Stream.concat(found("(?s)```java(.*?)}?\n```", page), found("`(.*?)`", rows)))
        .hasSizeGreaterThan(15)
        .allSatisfy(quoted -> assertThat(code).containsIgnoringWhitespaces(quoted));
  }

  private static Stream<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
  }

  @ParameterizedTest
  @EnumSource(names = {"CURATOR", "PACEKEEPER"})
  void aFollowerTakesOverFromALeaderThatDies(Release release) throws Exception {
    Semaphore polls = new Semaphore(0);
    CountDownLatch interrupted = new CountDownLatch(1);
    try (ChildJvm first = release.startJvm(servers, "node1", folder)) {
      SOON.until(() -> Work.journal(folder).equals(List.of("node1")));
      SOON.until(() -> first.output().contains("it polls"));
      try (Candidate second = release.start(servers, "node2", folder)) {
        second.pollWhileSelected(() -> {
          polls.release();
          try {
            new CountDownLatch(1).await();
          } finally {
            interrupted.countDown();
          }
        });
        assertThat(second.awaitLead(1)).isFalse();
        assertThat(second.leads()).isFalse();
        assertThat(second.leader()).isEqualTo("node1");
        SOON.until(second::participants, List.of("node1", "node2")::equals);
        assertThat(polls.availablePermits()).isZero();

        first.process().destroyForcibly();

        assertThat(second.awaitLead(60)).isTrue();
        assertThat(second.leader()).isEqualTo("node2");
        assertThat(second.leads()).isTrue();
        assertThat(second.participants())
            .isEqualTo(release == Release.CURATOR ? List.of("node2") : List.of("node1", "node2"));
        SOON.until(() -> Work.journal(folder).equals(List.of("node1", "node2")));
        SOON.until(polls::tryAcquire);
      }
      SOON.until(() -> interrupted.getCount() == 0);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CURATOR", "PACEKEEPER"})
  void aLeaderAndAFollowerWithdrawAndStandAgainWithoutAnOverlap(Release release) throws Exception {
    try (Candidate first = release.start(servers, "node1", folder)) {
      assertThat(first.awaitLead(60)).isTrue();
      assertThat(first.leader()).isEqualTo("node1");
      try (Candidate second = release.start(servers, "node2", folder)) {
        SOON.until(() -> first.participants().size() == 2);
        second.withdraw();
        second.stand();
        assertThat(second.awaitLead(1)).isFalse();

        first.withdraw();
        assertThat(second.awaitLead(60)).isTrue();
        assertThat(first.leads()).isFalse();
        assertThat(second.participants().contains("node1")).isEqualTo(release != Release.CURATOR);

        first.stand();
        assertThat(first.awaitLead(1)).isFalse();
      }
      SOON.until(() -> Work.journal(folder), List.of("node1", "node2", "node1")::equals);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"CURATOR", "PACEKEEPER"})
  void onlyPacekeeperStartsAPollerAgainThatHasReturned(Release release) throws Exception {
    AtomicInteger polls = new AtomicInteger();
    try (Candidate only = release.start(servers, "node1", folder)) {
      only.pollWhileSelected(polls::incrementAndGet);
      SOON.during(ofSeconds(1))
          .until(polls::get, count -> release == Release.CURATOR ? count == 1 : count > 1);
    }
  }

  @Test
  void theOldLatchIsKeptUntilTheWorkHasEndedAlthoughItsStopYieldsToAnInterrupt() throws Exception {
    Work work =
        new Work(folder, "node1") {
          @Override
          synchronized void start() {
            super.start();
            // The interrupt comes while the snippet does not sleep.
            while (!Thread.currentThread().isInterrupted()) {
              LockSupport.park();
            }
          }

          @Override
          synchronized void stop() {
            // As with Thread.join or awaitTermination, an interrupt ends the wait for the work.
            if (!Thread.currentThread().isInterrupted()) {
              super.stop();
            }
          }
        };
    try (Candidate first = new WithPacekeeper(servers, "node1", work, true)) {
      SOON.until(() -> Work.journal(folder).size() == 1);
      try (Candidate old = Release.CURATOR.start(servers, "node2", folder)) {
        first.withdraw();

        assertThat(old.awaitLead(60)).isTrue();
        SOON.until(() -> Work.journal(folder).size() == 2);
        assertThat(Work.journal(folder)).containsExactly("node1", "node2");
      }
    }
  }

  @Test
  void theExampleMovesItsAddressAndRefusesTheWritesOfAFormerLeader() throws Exception {
    try (CuratorFramework client = Candidate.newClient(servers)) {
      FromCurator former = new FromCurator(client, "node1:8080");
      FromCurator next = new FromCurator(client, "node2:8080");
      CuratorOp order = client.transactionOp().create().forPath("/order");
      Activation old;
      try (HaNode node = lead(former)) {
        old = node.activation("leader").orElseThrow();
        assertThat(client.getData().forPath(FromCurator.ADDRESS))
            .asString(UTF_8)
            .isEqualTo("node1:8080");
      }
      SOON.until(() -> !former.isAnnounced());
      client.create().forPath(FromCurator.ADDRESS); // As a leader leaves it that has died.

      try (HaNode node = lead(next)) {
        assertThatThrownBy(() -> former.write(order))
            .isInstanceOf(KeeperException.BadVersionException.class);
        assertThatThrownBy(() -> former.isLeader(old)).hasMessageContaining("a successor");
        former.notLeader();
        next.write(order);
        assertThat(client.getData().forPath(FromCurator.ADDRESS))
            .asString(UTF_8)
            .isEqualTo("node2:8080")
            .isEqualTo(node.locate("leader").orElseThrow().published().get("address"));
      }
    }
  }

  private HaNode lead(FromCurator leader) throws InterruptedException {
    HaNode node =
        ZooKeeperNode.builder(servers)
            .cluster("shop")
            .node("node")
            .companion(Companion.OFF)
            .resource(leader)
            .join();
    assertThat(node.awaitActive("leader", ofMinutes(1))).isTrue();
    return node;
  }
}
