package io.pacekeeper.runtime.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepeatedFailuresTest {
  private Duration now = Duration.ZERO;
  private final RepeatedFailures failures = new RepeatedFailures(() -> now.toNanos());

  @Test
  void repeatsAreSummedUpAtIntervalsThatGrowToAnHour() {
    List<Integer> sums = new ArrayList<>();
    for (; now.toMinutes() < 200; now = now.plusMinutes(1)) {
      sums.add(failures.failed("mail", "refused").repeats());
    }

    assertThat(sums).filteredOn(sum -> sum > 0).containsExactly(5, 10, 20, 40, 60, 60);
  }

  @Test
  void onlyTheFirstFewCausesAreNews() {
    assertThat(IntStream.range(0, 100).filter(n -> failures.failed("mail", "id " + n).news()))
        .hasSize(5);
  }

  @Test
  void aFailureLongAfterTheLastOneIsNews() {
    failures.failed("mail", "refused");
    now = Duration.ofHours(2);

    assertThat(failures.failed("mail", "refused").news()).isTrue();
  }
}
