package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.Step;
import java.util.Comparator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The corrections share one budget. */
class SearchTest {
  private static Cib cib(String text) {
    return Scenario.parse(text).cib(Comparator.naturalOrder());
  }

  @Test
  void aDecisionSaysHowOftenItHasRunTheEngine() {
    String cluster = "node node1\nnode node2\nresource a stickiness=0\nstate a node1 started\n";

    assertThat(Scheduler.schedule(cib(cluster), Scenario.NOW).enginePasses()).isOne();
    assertThat(
            Scheduler.schedule(cib(cluster + "location a node2 1000"), Scenario.NOW).enginePasses())
        .isGreaterThan(1);
  }

  @Test
  void theCheckForEndlessMovesDecidesEachStateOfAMoveOnce() {
    Cib cib =
        cib(
            """
            node node1
            node node2
            resource a stickiness=0
            location a node2 1000
            state a node1 started
            """);

    // The states are: on node1, stopped, and on node2.
    assertThat(Scheduler.schedule(cib, Scenario.NOW).enginePasses()).isEqualTo(3);
  }

  @Test
  void theMoveOfAStickyGroupThatNothingIsTiedToIsNotPlayedThrough() {
    Cib cib =
        cib(
            """
            node node1
            node node2
            resource a group=g:1
            resource b group=g:2
            location a node2 1000
            state a node1 started
            state b node1 started
            """);

    Transition transition = Scheduler.schedule(cib, Scenario.NOW);

    assertThat(transition.assignment()).containsEntry("b", "node2");
    assertThat(transition.enginePasses()).isOne();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 8})
  void whateverTheBudgetIsTheDecisionStartsWhatIsLostAndWhatIsDueAgain(int budget) {
    Cib cib =
        cib(
            """
            node node1
            node node2
            resource lost
            resource moving stickiness=0
            resource failed
            location moving node2 1000
            state moving node1 started
            state failed node1 stopped failcount=INFINITY failed=start:restart retry
            state failed node2 stopped failcount=INFINITY failed=start:restart retry
            """);
    Search search = new Search(Scenario.NOW, false, budget);

    SchedulingResult decided = search.decide(cib);

    assertThat(search.passes()).isLessThanOrEqualTo(budget);
    assertThat(decided.steps())
        .filteredOn(step -> !step.ends())
        .extracting(Step::name)
        .contains("lost", "failed");
  }
}
