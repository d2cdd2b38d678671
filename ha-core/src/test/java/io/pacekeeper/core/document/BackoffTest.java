package io.pacekeeper.core.document;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {
  @ParameterizedTest
  @CsvSource({"-1, 1", "0, 1", "1, 2", "4, 16", "5, 30", "2147483647, 30"})
  void theDelayDoublesUpToItsMaximum(int doublings, int seconds) {
    assertThat(new Backoff(ofSeconds(1), ofSeconds(30)).after(doublings)).hasSeconds(seconds);
  }
}
