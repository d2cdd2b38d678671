package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database stops, and a colocation keeps it from starting again. */
class EndingPrerequisiteTest {
  @ParameterizedTest
  @ValueSource(strings = {"started", "stopping", "failed failed=monitor:restart failcount=1"})
  void whatStartsAfterItStaysStopped(String state) {
    Scenario scenario =
        Scenario.parse(
            """
            node node1
            resource disk
            resource mount
            resource db
            resource web
            location disk node1 -INFINITY
            after mount disk
            colocate db mount INFINITY
            after web db
            state db node1 %s
            """
                .formatted(state));

    assertThat(Scheduler.schedule(scenario.cib(String::compareTo), Scenario.NOW).actions())
        .extracting("operation")
        .doesNotContain(Operation.START);
  }
}
