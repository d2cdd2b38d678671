package io.pacekeeper.core.status;

import static io.pacekeeper.core.status.SampleDocuments.NOW;
import static io.pacekeeper.core.status.SampleDocuments.state;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is not active though nobody has stopped it, and is no failure. */
class IdleResourcesTest {
  private static final Map<String, io.pacekeeper.core.document.ResourceState> LEDGER_STARTED =
      Map.of("ledger", state(Phase.STARTED));

  private static Resource.Builder resource(String id) {
    return Resource.of(
        id,
        () ->
            new ResourceAgent() {
              @Override
              public void start(io.pacekeeper.api.Activation activation) {}

              @Override
              public void stop() {}
            });
  }

  @Test
  void whatNoNodeDeclaresAnyMoreIsAWarningThatNamesTheWaysOut() {
    ClusterStatus status =
        SampleDocuments.of("ledger", "search")
            .withNode("node1", LEDGER_STARTED)
            .withNode("node2")
            .view()
            .status();

    assertThat(status.health()).isEqualTo(Health.DEGRADED);
    assertThat(status.problems()).containsExactly("1 warning");
    assertThat(status.warningDetails())
        .extracting(Warning::kind)
        .containsExactly(Warning.Kind.NO_CODE);
    assertThat(status.warnings())
        .containsExactly(
            "no node has code for search: if it is not needed any more, run pk resource forget"
                + " search, or raise the version of application shop");
    assertThat(status.toText()).contains("* search  Stopped (no node has its code)\n");
  }

  private static final Application WITH_AGENT =
      new Application(
          1,
          ImmutableSortedMap.of(
              "vip",
              Resource.of("vip", new AgentDefinition("ocf:test:Agent")).build().definition()));

  private static SampleDocuments withAgentOf(String application) {
    return SampleDocuments.of()
        .with(
            DocumentKey.CONFIG,
            ConfigDocument.EMPTY.withApplications(ImmutableSortedMap.of(application, WITH_AGENT)))
        .withNode("node1");
  }

  private static void expectOutage(SampleDocuments documents) {
    ClusterStatus status = documents.view().status();
    assertThat(status.health()).isEqualTo(Health.FAILED);
    assertThat(status.instances()).extracting(InstanceCount::missing).containsExactly(1);
    assertThat(status.warnings())
        .singleElement()
        .asString()
        .startsWith("no node can run vip: install its agent");
  }

  @Test
  void whatAnAdministratorHasMadeAndNoNodeCanRunHasFailed() {
    expectOutage(withAgentOf(ConfigDocument.ADMINISTRATOR));
  }

  @Test
  void whatANodeDeclaresAndNoNodeCanRunHasFailed() {
    DocumentKey key = DocumentKey.declared("node1");
    expectOutage(
        withAgentOf("shop").with(key, Fixtures.declaredDocument("shop", WITH_AGENT, Set.of())));
    expectOutage(withAgentOf("shop").without(key));

    DeclaredDocument removed =
        Fixtures.declaredDocument("shop", WITH_AGENT.without(Set.of("vip")), Set.of());
    assertThat(withAgentOf("shop").with(key, removed).view().status().health())
        .isEqualTo(Health.DEGRADED);
  }

  @Test
  void whatANodeMayHaveCodeForThatIsAwayHasFailed() {
    ClusterStatus status =
        SampleDocuments.of("ledger", "search")
            .withNode("node1", LEDGER_STARTED)
            .with(DocumentKey.lease("node2"), SampleDocuments.lease("node2", State.DEAD))
            .with(
                DocumentKey.report("node2"),
                SampleDocuments.report("node2", SampleDocuments.CONSUMED, Map.of()))
            .view()
            .status();

    assertThat(status.health()).isEqualTo(Health.FAILED);
    assertThat(status.problems())
        .first()
        .asString()
        .startsWith("search is not active: one of: start node2; deploy its code on node1");
  }

  private static ClusterStatus withDisabled(
      String disabled, Resource.Builder cart, Resource.Builder ledger) {
    ConfigDocument config =
        new ConfigDocument(
            ClusterOptions.DEFAULTS,
            ImmutableSortedMap.of(
                "shop",
                new Application(
                    1,
                    ImmutableSortedMap.of(
                        "cart", cart.build().definition(), "ledger", ledger.build().definition()))),
            ImmutableSortedMap.of(),
            null);
    ChangeNote note = new ChangeNote("ann", "pk resource disable", NOW.minusSeconds(9));
    return SampleDocuments.of()
        .with(DocumentKey.CONFIG, config)
        .with(
            DocumentKey.DIRECTIVES,
            DirectivesDocument.EMPTY.withStopped(
                disabled, List.of(new Claim("ann", "", NOW.minusSeconds(9), null)), note))
        .withNode("node1")
        .view()
        .status();
  }

  @Test
  void whatFollowsADisabledResourceIsNoFailure() {
    List<Resource.Builder> followers =
        List.of(
            resource("ledger").after("cart"),
            resource("ledger").colocate("cart", Score.INFINITY),
            resource("ledger").after("cart").colocate("cart", Score.INFINITY));
    for (Resource.Builder follower : followers) {
      ClusterStatus status = withDisabled("cart", resource("cart"), follower);

      assertThat(status.problems()).as(follower.build().definition().toString()).isEmpty();
      assertThat(status.toText())
          .contains("* ledger  Stopped (depends on a disabled resource)\n")
          .contains("* cart    Stopped (disabled)");
    }
  }

  @Test
  void theOtherMembersOfAGroupFollowTheFirst() {
    assertThat(
            withDisabled(
                    "cart", resource("cart").group("shop", 1), resource("ledger").group("shop", 2))
                .problems())
        .isEmpty();
  }

  @Test
  void whatWouldRunWithoutADisabledResourceIsNotActive() {
    assertThat(withDisabled("cart", resource("cart"), resource("ledger")).problems())
        .containsExactly(
            "ledger is not active: if that lasts, see pk history, and the logs of the nodes");
  }
}
