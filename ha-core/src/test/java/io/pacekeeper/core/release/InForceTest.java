package io.pacekeeper.core.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.cib.InstanceLimit;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.release.Declaration.Presence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is in force follows from the configuration and the declarations of the nodes alone. */
class InForceTest {
  private static final ResourceDefinition API = service("api", it -> it);
  private static final ResourceDefinition NEW_API = service("api", it -> it.priority(5));
  private static final ResourceDefinition JOB = service("job", it -> it);
  private static final ResourceDefinition MAIL = service("mail", it -> it);
  private static final List<String> IDS = List.of("a", "b", "c", "d");

  private ConfigDocument config = ConfigDocument.EMPTY;
  private Set<String> active = Set.of();

  private static ResourceDefinition service(String id, UnaryOperator<Resource.Builder> settings) {
    return settings.apply(Resource.whileOpen(id, activation -> () -> {})).build().definition();
  }

  private static ResourceDefinition member(String id, int position) {
    return service(id, it -> it.group("g", position));
  }

  private static ResourceDefinition shards(String id, int max) {
    return service(id, it -> it.cloned(c -> c.globallyUnique(true).max(max).nodeMax(max)));
  }

  private static Application release(long version, ResourceDefinition... services) {
    SortedMap<String, ResourceDefinition> byId = new TreeMap<>();
    List.of(services).forEach(service -> byId.put(service.id(), service));
    return new Application(version, byId);
  }

  private static Application with(Application release, String property, String value) {
    return new Application(
        release.version(),
        release.resources(),
        release.fencing(),
        ImmutableSortedMap.of(property, value));
  }

  private static Application fencing(String device, int attempts, FencingTopology topology) {
    return new Application(
        1,
        new TreeMap<>(),
        FencingDefinition.of(
            List.of(FencingDeviceDefinition.builder(device).attempts(attempts).build()),
            List.of(topology.level(device))));
  }

  private static Declaration up(Application release) {
    return up("shop", release);
  }

  private static Declaration up(String application, Application release) {
    return Declaration.ofRunning(Fixtures.declaredDocument(application, release, Set.of()));
  }

  private static Declaration idle(Application release) {
    return new Declaration(
        Fixtures.declaredDocument("shop", release, Set.of()), Presence.IDLE, true);
  }

  private static Declaration lost(Application release) {
    return new Declaration(
        Fixtures.declaredDocument("shop", release, Set.of()), Presence.LOST, false);
  }

  /** Returns what is in force of the application {@code shop} with these nodes. */
  private Application nodes(Declaration... nodes) {
    config = next(List.of(nodes));
    return config.applications().get("shop");
  }

  private ConfigDocument next(List<Declaration> nodes) {
    return config.withApplications(
        InForce.of(
                config,
                nodes,
                active,
                active.contains("a") ? Set.of("g") : Set.of(),
                Set.of(),
                StoredCheckpoints.NONE)
            .applications());
  }

  @Test
  void whatIsInForceKeepsItsRoomFromASmallerAddition() {
    nodes(up(release(1, shards("big", 9_000))));

    Application next =
        nodes(up(release(2, shards("big", 9_000), shards("a", 1_001), shards("b", 1_000))));

    assertThat(next.resources()).containsOnlyKeys("big", "b");
    assertThat(next.refused()).containsOnlyKeys("a");
  }

  @Test
  void aGroupBeyondTheLimitIsRefusedWhole() {
    Application next =
        nodes(
            up(
                release(
                    1,
                    service("a", it -> it.shards(6_000).group("g", 1)),
                    service("b", it -> it.shards(6_000).group("g", 2)),
                    service("c", it -> it.after("g")),
                    API)));

    assertThat(next.resources()).containsOnlyKeys("api");
    assertThat(next.refused().get("c")).startsWith("g needs 12000 more");
  }

  @Test
  void aRefusedCloneGrowsWhenThereIsRoom() {
    nodes(up(release(1, shards("a", 10), shards("b", 9_000))));
    Application alone = release(2, shards("a", 2_000));

    assertThat(nodes(up(release(2, shards("a", 2_000), shards("b", 9_000)))).resources())
        .containsValue(shards("a", 10));
    nodes(up(alone));
    assertThat(nodes(up(alone))).isEqualTo(alone);
  }

