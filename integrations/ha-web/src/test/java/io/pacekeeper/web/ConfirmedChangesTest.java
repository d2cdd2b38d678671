package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.store.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster changes after the server has accepted a confirmation, and before it acts on it. */
@Tag("slow")
class ConfirmedChangesTest {
  private static final Duration WAIT = Duration.ofSeconds(60);

  @TempDir private static Path folder;
  @AutoClose private static Shop shop;
  private static ClusterAdmin admin;

  @BeforeAll
  static void start() {
    shop = new Shop(folder);
    admin = shop.admin.admin();
  }

  private static PageChange confirmed(JsonObject request) {
    PageChange change = new PageChange(new Session("ann", shop.admin, true), request);
    change.requireSeen(change.preview().digest());
    return change;
  }

  private static FollowedChanges.Result carryOut(PageChange change) {
    try (FollowedChanges changes = new FollowedChanges(WAIT, () -> {})) {
      String id = changes.begin(change, message -> {}).id();
      return await()
          .atMost(WAIT)
          .until(() -> changes.result(id, "ann"), result -> !result.state().equals("going"));
    }
  }

  @Test
  void aRequestThatCameLaterIsNotEnded() {
    admin.disable("mailer").ownedBy("eve").apply();
    PageChange change =
        confirmed(
            new JsonObject()
                .put("verb", "enable")
                .put("resource", "mailer")
                .put("everybody", "true"));

    admin.disable("mailer").ownedBy("max").apply();

    assertThat(carryOut(change).state()).isEqualTo("refused");
    assertThat(admin.enable("mailer").ownedBy("max").apply().messages())
        .anyMatch(message -> message.contains("still requested by eve"));
  }

  @Test
  void aDueTimeThatOpenedLaterIsNotDropped() {
    Job.Body fails =
        run -> {
          throw new IOException("no printer");
        };
    shop.node("node1").add(Job.fixedRate("report", Duration.ofDays(1), fails).catchUp(5).build());
    await().atMost(WAIT).until(() -> shop.node("node1").isActive("report"));
    awaitOpen(1);
    PageChange change =
        confirmed(new JsonObject().put("verb", "cleanup").put("resource", "report"));

    assertThatThrownBy(() -> admin.runJob("report").applyAndWait(WAIT))
        .hasMessageContaining("no printer");
    awaitOpen(2);

    assertThat(carryOut(change).problem()).contains("nothing was dropped", "from 1 to 2");
    awaitOpen(2);
  }

  private static void awaitOpen(long count) {
    await()
        .atMost(WAIT)
        .until(() ->
            shop.admin.store().checkpoints("report").stream()
                .flatMap(saved -> JobLedger.of(saved).stream())
                .anyMatch(ledger -> ledger.openCount() == count));
  }
}
