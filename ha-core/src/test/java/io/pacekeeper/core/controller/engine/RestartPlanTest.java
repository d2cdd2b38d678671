package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.RestartResource;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import java.time.ZoneOffset;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestartPlanTest {
  private final Deployments shop = new Deployments();
  private final Requester ann = new Requester("ann", "a test", null, "id", ZoneOffset.UTC, null);

  @BeforeEach
  void start() {
    shop.start(release(service("ledger")), "n1");
  }

  private static Document written(Plan plan) {
    Transaction.Step step = plan.writes().get(0);
    return step instanceof Transaction.Set set
        ? set.document()
        : ((Transaction.Create) step).document();
  }

  @Test
  void aCallerWhoSawNeitherTheAnswerNorTheStopStillSucceeds() {
    Plan plan = new RestartResource("ledger").plan(shop.view(), ann);
    assertThat(plan.isWrittenIn(shop.view())).isFalse();

    shop.cluster.write(DocumentKey.DIRECTIVES, written(plan));
    shop.pass(1);

    assertThat(plan.isWrittenIn(shop.view())).isTrue();
    assertThat(plan.goal().reached()).accepts(shop.view());
    Plan start = plan.next().plan(shop.view(), ann);
    assertThat(start.writes()).isEmpty();
    assertThat(start.goal().reached()).accepts(shop.view());
  }

  @Test
  void theOldInstanceIsKnownBeforehandAndSoIsNoNews() {
    Plan plan = new RestartResource("ledger").plan(shop.view(), ann);

    assertThat(plan.goal().progress().apply(shop.view())).containsValue("ledger: started on n1");
  }

  @Test
  void aRequestThatEndsBeforeTheStopIsNoSuccess() {
    Plan plan = new RestartResource("ledger").plan(shop.view(), ann);

    assertThatThrownBy(() -> plan.next().plan(shop.view(), ann))
        .hasMessageStartingWith("ledger was not restarted on n1");
  }
}