  @Test
  void theNumberOfAnAdministratorCountsForTheLimit() {
    config =
        config.withOverrides(ImmutableSortedMap.of("a", ImmutableSortedMap.of("clone-max", "5")));
    Application release = release(1, shards("a", 20_000));

    assertThat(nodes(up(release))).isEqualTo(release);
  }

  @Test
  void whatAnOlderClusterAcceptedBeyondTheLimitStays() {
    config =
        config.withApplications(ImmutableSortedMap.of("shop", release(1, shards("a", 20_000))));
    Application next = release(2, shards("a", 20_000), API);

    assertThat(nodes(up(next))).isEqualTo(next);
  }

  @Test
  void anIdleReleaseGivesWayOnlyToOneThatCanRunServices() {
    Application old = release(1, API);
    Application next = release(2, NEW_API);

    assertThat(nodes(idle(old), idle(next), up(release(1)))).isEqualTo(next);
    assertThat(nodes(up(old), idle(next))).isEqualTo(old);
  }

  @Test
  void anIdleNodeBringsWhatFencesIt() {
    Application next = with(release(2, NEW_API), "max-lease", "5m");

    assertThat(nodes(up(release(1, API)), idle(next)))
        .isEqualTo(with(release(1, API), "max-lease", "5m"));
  }

  @Test
  void nodesThatDeclareNothingChangeNothing() {
    assertThat(nodes(up(release(1)))).isNull();
  }

  @Test
  void nodesOfOneReleaseMayHaveDifferentServicesThatAreTied() {
    ResourceDefinition job = service("job", it -> it.after("api"));

    assertThat(nodes(up(release(1, API)), up(release(1, job)))).isEqualTo(release(1, API, job));
  }

  @Test
  void ofAnotherReleaseOnlyIndependentServicesAreAdded() {
    ResourceDefinition job = service("job", it -> it.after("api"));
    nodes(up(release(1, API)));

    assertThat(nodes(up(release(1, NEW_API, job, MAIL)), up(release(1, API))))
        .isEqualTo(release(1, API, MAIL));
  }

  @Test
  void aNewMemberOfAGroupWaitsForTheLastNode() {
    Application old = release(1, member("pool", 1), member("api", 2));
    Application next = release(1, member("pool2", 1), member("api", 2));
    nodes(up(old));

    assertThat(nodes(up(next), up(old))).isEqualTo(old);
    assertThat(nodes(up(next), up(next))).isEqualTo(next);
  }

  @Test
  void aNewMemberOfAGroupWaitsForTheLastNodeWhenTheReleaseRenamesTheApplication() {
    Application old = release(1, member("pool", 1), member("api", 2));
    Application next = release(1, member("pool2", 1), member("api", 2));
    nodes(up(old));

    nodes(up("billing", next), up(old));
    assertThat(config.applications()).isEqualTo(Map.of("shop", old));
    assertThat(
            new Differences(config, Fixtures.declaredDocument("billing", next, Set.of())).notice())
        .contains("declares api, pool2 differently", "a node of another application has api");
    nodes(up("billing", next));
    assertThat(config.applications()).isEqualTo(Map.of("billing", next));
  }

  @Test
  void aServiceThatOnlyTheWaitingReleaseHasGoesOn() {
    ResourceDefinition job = service("job", it -> it.after("api"));
    nodes(up(release(1, API)), up(release(1, API, job)));

    assertThat(nodes(up(release(1, API)), up(release(1, NEW_API, job))))
        .isEqualTo(release(1, API, job));
  }

  @Test
  void aNewPropertyWaitsForNodesWithTheSameServices() {
    Application next = with(release(1, API), "min-members", "3");
    nodes(up(release(1, API)));

    assertThat(nodes(up(next), up(release(1, API))).properties()).isEmpty();
    assertThat(nodes(up(next), up(release(1, JOB))).properties()).containsKey("min-members");
  }

