package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.TinyPeers.monitored;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.core.admin.ConfirmDead;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.NodeConfirmations;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands mean the same with peers as without. */
@Tag("slow")
class CommandsWithPeersTest {
  private final TinyPeers peers =
      new TinyPeers(
          5,
          List.of(
              monitored("db").prefers("n5", 100),
              monitored("site").prefers("n4", 100).ticket("here", LossPolicy.FENCE)));

  @Test
  void nothingBeginsOnANodeWithoutTheStoreOnceMaintenanceIsConfirmed() {
    peers.node("n5").disconnect();
    peers.configure(config -> DeclaredProperties.set(config, "maintenance-mode", "true"));
    awaitConfirmations();
    List<Operation> calls = new ArrayList<>();
    peers.node("n5").service =
        call -> {
          calls.add(call.operation());
          return null;
        };
    peers.pass(25);

    assertThat(calls).isEmpty();
  }

  @Test
  void aCommandThatForbidsOnlyStartsDoesNotWaitForPromises() {
    peers.node("n5").disconnect();
    peers.configure(config -> DeclaredProperties.set(config, "stop-all-resources", "true"));
    awaitConfirmations();

    assertThat(peers.node("n5").active).containsKey("db");
  }

  @Test
  void aRevokedTicketHasTheHostSwitchedOff() {
    FencingDefinition fencing =
        FencingDefinition.of(List.of(FencingDeviceDefinition.builder("ipmi").build()), List.of());
    TreeMap<String, ConfigDocument.Application> all = new TreeMap<>(peers.config().applications());
    all.put(
        ConfigDocument.ADMINISTRATOR, new ConfigDocument.Application(1, new TreeMap<>(), fencing));
    peers.configure(
        config -> config.withApplications(all).withTicket("here", TicketStatus.GRANTED));
    peers.node("n4").holdsOperations = true;

    peers.configure(config -> config.withTicket("here", TicketStatus.REVOKED));

    assertThat(peers.node("n1").fences).hasSize(1);
  }

  @Test
  void theOutageLimitDoesNotDelayTheConfirmationOfADeletedLease() {
    peers.lose("n5");
    peers.cluster.delete(DocumentKey.lease("n5"));
    peers.pass(3);

    assertThat(new ConfirmDead("n5").watchFor(peers.view())).isLessThan(Duration.ofSeconds(16));
  }

  private void awaitConfirmations() {
    TinyCluster cluster = peers.cluster;
    long begun = cluster.nanos;
    NodeConfirmations nodes = new NodeConfirmations(cluster.store.values(), node -> true);
    while (true) {
      nodes.update(cluster.store.values(), cluster.nanos, cluster.nanos, cluster.now().wall());
      if (nodes.open().isEmpty()) {
        return;
      }
      assertThat(Duration.ofNanos(cluster.nanos - begun)).isLessThan(nodes.maxLease());
      peers.pass(0.5);
    }
  }

  @Test
  void aNodeThatTheDcStillHearsIsNotConfirmedDead() {
    Requester ann = new Requester("ann", "a test", null, "id", ZoneOffset.UTC, null);
    peers.cutOff("n5");
    peers.pass(5);
    ConfirmDead confirm = new ConfirmDead("n5");

    assertThatThrownBy(
            () -> {
              Verb afterWatch = confirm.plan(peers.view(), ann).next();
              peers.cluster.pass(confirm.watchFor(peers.view()));
              afterWatch.plan(peers.view(), ann);
            })
        .hasMessageContaining("nothing was confirmed");
  }

  @Test
  void codeCanRaiseMaxLeaseAboveTheOutageLimit() {
    TreeMap<String, ConfigDocument.Application> all = new TreeMap<>(peers.config().applications());
    all.put(
        "other",
        new ConfigDocument.Application(
            1,
            new TreeMap<>(),
            FencingDefinition.NONE,
            new TreeMap<>(Map.of("max-lease", "30min"))));

    assertThat(DeclaredProperties.apply(peers.config(), all).options().maxLease())
        .isEqualTo(Duration.ofMinutes(30));
  }

  @Test
  void aNodeThatIsLostWithItsWitnessesCanBeConfirmedDead() {
    Requester ann = new Requester("ann", "a test", null, "id", ZoneOffset.UTC, null);
    List.of("n1", "n2", "n3").forEach(node -> peers.node(node).kill());
    ConfirmDead confirm = new ConfirmDead("n1");
    Verb afterWatch = confirm.plan(peers.view(), ann).next();
    peers.cluster.pass(confirm.watchFor(peers.view()));

    assertThat(afterWatch.plan(peers.view(), ann).writes())
        .extracting(Transaction.Step::key)
        .contains(DocumentKey.lease("n1"));
  }
}
