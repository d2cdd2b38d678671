package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Rule;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.controller.ApplicationVersion;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.ResourceLocation;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An open cluster forgets the nodes that are gone for good, and only those. */
@Tag("slow")
class ForgottenNodesTest {
  private static final Release OLD = release(service("ledger"), service("legacy"));
  private static final Release NEW = release(service("ledger"), service("search"));

  private final Deployments shop = new Deployments();

  @Test
  void aNodeThatHasLeftIsForgottenAfterHalfAMinuteAndMayReturn() {
    shop.start(OLD, "n1", "n2");
    shop.leave("n2");

    shop.pass(25);
    assertThat(shop.known()).containsExactly("n1", "n2");
    shop.pass(10);
    assertThat(shop.known()).containsExactly("n1");
    assertThat(shop.cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .anyMatch(entry -> entry.text().equals("n2 is forgotten, because it has left"));

    shop.start(OLD, "n2");
    shop.leave("n1");
    assertThat(shop.cluster.node("n2").active).containsOnlyKeys("ledger", "legacy");
  }

  @Test
  void aRolloutThatStartsEachNewNodeFirstEndsWithTheNewNodesAndServices() {
    shop.start(OLD, "old1", "old2", "old3");
    shop.pass(70);
    for (int i = 1; i <= 3; i++) {
      shop.start(NEW, "new" + i);
      shop.leave("old" + i);
    }

    shop.pass(35);
    assertThat(shop.known()).containsExactly("new1", "new2", "new3");
    assertThat(shop.inForce()).isEqualTo(NEW.resources());
  }

  @Test
  void tenReplacementsOfTheOnlyNodeLeaveOneNode() {
    shop.start(OLD, "pod0");
    shop.pass(70);
    for (int i = 1; i <= 10; i++) {
      shop.cluster.join("pod" + i, OLD.resources().toArray(ResourceDefinition[]::new));
      shop.leave("pod" + (i - 1));
    }

    shop.pass(1);
    assertThat(shop.known()).containsExactly("pod10");
    assertThat(shop.active()).containsExactly("ledger", "legacy");
  }

  @Test
  void aSingleNodeIsReplacedByOneThatWasStartedJustBeforeItLeft() {
    shop.start(OLD, "old");
    shop.pass(70);
    shop.start(NEW, "new");
    shop.leave("old");

    shop.pass(10);
    assertThat(shop.known()).containsExactly("new");
    assertThat(shop.inForce()).isEqualTo(NEW.resources());
  }

  @Test
  void aReplacementThatHasRestartedStillCounts() {
    shop.start(OLD, "old");
    shop.pass(70);
    shop.start(NEW, "new");
    shop.leave("new");
    shop.start(NEW, "new");
    shop.leave("old");
    shop.pass(10);

    assertThat(shop.known()).containsExactly("new");
  }

  @Test
  void aHostThatIsLostInItsFirstMinuteIsReplacedByALaterName() {
    shop.start(OLD, "n1");
    shop.crash("n1");
    shop.pass(70);
    shop.start(OLD, "n2");
    shop.pass(12);

    assertThat(shop.known()).containsExactly("n2");
  }

  @Test
  void theOnlyNodeWithTheCodeOfAServiceStaysUntilItIsReplaced() {
    shop.start(NEW, "n1");
    shop.start(OLD, "n2");
    shop.start(NEW, "n3");
    shop.leave("n2");
    shop.start(NEW, "anotherOfTheOthers");

    shop.pass(40);
    assertThat(shop.known()).contains("n2");
    assertThat(shop.inForce()).contains(service("legacy"));

    shop.start(OLD, "n4");
    assertThat(shop.known()).doesNotContain("n2");
  }

  @Test
  void oneMoreNodeOfAnotherKindDoesNotReplaceACrashedOne() {
    shop.start(OLD, "worker");
    shop.start(NEW, "web1");
    shop.crash("worker");
    shop.pass(10);

    shop.start(NEW, "web2");
    assertThat(shop.known()).contains("worker");
  }

  @Test
  void theReplacementOfAnotherKindOfNodeIsUsedUp() {
    shop.start(OLD, "worker");
    shop.start(NEW, "web1");
    shop.pass(70);
    shop.start(NEW, "web2");
    shop.leave("web1");

    shop.leave("worker");
    shop.pass(35);
    assertThat(shop.known()).containsExactly("web2", "worker");
  }

  @Test
  void aLostHostIsReplacedAlthoughAnOutageOfTheStorePutsOffItsRevocation() {
    shop.start(OLD, "old");
    shop.pass(70);
    shop.crash("old");
    shop.start(OLD, "new");

    shop.cluster.node("new").disconnect();
    shop.pass(20);
    shop.cluster.node("new").connect();
    shop.pass(15);

    assertThat(shop.known()).containsExactly("new");
  }

  @Test
  void aReplacementThatIsReplacedBeforeTheLossIsConfirmedStillCounts() {
    shop.start(OLD, "n1", "lost");
    shop.crash("lost");
    shop.start(OLD, "first");
    shop.leave("first");
    shop.start(OLD, "second");
    assertThat(shop.known()).containsExactly("lost", "n1", "second");

    shop.pass(10);
    assertThat(shop.known()).containsExactly("n1", "second");
  }

  static IntStream halfSeconds() {
    return IntStream.range(8, 18).map(half -> 500 * half);
  }

  @ParameterizedTest
  @MethodSource("halfSeconds")
  void aReplacementCountsWheneverItIsReplacedItself(int millis) {
    loseANodeAndReplaceItsReplacementAfter(millis);

    assertThat(shop.known()).containsExactly("n1", "second");
  }

  private void loseANodeAndReplaceItsReplacementAfter(int millis) {
    shop.start(OLD, "n1", "lost");
    shop.pass(70);
    shop.crash("lost");
    shop.start(OLD, "first");
    shop.leave("first");
    shop.cluster.pass(Duration.ofMillis(millis));
    shop.start(OLD, "second");
    shop.pass(35);
  }

  @Test
  void aReplacementThatIsKilledAndReplacedBeforeTheLossIsConfirmedStillCounts() {
    shop.start(OLD, "n1", "lost");
    shop.crash("lost");
    shop.start(OLD, "first");
    shop.crash("first");
    shop.cluster.write(
        DocumentKey.lease("first"), shop.cluster.lease("first").dead(LeaseDocument.Host.UNKNOWN));
    shop.start(OLD, "second");

    shop.pass(10);
    assertThat(shop.known()).containsExactly("n1", "second");
  }

  @Test
  void namesThatLeftBeforeTheUpgradeKeepAServiceUntilOneNewNameJoins() {
    shop.start(OLD, "old1", "old2", "old3");
    shop.start(NEW, "new1");
    for (String node : List.of("old1", "old2", "old3")) {
      shop.leave(node);
      shop.cluster.delete(DocumentKey.declared(node));
    }
    shop.pass(35);
    assertThat(shop.known()).containsExactly("new1", "old1", "old2", "old3");
    assertThat(shop.inForce()).contains(service("legacy"));

    shop.start(NEW, "new2");
    assertThat(shop.known()).containsExactly("new1", "new2");
    assertThat(shop.inForce()).isEqualTo(NEW.resources());
  }

  @Test
  void aCanaryOfAnotherReleaseNeedsNoReplacement() {
    shop.start(OLD, "n1");
    shop.start(new Release("shop", 2, NEW.resources()), "canary");
    shop.leave("canary");

    shop.pass(32);
    assertThat(shop.known()).containsExactly("n1");
    assertThat(shop.active()).containsExactly("ledger", "legacy");
  }

  @Test
  void theOnlyNodeThatDeclaresAClusterPropertyStays() {
    shop.start(OLD, "n1");
    shop.cluster.application =
        new ApplicationVersion("ops", 1, ImmutableSortedMap.of("fencing", "companion"));
    shop.cluster.join("ops1");
    shop.leave("ops1");

    shop.pass(35);
    assertThat(shop.config().options().fencing().isLeaseEnough()).isFalse();
  }

  @Test
  void eachNewNameReplacesOneCrashedNode() {
    shop.start(OLD, "n1", "n2", "n3");
    shop.crash("n1");
    shop.crash("n2");
    shop.pass(50);
    assertThat(shop.known()).containsExactly("n1", "n2", "n3");

    shop.start(OLD, "n4");
    shop.roll(OLD, "n3", "n4");
    shop.pass(40);
    assertThat(shop.known()).hasSize(3).contains("n3", "n4");

    shop.start(OLD, "n5");
    assertThat(shop.known()).containsExactly("n3", "n4", "n5");
  }

  @Test
  void aReplacementMayJoinBeforeTheLeaseOfTheCrashedNodeIsOver() {
    shop.start(OLD, "n1", "n2");
    shop.crash("n2");
    shop.pass(3);
    shop.start(OLD, "n3");

    shop.pass(15);
    assertThat(shop.known()).containsExactly("n1", "n3");
  }

  @Test
  void theOnlyNodeIsReplacedByTheOneThatFindsItDead() {
    shop.start(OLD, "n1");
    shop.pass(60);
    shop.crash("n1");
    shop.pass(20);

    shop.start(OLD, "n2");
    shop.pass(12);
    assertThat(shop.known()).containsExactly("n2");
  }

  @Test
  void aNameThatReturnsReplacesNobody() {
    shop.start(OLD, "n1", "n2", "n3");
    shop.leave("n3");
    shop.crash("n2");
    shop.pass(35);

    shop.start(OLD, "n3");
    shop.pass(10);
    assertThat(shop.known()).containsExactly("n1", "n2", "n3");
  }

  @Test
  void aChainOfCrashesUnderNewNamesLeavesNothingBehind() {
    shop.start(OLD, "n1");
    for (int i = 0; i < 5; i++) {
      shop.start(OLD, "pod" + i);
      shop.crash("pod" + i);
      shop.pass(10);
    }
    shop.start(OLD, "last");

    shop.pass(10);
    assertThat(shop.known()).containsExactly("last", "n1");
  }

  static Stream<Named<Consumer<Deployments>>> settings() {
    return Stream.of(
        Named.of(
            "standby",
            shop ->
                shop.cluster.write(
                    DocumentKey.node("n2"),
                    new NodeDocument(true, false, ImmutableSortedMap.of(), null))),
        configured("a list of nodes", it -> it.withNodes(ImmutableSortedMap.of("n1", 1, "n2", 2))),
        configured(
            "disabled",
            it ->
                it.withParticipation(ImmutableSortedMap.of("n2", new Participation(false, null)))),
        located("a location", LocationConstraint.onNode("n2", 100)),
        located("a rule", LocationConstraint.byRule(Rule.parse("#uname eq n2"), 100)),
        property("maintenance-mode"),
        property("shutdown-lock"));
  }

  private static Named<Consumer<Deployments>> configured(
      String name, UnaryOperator<ConfigDocument> change) {
    return Named.of(name, shop -> shop.configure(change));
  }

  private static Named<Consumer<Deployments>> located(String name, LocationConstraint location) {
    return configured(
        name,
        it -> it.withConstraints(List.of(new ResourceLocation("c", "ledger", location, null))));
  }

  private static Named<Consumer<Deployments>> property(String name) {
    return configured(
        name, it -> it.withOptions(ClusterProperty.of(name).set(it.options(), "true")));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void aNodeStaysIfAnAdministratorExpectsIt(Consumer<Deployments> setting) {
    shop.start(OLD, "n2", "n1");
    setting.accept(shop);
    shop.leave("n2");

    shop.pass(40);
    assertThat(shop.known()).containsExactly("n1", "n2");
  }

  @Test
  void aNodeThatHasLeftStaysIfItCouldNotTellWhatRunsOnItsHost() {
    TinyHosts hosts = new TinyHosts();
    hosts.troubles.put("address@n2", TinyHosts.Trouble.DENIED);
    hosts.declare(Resource.of("address", new AgentDefinition("ocf:test:Agent")));
    hosts.start("n1", "n2");
    hosts.leave("n2");

    hosts.pass(40);
    assertThat(hosts.cluster.store).containsKey(DocumentKey.report("n2"));
  }

  @Test
  void aNodeStaysWhileSomethingMayRunOnItsHost() {
    TinyHosts hosts = new TinyHosts();
    hosts.declare(Resource.of("address", new AgentDefinition("ocf:test:Agent")));
    hosts.start("n2");
    hosts.start("n1");
    hosts.kill("n2", Host.UNKNOWN);
    hosts.start("n3");

    hosts.pass(40);
    assertThat(hosts.running).containsExactly("address@n2");
    assertThat(hosts.cluster.store).containsKey(DocumentKey.report("n2"));
  }
}
