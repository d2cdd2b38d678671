package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FollowedChangesTest {
  private static final Duration WAIT = Duration.ofSeconds(60);

  private final CountDownLatch mayStop = new CountDownLatch(1);
  @AutoClose private Shop shop;

  @BeforeEach
  void start(@TempDir Path folder) {
    shop = new Shop(folder);
  }

  @AfterEach
  void letItStop() {
    mayStop.countDown();
  }

  private void addSlowService() {
    Resource slow =
        Resource.whileOpen("slow", activation -> mayStop::await)
            .stickiness(100)
            .stop(Duration.ofMinutes(2), OnFail.BLOCK)
            .build();
    shop.node("node1").add(slow);
    await().atMost(WAIT).until(() -> shop.node("node1").isActive("slow"));
    shop.node("node2").add(slow);
  }

  private static PageChange change(Session session, Map<String, String> request) {
    JsonObject json = new JsonObject();
    request.forEach(json::put);
    return new PageChange(session, json);
  }

  private String begin(FollowedChanges changes, Session session, Map<String, String> request) {
    PageChange change =
        await()
            .atMost(WAIT)
            .ignoreExceptions()
            .until(
                () -> change(session, request), possible -> !possible.preview().lines().isEmpty());
    return changes.begin(change, message -> {}).id();
  }

  private FollowedChanges.Result endOf(Duration timeout, Map<String, String> request) {
    try (FollowedChanges changes = new FollowedChanges(timeout, () -> {})) {
      String id = begin(changes, new Session("ann", shop.admin, true), request);
      assertThatThrownBy(() -> changes.result(id, "bob")).isInstanceOf(Refusal.class);
      return await()
          .atMost(WAIT)
          .until(() -> changes.result(id, "ann"), result -> !result.state().equals("going"));
    }
  }

  @Test
  void aChangeThatOutlastsTheWaitHasNotFailed() {
    addSlowService();

    FollowedChanges.Result result =
        endOf(Duration.ofSeconds(1), Map.of("verb", "disable", "resource", "slow"));

    assertThat(result.state()).isEqualTo("unfinished");
    assertThat(result.problem()).contains("the request stays in force");
  }

  @Test
  void aMoveThatOutlastsTheWaitHasFailedBecauseItIsWithdrawn() {
    addSlowService();

    FollowedChanges.Result result =
        endOf(
            Duration.ofSeconds(1),
            Map.of("verb", "move", "resource", "slow", "node", "node2", "sticky", "false"));

    assertThat(result.state()).isEqualTo("failed");
    assertThat(result.problem()).contains("was withdrawn");
  }

  @Test
  void aMoveOutlastsALogout() {
    addSlowService();
    ClusterClient own =
        ZooKeeperClusterClient.builder(shop.zooKeeper.connectString())
            .cluster("shop")
            .credentials("ann", Shop.password("ann").toCharArray())
            .connect();
    Session session = new Session("ann", own, true);
    try (FollowedChanges changes = new FollowedChanges(WAIT, () -> {})) {
      Map<String, String> move =
          Map.of("verb", "move", "resource", "slow", "node", "node2", "sticky", "false");
      String id = begin(changes, session, move);

      session.end();
      mayStop.countDown();

      await().atMost(WAIT).until(() -> !changes.result(id, "ann").state().equals("going"));
      assertThat(changes.result(id, "ann").state()).isEqualTo("done");
    }
  }

  @Test
  void theEnableOfAGroupShowsWhoseRequestItWouldEnd() {
    shop.node("node1").admin().disable("payments").ownedBy("eve").applyAndWait(WAIT);
    Map<String, String> request =
        Map.of("verb", "enable", "resource", "payments", "suggestOwner", "true");

    await()
        .atMost(WAIT)
        .untilAsserted(() ->
            assertThat(change(new Session("ann", shop.admin, true), request).preview().claims())
                .extracting(PageChange.ShownClaim::owner)
                .containsExactly("eve"));
  }

  @Test
  void aMoveAfterWhichADependentCannotStartHasFailed() {
    shop.faults.put("billing@node1", "no licence");

    FollowedChanges.Result result =
        endOf(
            WAIT,
            Map.of("verb", "move", "resource", "invoices", "node", "node1", "sticky", "true"));

    assertThat(result.state()).isEqualTo("failed");
    assertThat(result.problem()).contains("billing", "node1", "no licence");
  }

  @Test
  void theEnableOfAMemberThatCannotStartYetDoesNotWaitForIt() {
    shop.node("node1").admin().disable("payments").applyAndWait(WAIT);
    Session session = new Session("ann", shop.admin, true);
    Map<String, String> enable =
        Map.of("verb", "enable", "resource", "billing", "everybody", "true");
    await().atMost(WAIT).until(() -> !change(session, enable).preview().claims().isEmpty());

    try (FollowedChanges changes = new FollowedChanges(Duration.ofHours(1), () -> {})) {
      String id = changes.begin(change(session, enable), message -> {}).id();

      await().atMost(WAIT).until(() -> changes.result(id, "ann").state().equals("done"));
    }
  }

  @Test
  void theStepsOfManyShardsAreCutInTheMiddle() {
    shop.node("node1").add(Resource.whileOpen("tenant", shard -> () -> {}).shards(16).build());
    await().atMost(WAIT).until(() -> shop.node("node1").isActive("tenant:15"));
    shop.node("node1").admin().disable("tenant").applyAndWait(WAIT);

    FollowedChanges.Result result =
        endOf(WAIT, Map.of("verb", "enable", "resource", "tenant", "everybody", "true"));

    assertThat(result.messages())
        .hasSize(11)
        .startsWith("tenant is no longer disabled")
        .contains("tenant is started")
        .anyMatch(message -> message.contains("steps left out"));
  }
}
