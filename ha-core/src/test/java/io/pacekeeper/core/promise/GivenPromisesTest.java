package io.pacekeeper.core.promise;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GivenPromisesTest {
  private final GivenPromises given = new GivenPromises(Duration.ofSeconds(1));

  @Test
  void aRepeatedRequestIsAnsweredWithoutANewPromiseAndAnOlderOneIsNot() {
    assertThat(given.grant(request(2), 10)).isTrue();
    assertThat(given.grant(request(2), 20)).isTrue();
    assertThat(given.grant(request(1), 30)).isFalse();
    assertThat(given.lastTo("holder")).isEqualTo(10);
  }

  @Test
  void aPromiseHoldsWhenItsHolderIsForgotten() {
    given.grant(request(1), 10);
    given.retain(Set.of());

    assertThat(given.lastTo("holder")).isEqualTo(10);
  }

  @Test
  void patienceCountsOnlyWhileTheWitnessItselfRenews() {
    List<Integer> refused = new ArrayList<>();
    for (int second = 0; second <= 71; second++) {
      long now = Duration.ofSeconds(second).toNanos();
      if (second < 15 || second >= 50) {
        given.renewed(now);
      }
      if (!given.grant(request(second), now)) {
        refused.add(second);
      }
    }

    assertThat(refused).containsExactly(70, 71);
  }

  private static PeerMessage request(long round) {
    return new PeerMessage(PeerMessage.Kind.ASK_WITHOUT_STORE, "holder", "witness", round);
  }
}
