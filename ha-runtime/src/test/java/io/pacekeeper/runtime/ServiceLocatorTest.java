package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Role;
import io.pacekeeper.runtime.operation.ActiveResources;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ServiceLocatorTest {
  private static final ActiveInstance LEDGER =
      new ActiveInstance("ledger", 0, "node2", Role.STARTED, 7, Map.of());

  private long nanos;
  private final ServiceLocator locator =
      new ServiceLocator("node1", new ActiveResources(() -> {}), Duration.ofNanos(10), () -> nanos);

  private void tell(boolean followed, @Nullable Long untilNanos) {
    locator.update(Fixtures.located(List.of(LEDGER), null, Map.of(), followed, untilNanos));
  }

  private List<ActiveInstance> at(long time) {
    nanos = time;
    return locator.find("ledger");
  }

  @Test
  void theAnswerEndsWithTheRightEvenIfTheControllerSaysNothingMore() {
    tell(true, 50L);
    assertThat(at(49)).containsExactly(LEDGER);
    assertThat(at(50)).isEmpty();
  }

  @Test
  void aNodeThatIsCutOffDoesNotFindWhatItHasStoppedItself() {
    ActiveInstance own = new ActiveInstance("ledger", 1, "node1", Role.STARTED, 7, Map.of());
    locator.update(Fixtures.located(List.of(own, LEDGER), null, Map.of(), false, 50L));
    assertThat(at(0)).containsExactly(LEDGER);
  }

  @Test
  void aNodeWithoutALeaseAnswersWhileItIsConnectedAndThroughAShortDisconnect() {
    tell(true, null);
    assertThat(at(100)).containsExactly(LEDGER);
    tell(false, null);
    assertThat(at(109)).containsExactly(LEDGER);
    tell(false, null);
    assertThat(at(110)).isEmpty();
    tell(true, null);
    assertThat(at(200)).containsExactly(LEDGER);
  }
}
