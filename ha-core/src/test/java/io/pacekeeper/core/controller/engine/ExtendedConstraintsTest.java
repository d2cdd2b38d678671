package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.controller.engine.TinyHosts.Trouble;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.WantedInstances;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The constraints that only administrators can make, on running nodes. */
@Tag("slow")
class ExtendedConstraintsTest {
  private static final String NOT_ON_N2 =
      "location score=-INFINITY resource-discovery=never rule #uname eq n2";

  private final TinyHosts hosts = new TinyHosts();

  @ParameterizedTest
  @ValueSource(strings = {"mandatory", "optional"})
  void aPrimaryKeepsItsAddressWhenAnotherPromotionWouldHaveToWait(String kind) {
    hosts.declare(
        database(),
        agent("address").colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED),
        agent("majority").cloned(clone -> clone.min(2)).colocate("db", Score.INFINITY));
    hosts.start("n1", "n2");
    set(
        "address",
        "constraint.o",
        "order db first-action=promote then-action=start symmetrical=false kind=" + kind);
    set(
        "db",
        "constraint.m",
        "order majority first-action=start then-action=promote symmetrical=false");

    hosts.calls.clear();
    hosts.leave("n2");
    assertThat(hosts.running).contains("address@n1");
    assertThat(hosts.calls).doesNotContain("stop address@n1");

