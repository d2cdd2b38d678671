package io.pacekeeper.core.cib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ResourceLocation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectiveResourcesTest {
  @Test
  void theDefinitionsOfAllApplicationsAreOne() {
    EffectiveResources resources =
        EffectiveResources.of(
            config(
                ImmutableSortedMap.of(
                    "billing", application("ledger"), "shop", application("cart", "search")),
                ImmutableSortedMap.of()));

    assertThat(resources.definitions()).containsOnlyKeys("cart", "ledger", "search");
    assertThat(resources.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"after db", "with db", "colocation db influence=false"})
  void theGraphTellsWhatAnAdministratorAddedFromWhatCodeDeclares(String added) {
    ResourceDefinition web =
        Overrides.apply(ResourceDefinition.ofDefaults("web"), "constraint.own", added);
    ConfigDocument config =
        config(
            ImmutableSortedMap.of(
                "data",
                application("db"),
                "shop",
                new Application(1, ImmutableSortedMap.of("web", web))),
            ImmutableSortedMap.of("web", overrides("constraint.more", added)));

    assertThat(EffectiveResources.of(config).graph().followers("db", Edge.class).map(Edge::origin))
        .containsExactlyInAnyOrder(Edge.Origin.DEFINITION, Edge.Origin.ADMINISTRATOR);
  }

  @Test
  void aResourceOfTwoApplicationsIsTheFirstOnesAndIsNamed() {
    ResourceDefinition first = ResourceDefinition.ofDefaults("ledger");
    ResourceDefinition second = Overrides.apply(first, overrides("priority", "7"), List.of());
    EffectiveResources resources =
        EffectiveResources.of(
            config(
                ImmutableSortedMap.of(
                    "billing",
                    new Application(1, ImmutableSortedMap.of("ledger", first)),
                    "shop",
                    new Application(9, ImmutableSortedMap.of("ledger", second))),
                ImmutableSortedMap.of()));

    assertThat(resources.definitions().get("ledger")).isEqualTo(first);
    assertThat(resources.warnings())
        .extracting(Problem::text)
        .containsExactly(
            "resource ledger is declared by the applications billing and shop: that of billing"
                + " holds; rename one");
  }

  @Test
  void whatAnAdministratorChangedLiesOverTheDefinition() {
    ResourceDefinition ledger =
        onlyResource(
            "is-managed", "false",
            "maintenance", "true",
            "migration-threshold", "3",
            "priority", "10",
            "resource-stickiness", "INFINITY",
            "target-role", "Stopped");

    assertThat(ledger.managed()).isFalse();
    assertThat(ledger.maintenance()).isTrue();
    assertThat(ledger.migrationThreshold()).isEqualTo(3);
    assertThat(ledger.priority()).isEqualTo(10);
    assertThat(ledger.stickiness()).isEqualTo(Score.INFINITY);
    assertThat(ledger.targetRole()).isEqualTo(TargetRole.STOPPED);
  }

  @Test
  void anOverrideThatCannotBeReadIsSkippedAndNamed() {
    EffectiveResources resources =
        EffectiveResources.of(
            config(
                ImmutableSortedMap.of("shop", application("ledger")),
                ImmutableSortedMap.of(
                    "ledger",
                    overrides("colour", "red", "is-managed", "maybe", "priority", "5"),
                    "nobody",
                    overrides("priority", "5"))));

    assertThat(resources.definitions().get("ledger").priority()).isEqualTo(5);
    assertThat(resources.definitions().get("ledger").managed()).isTrue();
    assertThat(resources.warnings())
        .extracting(Problem::text)
        .containsExactly(
            "resource ledger: colour=red in config is ignored: it must be target-role, is-managed,"
                + " maintenance, priority, resource-stickiness, migration-threshold,"
                + " failure-timeout, allow-unhealthy-nodes, multiple-active, allow-migrate, clone-max, clone-node-max, clone-min,"
                + " interleave, ordered, promoted-max, promoted-node-max,"
                + " a limit such as"
                + " op.start.timeout, or what it takes, such as utilization.memory",
            "resource ledger: is-managed=maybe in config is ignored: it must be true or false");
  }

  private static ResourceDefinition database() {
    Duration second = Duration.ofSeconds(1);
    return Resource.whileRunning("db", () -> {})
        .promotable(c -> c.globallyUnique(true).max(4).nodeMax(2))
        .monitor(second.multipliedBy(10), second)
        .monitor(second.multipliedBy(11), second, OnFail.RESTART, Role.PROMOTED)
        .build()
        .definition();
  }

  private static ResourceDefinition changed(ResourceDefinition from, String... namesAndValues) {
    List<Problem> warnings = new ArrayList<>();
    ResourceDefinition changed = Overrides.apply(from, overrides(namesAndValues), warnings);
    assertThat(warnings).isEmpty();
    return changed;
  }

  @Test
  void anAdministratorSaysHowManyInstancesThereAreAndAreToBePromoted() {
    ResourceDefinition db =
        changed(
            database(),
            "clone-max",
            "6",
            "clone-min",
            "2",
            "clone-node-max",
            "3",
            "interleave",
            "true",
            "ordered",
            "yes",
            "promoted-max",
            "2",
            "promoted-node-max",
            "2",
            "target-role",
            "Unpromoted");

    assertThat(db.targetRole()).isEqualTo(TargetRole.UNPROMOTED);
    assertThat(db.cloning())
        .isEqualTo(
            new ClonePolicy(
                6,
                3,
                2,
                true,
                true,
                true,
                new PromotionPolicy(
                    2, 2, PromotionPolicy.DEFAULT_OPERATION, PromotionPolicy.DEFAULT_OPERATION)));
    assertThat(changed(database(), "target-role", "promoted").targetRole())
        .isEqualTo(TargetRole.PROMOTED);
  }

  @Test
  void anAdministratorLimitsPromotionsAndDemotionsAndEachMonitor() {
    ResourceDefinition db =
        changed(
            database(),
            "op.demote.timeout",
            "1m",
            "op.monitor.interval",
            "3s",
            "op.promote.on-fail",
            "demote",
            "op.promoted-monitor.on-fail",
            "demote");

    PromotionPolicy promotion = db.cloning().promotion();
    assertThat(promotion.promote())
        .isEqualTo(new OperationDefinition(Duration.ofSeconds(20), OnFail.DEMOTE));
    assertThat(promotion.demote())
        .isEqualTo(new OperationDefinition(Duration.ofMinutes(1), OnFail.RESTART));
    assertThat(db.monitors().get(0).interval()).isEqualTo(Duration.ofSeconds(3));
    assertThat(db.monitors().get(1).onFail()).isEqualTo(OnFail.DEMOTE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ledger | clone-max          | 3          | the resource is not cloned
          ledger | promoted-max       | 3          | the resource is not promotable
          ledger | op.promote.timeout | 3s         | the resource is not promotable
          ledger | target-role        | Unpromoted | its target-role names the role promoted or unpromoted, but the resource is not promotable
          ledger | op.start.on-fail   | demote     | a start cannot have on-fail=demote, which is only for promotions and for monitors with the role promoted
          db     | op.demote.on-fail  | demote     | a demotion cannot have on-fail=demote, which is only for promotions and for monitors with the role promoted
          db     | op.monitor.on-fail | demote     | a monitor without the role promoted cannot have on-fail=demote, which is only for promotions and for monitors with the role promoted
          db     | op.promote.interval | 3s        | only timeout and on-fail can be set
          db     | op.reload.timeout  | 3s         | the operations are start, stop, monitor, promoted-monitor, promote and demote
          db     | promoted-max       | 0          | promoted-max and promoted-node-max must be 1 or more, but they are 0 and 1
          db     | clone-max          | few        | it must be a whole number
          u      | clone-max          | 2000000000 | a cluster has at most 10000 numbered instances
          db     | target-role        | Master     | it must be Started or Stopped, or Promoted or Unpromoted
          ledger | op.promoted-monitor.timeout | 3s | the resource has no monitor with the role promoted, so add one to its declaration or remove this setting
          ledger | op.monitor.interval | 3s        | the resource has no monitor, so add one to its declaration or remove this setting
          twice  | op.monitor.interval | 3s        | the resource has 2 monitors, so change the right one in its declaration and remove this setting
          """)
  void whatAResourceCannotHaveIsRefused(String id, String name, String value, String why) {
    ResourceDefinition from =
        switch (id) {
          case "db" -> database();
          case "u" ->
              Resource.of("u", () -> null)
                  .cloned(clone -> clone.globallyUnique(true))
                  .build()
                  .definition();
          case "twice" ->
              Resource.of("twice", () -> null)
                  .monitor(Duration.ofSeconds(1), Duration.ofSeconds(1))
                  .monitor(Duration.ofSeconds(9), Duration.ofSeconds(1))
                  .build()
                  .definition();
          default -> ResourceDefinition.ofDefaults("ledger");
        };
    assertThatThrownBy(() -> Overrides.apply(from, name, value)).hasMessage(why);
  }

  @Test
  void aConfigurationThatCannotBeAppliedLeavesEverythingAlone() {
    ResourceLocation location =
        new ResourceLocation("l", "ledger", LocationConstraint.onNode("a", 1), Instant.EPOCH);
    ConfigDocument config =
        config(ImmutableSortedMap.of("shop", application("ledger")), ImmutableSortedMap.of())
            .withConstraints(List.of(location));
    Instant poison = null; // Nothing that can be declared is known to make it throw.
    EffectiveResources resources = EffectiveResources.of(config, DirectivesDocument.EMPTY, poison);
    assertThat(resources.definitions()).containsOnlyKeys("ledger");
    assertThat(resources.options().maintenanceMode()).isTrue();
    assertThat(resources.warnings())
        .extracting(Problem::text)
        .singleElement()
        .asString()
        .contains("config cannot be applied");
  }

  private static ResourceDefinition onlyResource(String... namesAndValues) {
    EffectiveResources resources =
        EffectiveResources.of(
            config(
                ImmutableSortedMap.of("shop", application("ledger")),
                ImmutableSortedMap.of("ledger", overrides(namesAndValues))));
    assertThat(resources.warnings()).isEmpty();
    return resources.definitions().get("ledger");
  }

  private static ResourceDefinition member(String id, int position, int cloneMax) {
    Resource.Builder builder = Resource.of(id, () -> null).group("books", position);
    return (cloneMax < 0 ? builder : builder.cloned(clone -> clone.max(cloneMax)))
        .build()
        .definition();
  }

  private static EffectiveResources of(ResourceDefinition... members) {
    ImmutableSortedMap.Builder<String, ResourceDefinition> all = ImmutableSortedMap.naturalOrder();
    for (ResourceDefinition member : members) {
      all.put(member.id(), member);
    }
    return EffectiveResources.of(
        config(
            ImmutableSortedMap.of("shop", new Application(1, all.build())),
            ImmutableSortedMap.of()));
  }

  @Test
  void aGroupOfWhichAllMembersAreClonedAlikeIsCloned() {
    EffectiveResources resources = of(member("a", 2, 3), member("b", 1, 3));

    assertThat(resources.definitions().values())
        .allMatch(one -> one.cloning() != null && one.cloning().max() == 3);
    assertThat(resources.warnings()).isEmpty();
  }

  @Test
  void whereAMemberIsNotClonedNothingOfTheGroupIs() {
    EffectiveResources resources = of(member("a", 1, 0), member("b", 2, -1));

    assertThat(resources.definitions().values()).allMatch(one -> one.cloning() == null);
    assertThat(resources.warnings())
        .extracting(Problem::text)
        .containsExactly(
            "group books has members that are cloned, but b is not: nothing of the group is"
                + " cloned; clone every member, or none");
  }

  @Test
  void aLaterMemberNeedNotRepeatTheSettingsOfTheClone() {
    assertThat(of(member("a", 1, 2), member("b", 2, 0)).warnings()).isEmpty();
  }

  @Test
  void whereMembersAreClonedInDifferentWaysTheFirstOnesHolds() {
    EffectiveResources resources = of(member("a", 2, 3), member("b", 1, 2));

    assertThat(resources.definitions().values())
        .allMatch(one -> one.cloning() != null && one.cloning().max() == 2);
    assertThat(resources.warnings())
        .extracting(Problem::text)
        .containsExactly(
            "group books has members that are cloned in different ways: what b says holds, not"
                + " what a does; let them say the same");
  }

  @Test
  void whatTiesAMemberToItsOwnClonedGroupIsIgnoredAndNamed() {
    ResourceDefinition tied =
        Resource.of("b", () -> null)
            .group("books", 2)
            .cloned(clone -> {})
            .after("a")
            .colocate("books", 5)
            .build()
            .definition();

    assertThat(of(member("a", 1, 0), tied).warnings())
        .extracting(Problem::text)
        .containsExactlyInAnyOrder(
            "resource b is colocated with books, but both are in the cloned group books;"
                + " the constraint is ignored",
            "resource b starts after a, but both are in the cloned group books;"
                + " the constraint is ignored");
  }

  private static ConfigDocument config(
      SortedMap<String, Application> applications,
      SortedMap<String, SortedMap<String, String>> overrides) {
    return new ConfigDocument(ClusterOptions.DEFAULTS, applications, overrides, null);
  }

  private static Application application(String... resources) {
    return new Application(
        1,
        ImmutableSortedMap.copyOf(
            Arrays.stream(resources)
                .collect(Collectors.toMap(Function.identity(), ResourceDefinition::ofDefaults))));
  }

  private static SortedMap<String, String> overrides(String... namesAndValues) {
    ImmutableSortedMap.Builder<String, String> overrides = ImmutableSortedMap.naturalOrder();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      overrides.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return overrides.build();
  }

  @Test
  void whatAnAdministratorSaysOfWhatAResourceTakesWins() {
    ResourceDefinition declared =
        Resource.of("ledger", () -> null)
            .utilization("memory", 512)
            .utilization("cpu", 1)
            .build()
            .definition();
    EffectiveResources resources =
        EffectiveResources.of(
            config(
                ImmutableSortedMap.of(
                    "shop", new Application(1, ImmutableSortedMap.of("ledger", declared))),
                ImmutableSortedMap.of(
                    "ledger",
                    overrides(
                        "allow-unhealthy-nodes", "true",
                        "utilization.disk", "3",
                        "utilization.memory", "100",
                        "utilization.net", "-1"))));

    assertThat(resources.definitions().get("ledger").needs())
        .isEqualTo(
            new ResourceNeeds(ImmutableSortedMap.of("cpu", 1, "disk", 3, "memory", 100), true));
    assertThat(resources.warnings())
        .extracting(Problem::text)
        .containsExactly(
            "resource ledger: utilization.net=-1 in config is ignored: net must be 0 or more, but"
                + " it is -1");
  }
}
