package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.engine.TinyHosts.Trouble;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A failed probe on one host does not keep a ticket or a disable from acting on the others. */
@Tag("slow")
class BlockedResourceEndsTest {
  private final TinyHosts hosts = new TinyHosts();

  private static Resource.Builder agent(String id) {
    return Resource.of(id, new AgentDefinition("ocf:test:Agent"));
  }

  private static Resource.Builder database() {
    return agent("db").promotable(clone -> {}).ticket("site", LossPolicy.DEMOTE);
  }

  private void runOnN1AndBlockOnN2(String blocked, Resource.Builder... resources) {
    hosts.declare(resources);
    hosts.start("n1");
    hosts.ticket("site", TicketStatus.GRANTED);
    hosts.pass(1);
    hosts.troubles.put(blocked + "@n2", Trouble.DENIED);
    hosts.start("n2");
    hosts.calls.clear();
  }

  private void end(String how, String resource, String role) {
    if (how.equals("revoke")) {
      hosts.ticket("site", TicketStatus.REVOKED);
    } else {
      hosts.override(resource, "target-role", role);
    }
    hosts.pass(1);
  }

  private Stage stage() {
    return hosts.state("db", "n1").promotion().stage();
  }

  @ParameterizedTest
  @CsvSource({
    "group,revoke", "order,revoke", "colocation,revoke",
    "group,disable", "order,disable", "colocation,disable"
  })
  void aBlockedResourceStopsWithWhatItNeeds(String tie, String how) {
    Resource.Builder address = agent("address").ticket("site", LossPolicy.STOP);
    Resource.Builder proxy = agent("proxy");
    Resource.Builder web = agent("web");
    switch (tie) {
      case "group" -> {
        address.group("all", 0);
        proxy.group("all", 1);
        web.group("all", 2);
      }
      case "order" -> {
        proxy.after("address");
        web.after("proxy");
      }
      default -> {
        proxy.colocate("address", Score.INFINITY);
        web.colocate("proxy", Score.INFINITY);
      }
    }
    runOnN1AndBlockOnN2("web", address, proxy, web);
    assertThat(hosts.running).hasSize(3);

    end(how, "address", "Stopped");

    assertThat(hosts.running).isEmpty();
  }

  @Test
  void itStaysIfWhatItNeedsIsFrozen() {
    runOnN1AndBlockOnN2(
        "web",
        agent("address").ticket("site", LossPolicy.FREEZE),
        agent("web").after("address").prefers("n2", 100));

    end("revoke", "address", "Stopped");

    assertThat(hosts.calls).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"revoke", "disable"})
  void aBlockedCloneIsDemotedAndNeitherStartedNorStopped(String how) {
    runOnN1AndBlockOnN2("db", database());
    assertThat(stage()).isEqualTo(Stage.PROMOTED);

    end(how, "db", "Unpromoted");

    assertThat(stage()).isEqualTo(Stage.UNPROMOTED);
    assertThat(hosts.calls).isEmpty();
  }

  @Test
  void theDecisionThatDemotesItStartsNoInstanceOnTheHostThatCannotTell() {
    runOnN1AndBlockOnN2("db", database());
    Cib revoked = hosts.view().cib().withTicket("site", TicketStatus.REVOKED);

    assertThat(Scheduler.schedule(revoked, hosts.view().now()).actions())
        .extracting(action -> ((ResourceAction) action).operation())
        .containsExactly(Operation.DEMOTE);
  }

  @Test
  void itIsNotPromotedAgainWhileItIsBlocked() {
    runOnN1AndBlockOnN2("db", database());
    end("revoke", "db", "Unpromoted");

    hosts.ticket("site", TicketStatus.GRANTED);

    assertThat(stage()).isEqualTo(Stage.UNPROMOTED);
  }

  @Test
  void aBlockedResourceStopsWithThePromotionThatItNeeds() {
    runOnN1AndBlockOnN2(
        "address",
        database(),
        agent("address")
            .afterPromotion("db")
            .colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED));

    end("revoke", "db", "Unpromoted");

    assertThat(hosts.calls).containsExactly("stop address@n1");
    assertThat(stage()).isEqualTo(Stage.UNPROMOTED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "order a,b;0",
        "order a,c;1",
        "order a then-action=promote;1",
        "order a first-action=stop then-action=stop;1"
      })
  void anExtendedOrderKeepsNothingRunningWithoutItsTicket(String order, int left) {
    runOnN1AndBlockOnN2(
        "db",
        agent("a").ticket("site", LossPolicy.STOP),
        agent("b").ticket("site", LossPolicy.STOP),
        agent("c").avoids("n2"),
        agent("db").promotable(clone -> {}));
    hosts.override("db", "constraint.o", order);

    end("revoke", "a", "Stopped");

    assertThat(hosts.running)
        .containsExactlyElementsOf(left == 0 ? List.of("c@n1") : List.of("c@n1", "db@n1"));
  }
}