    hosts.start("n2");
    hosts.leave("n1");
    assertThat(hosts.running).containsExactly("db@n2", "majority@n2");
    assertThat(hosts.promoted).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  void aStopWaitsForADemotion(String home) {
    hosts.declare(database(), agent("address").prefers(home, 10));
    hosts.start("n1", "n2");
    set(
        "address",
        "constraint.o",
        "order db first-action=demote then-action=stop symmetrical=false");
    hosts.troubles.put("db@n1", Trouble.SLOW);

    stopAll(true);
    assertThat(hosts.running).contains("address@" + home);

    heal();
    assertThat(hosts.running).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"plain,n1", "plain,n2", "group,n2", "clone,n2", "shards,n2"})
  void aStopWaitsForAStop(String kind, String home) {
    Resource.Builder then = service("then").prefers(home, 10);
    hosts.declare(
        service("first").prefers("n1", 10),
        switch (kind) {
          case "group" -> then.group("all", 1);
          case "clone" -> then.cloned(clone -> {});
          case "shards" -> then.shards(4);
          default -> then;
        });
    hosts.start("n1", "n2");
    set(
        kind.equals("group") ? "all" : "then",
        "constraint.o",
        "order first first-action=stop then-action=stop symmetrical=false");
    Set<String> before = Set.copyOf(hosts.running);
    hosts.troubles.put("first@n1", Trouble.SLOW);

    stopAll(true);
    assertThat(hosts.running).hasSizeGreaterThan(1).isEqualTo(before);

    heal();
    assertThat(hosts.running).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"a,b,true", "b,a,true", "a,b,false", "b,a,false"})
  void aNodeThatLeavesKeepsTheOrderOfStops(String first, String then, boolean managed) {
    hosts.declare(service("a").prefers("n1", 10), service("b").prefers("n1", 10));
    hosts.start("n2", "n1");
    set(
        then,
        "constraint.o",
        "order " + first + " first-action=stop then-action=stop symmetrical=false");
    set("a", "is-managed", String.valueOf(managed));
    set("b", "is-managed", String.valueOf(managed));
    hosts.pass(5);
    hosts.troubles.put(first + "@n1", Trouble.SLOW);

    hosts.leave("n1");
    assertThat(hosts.running).containsExactly("a@n1", "b@n1");

    heal();
    assertThat(hosts.running).noneMatch(place -> place.endsWith("n1"));
  }

  @Test
  void anOrderIsIgnoredIfTwoMovesWouldWaitForEachOther() {
    hosts.declare(service("a").prefers("n1", 10), service("b").prefers("n1", 10));
    hosts.start("n2", "n1");
    set("b", "constraint.o", "order a then-action=stop");

    hosts.leave("n1");

    assertThat(hosts.running).containsExactly("a@n2", "b@n2");
    assertThat(hosts.warnings()).anyMatch(line -> line.contains("symmetrical=false"));
  }

  @Test
  void aPromotionWaitsForAStartThatIsUnderWay() {
    hosts.declare(database(), service("disk").prefers("n2", 10));
    hosts.start("n1", "n2");
    stopAll(true);
    set("db", "constraint.o", "order disk then-action=promote");
    hosts.troubles.put("disk@n2", Trouble.SLOW);

    stopAll(false);
    assertThat(hosts.running).contains("db@n1");
    assertThat(isPromoted("n1")).isFalse();

    heal();
    assertThat(isPromoted("n1")).isTrue();
  }

  @Test
  void aStartThatFollowsAStopWaitsUntilALostHostIsFenced() {
    hosts.declare(agent("old").avoids("n1"), service("next").targetRole(TargetRole.STOPPED));
    hosts.start("n1", "n2");
    set("next", "constraint.o", "order old first-action=stop symmetrical=false");
    hosts.kill("n2", LeaseDocument.Host.UNKNOWN);

    set("next", "target-role", "Started");
    assertThat(hosts.running).containsExactly("old@n2");

    hosts.cluster.write(
        DocumentKey.lease("n2"), hosts.cluster.lease("n2").dead(LeaseDocument.Host.OFF));
    hosts.pass(3);
    assertThat(hosts.running).contains("next@n1");
  }

  @Test
  void theAddressOfALostPrimaryFollowsTheNextOne() {
    hosts.declare(
        database(),
        service("address")
            .colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED)
            .after("db", OrderKind.MANDATORY, false, Role.PROMOTED));
    hosts.start("n1", "n2");
    set(
        "address",
        "constraint.o",
        "order db first-action=demote then-action=stop symmetrical=false");

    hosts.kill("n1", LeaseDocument.Host.OFF);
    hosts.pass(5);

    assertThat(isPromoted("n2")).isTrue();
    assertThat(hosts.running).contains("address@n2");
  }

  @Test
  void oneOfSeveralIsEnoughButHasToBeThere() {
    hosts.declare(
        service("a").prefers("n2", 10),
        service("b").targetRole(TargetRole.STOPPED),
        service("app").prefers("n1", 10));
    hosts.start("n1", "n2");
    stopAll(true);
    set("app", "constraint.o", "order a,b");
    hosts.troubles.put("a@n2", Trouble.SLOW);

    stopAll(false);
    assertThat(hosts.explain("app").summary()).contains("once a has started");
    assertThat(hosts.running).isEmpty();

    heal();
    assertThat(hosts.running).containsExactly("a@n2", "app@n1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mandatory", "optional"})
  void whatNeedsOneOfSeveralIsMissedUntilAllAreDisabled(String kind) {
    hosts.declare(
        service("a").avoids("n1"), service("b").targetRole(TargetRole.STOPPED), service("app"));
    hosts.start("n1");
    stopAll(true);
    set("app", "constraint.o", "order a,b kind=" + kind);
    stopAll(false);
    assertThat(missing()).containsExactly("a", "app");

    set("a", "target-role", "Stopped");
    assertThat(missing()).isEmpty();
  }

  @Test
  void aRuleBeginsAndEndsWithItsDates() {
    hosts.declare(service("app").prefers("n1", 10));
    hosts.start("n1", "n2");
    Instant from = hosts.cluster.now().wall().truncatedTo(ChronoUnit.SECONDS).plusSeconds(5);
    set(
        "app",
        "constraint.night",
        "location score=-INFINITY rule #uname eq n1 and date in_range "
            + from
            + " to duration seconds=5");
    assertThat(hosts.running).containsExactly("app@n1");

    hosts.pass(6);
    assertThat(hosts.running).containsExactly("app@n2");
    assertThat(hosts.explain("app").toText()).contains("date in_range", "(night)");

    hosts.pass(6);
    assertThat(hosts.running).containsExactly("app@n1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {NOT_ON_N2, "location score=0 resource-discovery=exclusive rule #uname eq n1"})
  void aNodeThatMayNotProbeAGroupNeitherBlocksNorRunsIt(String constraint) {
    hosts.declare(agent("a").group("all", 1).prefers("n2", 10), agent("b").group("all", 2));
    hosts.start("n1");
    set("all", "constraint.l", constraint);
    hosts.troubles.putAll(Map.of("a@n2", Trouble.SLOW, "b@n2", Trouble.SLOW));

    hosts.start("n2");
    stopAll(true);
    stopAll(false);
    assertThat(hosts.cluster.node("n2").held).isEmpty();
    assertThat(hosts.running).containsExactly("a@n1", "b@n1");

    set("all", "constraint.l", "");
    heal();
    assertThat(hosts.running).containsExactly("a@n2", "b@n2");
  }

  @ParameterizedTest
  @EnumSource(names = {"DENIED", "SLOW"})
  void aProbeThatCannotTellBlocksNoLongerOnceItIsUnwanted(Trouble trouble) {
    hosts.declare(agent("app"));
    hosts.troubles.put("app@n2", trouble);
    hosts.start("n2", "n1");
    assertThat(hosts.running).isEmpty();

    set("app", "constraint.l", NOT_ON_N2);
    hosts.troubles.put("app@n2", Trouble.DENIED);
    hosts.pass(3);

    assertThat(hosts.running).containsExactly("app@n1");
    assertThat(hosts.punished()).isEmpty();
    assertThat(hosts.view().status().failures()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatHasRunOnThatNodeIsStoppedFirst(boolean byAnEarlierJvm) {
    hosts.declare(agent("app"));
    hosts.start("n2", "n1");
    hosts.calls.clear();
    if (byAnEarlierJvm) {
      hosts.kill("n2", LeaseDocument.Host.UNKNOWN);
    }

    set("app", "constraint.l", NOT_ON_N2);
    if (byAnEarlierJvm) {
      hosts.start("n2");
    }
    hosts.pass(3);

    assertThat(hosts.calls).containsExactly("stop app@n2", "start app@n1");
  }

  @Test
  void aRuleAdmitsAWholeGroupToAnAsymmetricCluster() {
    hosts.declare(service("a").group("all", 1), service("b").group("all", 2));
    hosts.start("n1", "n2");
    hosts.configure(config -> DeclaredProperties.set(config, "symmetric-cluster", "false"));

    set("all", "constraint.l", "location score=5 rule #uname eq n2");
    hosts.pass(3);

    assertThat(hosts.running).containsExactly("a@n2", "b@n2");
  }

  @Test
  void aPlainLocationAdmitsAWholeGroupToAnAsymmetricCluster() {
    hosts.declare(service("a").group("all", 1), service("b").group("all", 2));
    hosts.start("n1", "n2");
    hosts.configure(config -> DeclaredProperties.set(config, "symmetric-cluster", "false"));
    ResourceLocation location =
        new ResourceLocation("l", "all", LocationConstraint.onNode("n2", 5), null);
    hosts.configure(config -> config.withConstraints(List.of(location)));
    hosts.pass(3);
    assertThat(hosts.running).containsExactly("a@n2", "b@n2");
  }

  @ParameterizedTest
  @CsvSource({
    "started,date lt 2999-01-01,0",
    "promoted,date lt 2999-01-01,0",
    "started,defined x or date lt 2999-01-01,0",
    "started,not_defined x and date lt 2999-01-01,3",
    "started,not_defined x or date gt 2999-01-01,3"
  })
  void whatADateAloneStopsIsNotMissed(String role, String rule, int missed) {
    hosts.declare(database(), service("app").afterPromotion("db"));
    hosts.start("n1");
    set("db", "constraint.l", "location score=-INFINITY role=" + role + " rule " + rule);
    hosts.pass(2);
    assertThat(hosts.running).doesNotContain("app@n1");
    assertThat(missing()).hasSize(missed);
    ConfigDocument config = hosts.cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    assertThat(WantedInstances.configured("db", EffectiveResources.of(config)))
        .isEqualTo(missed == 0 ? null : 1);
  }

  @Test
  void anOrderAfterOneOfSeveralHoldsForThoseThatAreDeclared() {
    hosts.declare(service("a"), service("app"));
    hosts.start("n1");
    set("app", "constraint.o", "order a,b");
    assertThat(hosts.running).hasSize(2);
    set("a", "target-role", "Stopped");
    assertThat(hosts.running).isEmpty();
    assertThat(hosts.warnings()).anyMatch(line -> line.contains("no application declares b"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void serializedStopsWaitForWhicheverHasBegun(String slow) {
    hosts.declare(service("a"), service("b"));
    hosts.start("n1");
    set("b", "constraint.o", "order a first-action=stop then-action=stop kind=serialize");
    hosts.troubles.put(slow + "@n1", Trouble.SLOW);
    set(slow, "target-role", "Stopped");
    stopAll(true);
    assertThat(hosts.running).hasSize(2);
    heal();
    assertThat(hosts.running).isEmpty();
  }

  @Test
  void aStartWaitsForASerializedPromotionThatHasBegun() {
    hosts.declare(
        database().targetRole(TargetRole.UNPROMOTED), service("a").targetRole(TargetRole.STOPPED));
    hosts.start("n1");
    set("db", "constraint.o", "order a then-action=promote kind=serialize");
    hosts.troubles.put("db@n1", Trouble.SLOW);
    set("db", "target-role", "Started");
    set("a", "target-role", "Started");
    assertThat(hosts.running).containsExactly("db@n1");
    heal();
    assertThat(hosts.running).contains("a@n1");
  }

  @Test
  void theAlternativesOfASerializingOrderAreNotOrderedAmongThemselves() {
    hosts.declare(service("a"), service("b").after("a"), service("app"));
    hosts.start("n1");
    stopAll(true);
    set("app", "constraint.o", "order b,a kind=serialize");
    stopAll(false);
    assertThat(hosts.running).hasSize(3);
  }

  @Test
  void theStopAfterAFailedProbeKeepsAnOrderOfStops() {
    hosts.declare(agent("volume").managed(false), agent("db"));
    hosts.running.add("db@n1");
    hosts.troubles.put("volume@n1", Trouble.STALE);
    hosts.start("n1");
    set("volume", "constraint.o", "order db first-action=stop then-action=stop symmetrical=false");
    set("volume", "is-managed", "true");
    hosts.pass(12);
    assertThat(hosts.calls).isEmpty();
  }

  @Test
  void aBlockedResourceKeepsTheVolumeThatIsOneOfItsAlternatives() {
    hosts.declare(
        agent("volume").prefers("n2", 5).managed(false),
        agent("spare").managed(false),
        agent("db").colocate("volume", Score.INFINITY));
    hosts.running.addAll(List.of("volume@n1", "db@n1"));
    hosts.troubles.put("db@n1", Trouble.DENIED);
    hosts.start("n1", "n2");
    set("db", "constraint.o", "order volume,spare");
    set("volume", "is-managed", "true");
    assertThat(hosts.calls).isEmpty();
  }

  @Test
  void whatWaitsForTheMinimumOfADisabledCloneIsNotMissed() {
    hosts.declare(database(), service("disk").cloned(clone -> clone.min(1)));
    hosts.start("n1");
    stopAll(true);
    set("disk", "target-role", "Stopped");
    set("db", "constraint.o", "order disk then-action=promote kind=optional");
    stopAll(false);
    assertThat(isPromoted("n1")).isFalse();
    assertThat(missing()).isEmpty();
  }

  private List<String> missing() {
    return hosts.view().status().instances().stream()
        .filter(count -> count.missing() > 0)
        .map(count -> count.resource())
        .toList();
  }

  private boolean isPromoted(String node) {
    return hosts.state("db", node).isPossiblyPromoted();
  }

  private void heal() {
    hosts.troubles.clear();
    hosts.pass(3);
  }

  private void stopAll(boolean stopped) {
    hosts.configure(
        config -> DeclaredProperties.set(config, "stop-all-resources", String.valueOf(stopped)));
    hosts.pass(2);
  }

  private void set(String holder, String name, String value) {
    hosts.configure(
        config -> GroupSettings.of(config).withOverrides(List.of(holder), Map.of(name, value)));
  }

  private static Resource.Builder database() {
    return service("db").promotable(clone -> {}).prefers("n1", 10, Role.PROMOTED);
  }

  private static Resource.Builder service(String id) {
    return Resource.of(
        id,
        () -> {
          throw new AssertionError("these nodes call no code");
        });
  }

  private static Resource.Builder agent(String id) {
    return Resource.of(id, new AgentDefinition("ocf:test:Agent"));
  }
}