  @Test
  void thePropertiesOfALostNodeStayUnlessAnotherStandsInForIt() {
    Application worker = with(release(1, JOB), "min-members", "3");
    nodes(up(worker));

    assertThat(nodes(lost(worker), up(release(1, API))).properties()).containsKey("min-members");
    assertThat(nodes(lost(worker), up(release(1, API, JOB))).properties()).isEmpty();
  }

  @Test
  void aLostNodeNeedsTheProofThatItDeclared() {
    Application old = with(release(1, API), "fencing", "lease");
    Application canary = with(release(2, API), "fencing", "device");
    Declaration unconfirmed =
        new Declaration(Fixtures.declaredDocument("shop", canary, Set.of()), Presence.LOST, true);
    nodes(up(old), up(canary));

    assertThat(nodes(up(old), unconfirmed)).isEqualTo(with(old, "fencing", "device"));
    assertThat(nodes(up(old), lost(canary))).isEqualTo(old);
  }

  @Test
  void aLostNodeDoesNotBringBackWhatAnAdministratorHasForgotten() {
    nodes(up(release(1, API)), up(release(1, JOB)));
    config = config.without("job");

    assertThat(nodes(up(release(1, API)), lost(release(1, JOB)))).isEqualTo(release(1, API));
    assertThat(nodes(up(release(1, API)), up(release(1, JOB)))).isEqualTo(release(1, API, JOB));
  }

  @Test
  void anotherKindAndWhatIsTiedToItWaitUntilTheServiceHasStopped() {
    Application next = release(2, service("api", it -> it.after("job")), shards("job", 4), MAIL);
    nodes(up(release(1, API, JOB)));

    active = Set.of("api", "job");
    assertThat(nodes(up(release(1, API, JOB)), up(next)))
        .isEqualTo(release(2, API, JOB, MAIL).withholding(Set.of("job")));
    active = Set.of("api", "mail");
    assertThat(nodes(up(release(1, API, JOB)), up(next))).isEqualTo(next);
  }

  @Test
  void aClonedMemberWaitsWhenItsGroupStopsBeingCloned() {
    ResourceDefinition api = service("api", it -> it.group("g", 2).cloned(c -> {}));
    nodes(up(release(1, api)));

    active = Set.of("api");
    assertThat(nodes(up(release(2, member("pool", 1), api))))
        .isEqualTo(release(2, api, service("pool", it -> it)).withholding(Set.of("api", "pool")));
  }

  @Test
  void aRemovedServiceKeepsItsKindUntilItHasStopped() {
    nodes(up(release(1, API, JOB)));
    active = Set.of("job");
    nodes(up(release(1, API, JOB)), up(release(2, API)));

    assertThat(nodes(up(release(2, API)), up(release(2, shards("job", 2)))))
        .isEqualTo(release(2, API, JOB).withholding(Set.of("job")));
  }

  @Test
  void aRollbackRestoresTheNumberAlsoAfterTheOnlyWorkerWasDownForLong() {
    Application worker = release(2, shards("job", 4));
    nodes(up(release(2, API)), up(worker));
    nodes(up(release(1, API)), lost(worker));

    assertThat(nodes(up(release(1, API)), up(release(1, shards("job", 2)))))
        .isEqualTo(release(1, API, shards("job", 2)));
  }

  @Test
  void aRollbackThatAwaitsAStopStillWantsTheServiceOfALostNode() {
    Application web = release(1, service("job", it -> it.after("mail")));
    nodes(up(web), lost(release(1, MAIL)), up(release(2, shards("job", 2))));
    active = Set.of("job");
    nodes(up(web), lost(release(1, MAIL)));

    active = Set.of();

    assertThat(nodes(up(web), lost(release(1, MAIL))).resources()).containsOnlyKeys("job", "mail");
  }

  @Test
  void anotherApplicationIsLeftAlone() {
    nodes(up("bank", release(7, API)), up(release(1, JOB)));
    nodes(up("bank", release(7, API)), up(release(2)));

    assertThat(config.applications())
        .isEqualTo(Map.of("bank", release(7, API), "shop", release(2)));
  }

