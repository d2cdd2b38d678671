package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a resource, group or node is called changes no decision of a live cluster, but for ties. */
class NamesAreTextTest {
  private static final int CLUSTERS =
      Integer.getInteger("clusters", Boolean.getBoolean("pacekeeper.thorough") ? 20_000 : 150);

  private static Cib cib(String text) {
    return Scenario.parse(text).cib(Comparator.naturalOrder());
  }

  /** Returns the assignment, and each action with those that it waits for. */
  private static List<String> decided(String text) {
    Transition transition = Scheduler.schedule(cib(text), Scenario.NOW);
    List<String> lines = new ArrayList<>();
    transition.assignment().forEach((id, node) -> lines.add(id + " is on " + node));
    for (Transition.Action action : transition.actions()) {
      lines.add(describe(action));
      for (Transition.Action first : transition.actions()) {
        if (action.after().contains(first.id())) {
          lines.add(describe(action) + " after " + describe(first));
        }
      }
    }
    return lines;
  }

  private static String describe(Transition.Action action) {
    return action instanceof ResourceAction it
        ? String.join(
            " ", it.operation().name().toLowerCase(Locale.ROOT), it.resource(), "on", it.node())
        : "fence " + action.node();
  }

  @Test
  @Tag("slow")
  void randomClustersAreDecidedTheSameWithAwkwardNames() {
    for (int seed = 0; seed < CLUSTERS; seed++) {
      List<String> lines = RandomCluster.withTies(seed);
      AwkwardNames names = new AwkwardNames(lines, seed);
      String plain = String.join("\n", lines);

      assertThat(decided(names.in(plain)))
          .as("seed %d:\n%s", seed, names.in(plain))
          .containsExactlyInAnyOrderElementsOf(decided(plain).stream().map(names::in).toList());
    }
  }

  @Test
  void aResourceWithADotDoesNotShareTheFailuresOfAnother() {
    assertThat(
            decided(
                """
                node n1
                resource mail-eu threshold=1
                resource mail.eu threshold=1 group=g:1
                state mail-eu n1 stopped failcount=INFINITY failed=start:restart
                """))
        .containsExactly("mail.eu is on n1", "start mail.eu on n1");
  }

  @Test
  void whatStartsAfterAGroupWithNotifyInItsNameWaitsForIt() {
    assertThat(
            decided(
                """
                node n1
                resource queue group=notify-users:1
                resource web
                after web notify-users
                """))
        .contains("start web on n1 after start queue on n1");
  }

  @Test
  void nodesWhoseNamesDifferOnlyInCaseAreTwoNodes() {
    assertThat(
            decided(
                """
                node Host
                node host
                resource db group=g:1
                state db host started
                """))
        .containsExactly("db is on host");
  }

  @Test
  void aGroupRunsBesideAResourceOfTheSameName() {
    assertThat(
            decided(
                """
                node n1
                resource db cloned
                resource disk group=db:1
                """))
        .contains("start db on n1", "start disk on n1");
  }

  @Test
  void anExplanationDoesNotTakeANameForALackOfQuorum() {
    Cib cib =
        cib(
            """
            node n1
            resource quorum-disk stopped
            resource web
            after web quorum-disk
            """);

    assertThat(Scheduler.explain(cib, "web", Scenario.NOW).toText())
        .contains("quorum-disk")
        .doesNotContain("start more nodes");
  }
}
