package io.pacekeeper.benchmarks.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.benchmarks.features.Rows.Figure;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class TableTest {
  private static final List<Integer> SIZES = List.of(10, 100, 1000);

  private final Table table = new Table(SIZES);

  private String line(boolean reads, double... millis) {
    for (int i = 0; i < millis.length; i++) {
      table.add("store", SIZES.get(i), new Figure("row", reads, millis[i]));
    }
    return table.lines().get(2);
  }

  @Test
  void aRowMayCostFifteenTimesAsMuchForTenTimesTheSize() {
    assertThat(line(true, 2, 30, 450)).isEqualTo("| row | store | 2.0 | 30.0 | 450 |  |");
    assertThat(table.hasSucceeded()).isTrue();
  }

  @Test
  void aRowThatGrowsFasterIsMarkedAtEachSize() {
    assertThat(line(false, 2, 32, 33)).endsWith("| **grows 16 times at 100** |");
    assertThat(line(false, 2, 2, 32)).endsWith("| **grows 16 times at 1,000** |");
  }

  @Test
  void onlyAReadIsMarkedForOverASecondAtTheLargestSize() {
    assertThat(line(true, 900, 900, 1001)).endsWith("| **reads for over a second** |");
    assertThat(line(true, 2000, 2000, 1000)).doesNotContain("**");
    assertThat(line(false, 900, 900, 1001)).doesNotContain("**");
  }

  @Test
  void aFailedRowHasNoFigureAndFailsTheRun() {
    assertThat(line(true, 1, Double.NaN, 1)).contains("| failed |");
    assertThat(table.hasSucceeded()).isFalse();
  }

  @Test
  void aRunWithoutRowsFails() {
    assertThat(table.hasSucceeded()).isFalse();
  }
}
