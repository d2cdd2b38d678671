package io.pacekeeper.zookeeper.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.zookeeper.connection.ConnectionTrial.Finding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OutageReportTest {
  private final List<String> warnings = new ArrayList<>();
  private CompletableFuture<Finding> trial = found("refused", false);
  private final OutageReport report = new OutageReport(() -> trial, warnings::add);
  private long seconds;

  @Test
  void itWarnsAtOnceAndThenAtGrowingIntervalsOfAtMostTenMinutes() {
    pass(2_000);

    assertThat(warnings)
        .containsExactly(
            "refused",
            "refused (for 10 s now)",
            "refused (for 30 s now)",
            "refused (for 70 s now)",
            "refused (for 150 s now)",
            "refused (for 310 s now)",
            "refused (for 630 s now)",
            "refused (for 1230 s now)",
            "refused (for 1830 s now)");
  }

  @Test
  void aTrialWhoseThreadHasDiedIsFollowedByAnother() {
    trial = CompletableFuture.failedFuture(new OutOfMemoryError("planted by a test"));
    pass(10);
    trial = found("refused", false);
    pass(1);

    assertThat(warnings).containsExactly("refused (for 10 s now)");
  }

  @Test
  void theCauseStaysFreshBetweenWarnings() {
    pass(700);
    trial = found("no quorum", false);

    pass(10);

    assertThat(report.cause()).isEqualTo("no quorum");
  }

  @Test
  void aClientHasSomeTimeToConnectToAServerThatWorks() {
    trial = found("no session", true);

    pass(10);
    assertThat(warnings).isEmpty();
    pass(1);

    assertThat(warnings).containsExactly("no session (for 10 s now)");
  }

  @Test
  void aTrialThatEndsAfterTheOutageSaysNothing() {
    trial = new CompletableFuture<>();
    pass(1);

    report.end();
    trial.complete(new Finding("refused", false));

    assertThat(warnings).isEmpty();
    assertThat(report.cause()).isNull();
  }

  @Test
  void theNextOutageIsReportedAtOnce() {
    pass(700);
    report.end();
    warnings.clear();

    pass(1);

    assertThat(warnings).containsExactly("refused");
  }

  private void pass(int time) {
    for (int i = 0; i < time; i++) {
      report.look(Duration.ofSeconds(seconds++).toNanos());
    }
  }

  private static CompletableFuture<Finding> found(String text, boolean serving) {
    return CompletableFuture.completedFuture(new Finding(text, serving));
  }
}
