package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What follows a failed demotion or promotion does not depend on notifications. */
@Tag("slow")
class FailedRoleChangesTest {
  private static final Duration TIME = Duration.ofSeconds(5);

  /** After so many attempts a call works, so that an endless loop fails the test. */
  private static final int ENOUGH = 20;

  private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile String failing = "";

  private final class Service implements ResourceAgent {
    private final String id;

    Service(String id) {
      this.id = id;
    }

    @Override
    public void start(Activation activation) {
      call("start");
    }

    @Override
    public void stop() {
      call("stop");
    }

    @Override
    public void promote(Activation activation) {
      call("promote");
    }

    @Override
    public void demote() {
      call("demote");
    }

    private void call(String operation) {
      String call = operation + " " + id + "@" + TurnThreads.current().node();
      calls.add(call);
      if (call.equals(failing) && Collections.frequency(calls, call) < ENOUGH) {
        throw new IllegalStateException("no answer");
      }
    }
  }

  @AfterEach
  void close() {
    failing = "";
    cluster.close();
  }

  private Resource.Builder service(String id) {
    return Resource.of(id, () -> new Service(id));
  }

  /** Promotes on node1, with an address beside the primary and a backup away from it. */
  private void start(boolean notified, OnFail onFail, String... members) {
    OperationDefinition change = new OperationDefinition(TIME, onFail);
    cluster.start(node -> {
      for (int i = 0; i < members.length; i++) {
        Resource.Builder member =
            service(members[i])
                .promotable(clone ->
                    clone
                        .promote(change)
                        .demote(
                            onFail == OnFail.DEMOTE ? PromotionPolicy.DEFAULT_OPERATION : change))
                .monitor(Duration.ofSeconds(1), TIME, onFail, Role.PROMOTED)
                .prefers("node1", 50, Role.PROMOTED)
                .migrationThreshold(3);
        member = members.length > 1 ? member.group("all", i) : member;
        node.resource((notified ? member.notifications(TIME) : member).build());
      }
      node.resource(
          service("address")
              .colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED)
              .afterPromotion("db")
              .build());
      node.resource(
          service("backup").colocate("db", -Score.INFINITY, Role.STARTED, Role.PROMOTED).build());
    });
    cluster.advance(TIME);
    assertThat(cluster.activeOn("address")).containsExactly("node1");
    calls.clear();
  }

  @ParameterizedTest
  @CsvSource({
    "false,RESTART,db",
    "true,RESTART,db",
    "false,IGNORE,db",
    "true,IGNORE,db",
    "true,STANDBY,db",
    "false,RESTART,db proxy",
    "true,RESTART,db proxy",
    "true,RESTART,disk db"
  })
  void aStopEndsTheRoleBeforeAnotherInstanceGetsIt(boolean notified, OnFail onFail, String ids) {
    start(notified, onFail, ids.split(" ", -1));
    failing = "demote db@node1";

    cluster.node("node1").release("db");
    cluster.advance(TIME);

    assertThat(calls)
        .containsOnlyOnce(failing)
        .containsSubsequence(
            "stop address@node1",
            failing,
            "stop db@node1",
            "promote db@node2",
            "start address@node2");
    assertThat(calls.subList(0, calls.indexOf("stop db@node1")))
        .doesNotContain("start backup@node1");
  }

  @ParameterizedTest
  @CsvSource({"false,RESTART", "true,RESTART", "false,DEMOTE", "true,DEMOTE"})
  void aBrokenPrimaryRecoversWithItsDependent(boolean notified, OnFail onFail) {
    start(notified, onFail, "db");
    failing = "demote db@node1";

    cluster.node("node1").activation("db").orElseThrow().failed("broken");
    cluster.advance(TIME);

    assertThat(calls)
        .containsOnlyOnce(failing)
        .containsSubsequence(
            "stop address@node1",
            failing,
            "stop db@node1",
            "promote db@node1",
            "start address@node1");
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aBlockedInstanceIsNeitherStoppedNorReplaced(boolean notified) {
    start(notified, OnFail.BLOCK, "db");
    failing = "demote db@node1";

    cluster.node("node1").activation("db").orElseThrow().failed("broken");
    cluster.advance(TIME);

    assertThat(calls).filteredOn(call -> call.contains("db@")).containsExactly(failing);
    assertThat(cluster.node("node2").status().toText()).contains("db is blocked on node1");
  }

  @ParameterizedTest
  @CsvSource({
    "false,RESTART,db",
    "true,RESTART,db",
    "false,DEMOTE,db",
    "true,DEMOTE,db",
    "true,RESTART,db proxy",
    "true,DEMOTE,disk db"
  })
  void aFailedPromotionIsUndoneBeforeAnotherInstanceGetsTheRole(
      boolean notified, OnFail onFail, String ids) {
    start(notified, onFail, ids.split(" ", -1));
    failing = "promote db@node1";

    cluster.node("node1").activation("db").orElseThrow().failed("broken");
    cluster.advance(TIME);

    assertThat(calls)
        .containsSubsequence(failing, "demote db@node1", "promote db@node2")
        .doesNotContain("start address@node1");
    assertThat(Collections.frequency(calls, failing)).isLessThan(3);
    assertThat(cluster.activeOn("address")).containsExactly("node2");
  }
}
