package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.RestartResource;
import io.pacekeeper.core.status.ClusterView;
import java.time.ZoneOffset;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RestartPlanTest {
  @Test
  void theRemedyForARestartThatWasNotUndoneEndsOnlyTheRequestOfItsCaller() {
    Deployments shop = new Deployments();
    shop.start(release(service("ledger")), "n1");
    ClusterView view = ClusterView.of(shop.cluster.store.values(), shop.cluster.now().wall());
    Requester ann = new Requester("ann", "a test", null, "id", ZoneOffset.UTC, null);

    Plan plan = new RestartResource("ledger").plan(view, ann);

    assertThat(Objects.requireNonNull(plan.undo()).leftover())
        .endsWith("start it with pk resource enable ledger --owner 'restart by ann'");
  }
}
