package io.pacekeeper.core.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DecisionRequestsTest {
  private static final Cib CIB =
      Fixtures.cib(ClusterOptions.DEFAULTS, new TreeMap<>(), new TreeMap<>());
  private static final Cib OTHER = CIB.withOptions(CIB.options().withMaintenanceMode(true));
  private static final Moment NOW = new Moment(0, Instant.EPOCH);
  private static final Effect.Decide REQUEST = new Effect.Decide(CIB, Instant.EPOCH, false);
  private static final Transition FOR_A_MINUTE =
      new Transition(List.of(), new TreeMap<>(), Instant.ofEpochSecond(60));

  private final Outbox out = new Outbox("n1", new DocumentCache());
  private final DecisionRequests requests =
      new DecisionRequests(out, LeaseOptions.ofLength(Duration.ofSeconds(8)), () -> false, false);

  private Input.Decided get(Cib cib, long second) {
    return requests.get(cib, Instant.ofEpochSecond(second), NOW);
  }

  @Test
  void aDecisionHoldsOnlyForItsInputAndItsTime() {
    Input.Decided answer = new Input.Decided(REQUEST, FOR_A_MINUTE, null);
    get(CIB, 0);
    requests.answered(answer);

    assertThat(get(CIB, 59)).isSameAs(answer);
    assertThat(get(OTHER, 0)).isNull();
    assertThat(get(CIB, 60)).isNull();
    assertThat(get(CIB, -1)).isNull();
  }

  @Test
  void oneDecisionIsUnderWayAtATimeAndOnlyItsAnswerCounts() {
    get(CIB, 0);
    get(OTHER, 0);
    Effect.Decide forPlan = new Effect.Decide(CIB, Instant.EPOCH, true);

    assertThat(out.drain()).containsExactly(REQUEST);
    assertThat(requests.answered(new Input.Decided(forPlan, FOR_A_MINUTE, null))).isFalse();
    assertThat(requests.isUnderWay()).isTrue();
  }

  @Test
  void aDecisionThatFailedIsTriedAgain() {
    Input.Decided failure = new Input.Decided(REQUEST, null, new StackOverflowError());
    get(CIB, 0);
    requests.answered(failure);

    assertThat(get(CIB, 0)).isSameAs(failure);
    assertThat(get(CIB, 0)).isNull();
    assertThat(out.drain()).containsExactly(REQUEST, REQUEST);
  }
}
