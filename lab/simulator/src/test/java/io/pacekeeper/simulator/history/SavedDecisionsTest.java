package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.runtime.SavedInput;
import io.pacekeeper.simulator.Simulation;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.store.json.SavedInputFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SavedDecisionsTest {
  @Test
  void everyDecisionOfAHistoryIsTakenAgainFromWhatIsSavedOfIt() throws IOException {
    List<SchedulerDecision> decisions = new ArrayList<>();
    new Simulation(5)
        .keep((happening, world) -> {
          if (happening instanceof Happening.Scheduled scheduled) {
            decisions.add(scheduled.decision());
          }
        })
        .run();

    assertThat(decisions).hasSizeGreaterThan(20);
    for (SchedulerDecision decision : decisions) {
      byte[] saved = SavedInputFormat.write(new SavedInput("shop", "1.0", decision));
      SavedInput read = SavedInputFormat.read(new ByteArrayInputStream(saved));
      assertThat(read.cluster()).isEqualTo("shop");
      assertThat(read.decision().node()).isEqualTo(decision.node());
      assertThat(read.decision().order()).isEqualTo(decision.order());
      assertThat(read.decision().decided()).isEqualTo(decision.decided());
      assertThat(Scheduler.schedule(read.decision().input().cib(), read.decision().input().now()))
          .isEqualTo(decision.decided());
    }
  }
}
