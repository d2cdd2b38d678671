package io.pacekeeper.simulator.costs.play;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.costs.draw.Cause;
import io.pacekeeper.simulator.costs.draw.Draw;
import io.pacekeeper.simulator.costs.draw.Incident;
import io.pacekeeper.simulator.costs.draw.Runs;
import io.pacekeeper.simulator.costs.draw.Scoring;
import io.pacekeeper.simulator.costs.draw.Service;
import io.pacekeeper.simulator.costs.draw.Shape;
import io.pacekeeper.simulator.costs.draw.Tie;
import io.pacekeeper.simulator.costs.tally.Costs;
import io.pacekeeper.simulator.costs.tally.Family;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/**
 * The incidents here have costs that follow from the play alone, whatever the rules for failing
 * services are.
 */
class PlayTest {
  private static final Service SERVICE = new Service("a", Shape.SINGLE, Tie.NONE, null, null, 10);
  private static final Service JOB = new Service("b", Shape.JOB, Tie.NONE, null, null, 0);

  @Test
  void aShutdownCostsTheSecondOfTheNextStart() {
    Draw draw =
        draw(
            List.of(SERVICE),
            incident(Cause.SHUTDOWN, SERVICE, Incident.Where.ANCHORS_NODE, 10, 20));

    assertThat(Play.costsOf(draw, line -> {})).hasToString("idle.a=1");
  }

  @Test
  void aJobWhoseRunsFailForTwoMinutesMissesTwoRuns() {
    Draw draw = draw(List.of(SERVICE, JOB), incident(Cause.RUN, JOB, Incident.Where.ALL, 10, 120));

    assertThat(Play.costsOf(draw, line -> {})).hasToString("missed.b=2");
  }

  @Test
  void aCrashDuringARunCostsThatRunAndIsTheSameInEachPlay() {
    // The run begins at second 28, and takes 20 s.
    Draw draw =
        draw(List.of(SERVICE, JOB), incident(Cause.CRASH, JOB, Incident.Where.ANCHORS_NODE, 35, 5));
    List<String> first = new CopyOnWriteArrayList<>();
    List<String> second = new CopyOnWriteArrayList<>();

    Costs costs = Play.costsOf(draw, first::add);

    assertThat(costs.total(Family.INTERRUPTED)).isEqualTo(1);
    assertThat(costs.total(Family.MISSED)).isPositive();
    assertThat(Play.costsOf(draw, second::add)).isEqualTo(costs);
    assertThat(second).isEqualTo(first).anyMatch(line -> line.contains("goes down for 5 s"));
  }

  private static Incident incident(
      Cause cause, Service service, Incident.Where where, int at, int length) {
    return new Incident(cause, service, where, service, Incident.Timing.once(at, length));
  }

  private static Draw draw(List<Service> services, Incident incident) {
    return new Draw(
        List.of(0, 0), false, services, Scoring.NONE, new Runs(20, false), List.of(incident));
  }
}
