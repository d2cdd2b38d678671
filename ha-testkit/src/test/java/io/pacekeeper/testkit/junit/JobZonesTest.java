package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import java.time.Instant;
import java.time.ZoneId;
import java.util.TimeZone;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets the default zone")
class JobZonesTest {
  private static final String AT_00_35 = "0 35 0 * * *";

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);

  private static Resource builtIn(String zone) {
    TimeZone before = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone(zone));
    try {
      return Job.cron("job", AT_00_35, run -> {}).build();
    } finally {
      TimeZone.setDefault(before);
    }
  }

  private Instant dueAfterFailoverTo(Resource next) {
    cluster.start(node -> node.resource(builtIn("GMT+00:30")));
    cluster.awaitActive("job");
    cluster.addNode(node -> node.resource(next));
    cluster.crash("node1");
    return cluster.advanceToNextRun("job").dueTime();
  }

  @Test
  void aJobWithoutAZoneKeepsThatOfItsFirstNode() {
    assertThat(dueAfterFailoverTo(builtIn("GMT+00:25"))).isEqualTo("2026-01-01T00:05:00Z");
  }

  @Test
  void aNamedZoneReplacesIt() {
    assertThat(
            dueAfterFailoverTo(Job.cron("job", AT_00_35, ZoneId.of("+00:25"), run -> {}).build()))
        .isEqualTo("2026-01-01T00:10:00Z");
  }
}