  @Test
  void nodesAddTheirFencingDevicesAndOneThatDiffersIsNamed() {
    Application first = fencing("ipmi", 1, FencingTopology.forNode("n1"));
    Application second = fencing("pdu", 1, FencingTopology.forNodesLike("n.*"));
    Application changed = fencing("ipmi", 2, FencingTopology.forNode("n1"));
    FencingDefinition both = nodes(up(first), up(second)).fencing();
    assertThat(both.devices()).containsOnlyKeys("ipmi", "pdu");
    assertThat(both.topologies()).hasSize(2);

    assertThat(nodes(up(changed), up(first), up(second)).fencing()).isEqualTo(both);
    assertThat(
            new Differences(config, Fixtures.declaredDocument("shop", changed, Set.of())).notice())
        .startsWith("this node declares fencing device ipmi differently");
  }

  @Test
  @Tag("slow")
  void whateverNodesDeclareNothingActiveChangesItsKindAndTheChoiceComesToRest() {
    int seeds = Boolean.getBoolean("pacekeeper.thorough") ? 3_000 : 300;
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(seed);
      config = ConfigDocument.EMPTY;
      List<Declaration> nodes = new ArrayList<>();
      for (int change = 0; change < 8; change++) {
        changeANode(nodes, random);
        active = Set.copyOf(IDS.stream().filter(id -> random.nextBoolean()).toList());
        Map<String, ResourceKind> before = kindsOfActive();
        for (int round = 0; round < 3; round++) {
          config = next(nodes);
          assertThat(kindsOfActive()).as("seed %s", seed).containsAllEntriesOf(before);
          assertThat(InstanceLimit.wanted(config).values().stream().mapToInt(one -> one).sum())
              .as("instances, seed %s", seed)
              .isLessThanOrEqualTo(10_000);
        }
        assertThat(next(nodes)).as("seed %s", seed).isEqualTo(config);
      }
    }
  }

  private Map<String, ResourceKind> kindsOfActive() {
    Map<String, ResourceKind> kinds = new HashMap<>();
    for (Application application : config.applications().values()) {
      application.resources().forEach((id, one) -> kinds.putIfAbsent(id, ResourceKind.of(one)));
    }
    kinds.keySet().retainAll(active);
    return kinds;
  }

  private static void changeANode(List<Declaration> nodes, Random random) {
    Declaration former = nodes.size() < 3 ? null : nodes.remove(random.nextInt(nodes.size()));
    Declaration next =
        former != null && random.nextInt(3) == 0
            ? new Declaration(
                random.nextInt(8) == 0 ? null : former.document(),
                List.of(Presence.values()).get(random.nextInt(4)),
                random.nextBoolean())
            : up(random.nextInt(6) == 0 ? "bank" : "shop", anyRelease(random));
    nodes.add(random.nextInt(nodes.size() + 1), next);
  }

  private static Application anyRelease(Random random) {
    Application release =
        release(
            1 + random.nextInt(4) / 3,
            IDS.stream()
                .filter(id -> random.nextInt(3) > 0)
                .map(id -> service(id, it -> anySettings(it, id, random)))
                .toArray(ResourceDefinition[]::new));
    return random.nextInt(4) == 0 ? with(release, "min-members", "" + random.nextInt(2)) : release;
  }

  private static Resource.Builder anySettings(Resource.Builder it, String id, Random random) {
    return switch (random.nextInt(12)) {
      case 0 -> it.cloned(c -> {});
      case 1 -> it.cloned(c -> c.globallyUnique(true).max(2 + random.nextInt(2)));
      case 2, 3 -> it.group("g", IDS.indexOf(id));
      case 4 -> it.group("g", IDS.indexOf(id)).cloned(c -> {});
      case 5 -> it.after(id.equals("a") ? "g" : "a");
      case 6 -> it.shards(3_000 * (1 + random.nextInt(2)), 3_000 * random.nextInt(3));
      default -> it;
    };
  }
}
