package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.SchedulerRun;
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
    List<SchedulerRun> runs = new ArrayList<>();
    new Simulation(5)
        .keep(
            (happening, world) -> {
              if (happening instanceof Happening.Scheduled scheduled) {
                runs.add(scheduled.run());
              }
            })
        .run();

    assertThat(runs).hasSizeGreaterThan(20);
    for (SchedulerRun run : runs) {
      byte[] saved = SavedInputFormat.write(new SavedInput("shop", "1.0", run));
      SavedInput read = SavedInputFormat.read(new ByteArrayInputStream(saved));
      assertThat(read.cluster()).isEqualTo("shop");
      assertThat(read.run().node()).isEqualTo(run.node());
      assertThat(read.run().order()).isEqualTo(run.order());
      assertThat(read.run().decided()).isEqualTo(run.decided());
      assertThat(Scheduler.schedule(read.run().input().cib(), read.run().input().now()))
          .isEqualTo(run.decided());
    }
  }
}
