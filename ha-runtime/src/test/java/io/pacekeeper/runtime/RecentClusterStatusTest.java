package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.LocalStatus.State;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.NodeKnowledge;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class RecentClusterStatusTest {
  private final AtomicInteger reads = new AtomicInteger();
  private volatile Runnable whileReading = () -> {};
  private volatile long seconds;
  private final RecentClusterStatus recent = new RecentClusterStatus("shop", this::now, this::read);

  private Moment now() {
    return new Moment(Duration.ofSeconds(seconds).toNanos(), Instant.ofEpochSecond(seconds));
  }

  private ClusterStatus read() {
    reads.incrementAndGet();
    whileReading.run();
    return ClusterView.of(List.of(), now().wall()).status();
  }

  private static LocalView view(@Nullable List<Stored> documents, boolean connected, long lease) {
    EffectiveResources effective =
        EffectiveResources.of(ConfigDocument.EMPTY, DirectivesDocument.EMPTY, Instant.EPOCH);
    return new LocalView(
        new NodeKnowledge(
            State.ONLINE, connected, null, new TreeSet<>(), effective, null, documents, null),
        () -> lease,
        System::nanoTime);
  }

  private void awaitStatusOf(long second, LocalView view) {
    await()
        .pollDelay(Duration.ZERO)
        .untilAsserted(() ->
            assertThat(
                    recent
                        .get(view, "ZooKeeper", any -> LeaseTimes.NONE)
                        .map(ClusterStatus::lastUpdated))
                .contains(Instant.ofEpochSecond(second)));
  }

  @Test
  void aNodeThatHasAllDocumentsReadsNothing() {
    awaitStatusOf(0, view(List.of(), true, 1));

    assertThat(reads).hasValue(0);
  }

  @Test
  void aStatusWhoseThreadIsMissingOrDiesIsUnknownUntilTheNextOne() {
    LocalView view = view(null, true, 1);
    try (var shortage = new ThreadShortage(RecentClusterStatus.class)) {
      assertThatCode(
              () -> assertThat(recent.get(view, "ZooKeeper", any -> LeaseTimes.NONE)).isEmpty())
          .doesNotThrowAnyException();
    }
    whileReading =
        () -> {
          throw new OutOfMemoryError("planted by a test");
        };
    await()
        .pollDelay(Duration.ZERO)
        .until(() ->
            recent.get(view, "ZooKeeper", any -> LeaseTimes.NONE).isEmpty() && reads.get() == 1);

    whileReading = () -> {};
    seconds = 10;

    awaitStatusOf(10, view);
  }

  @Test
  void anotherNodeReadsAtMostEveryTenSeconds() {
    LocalView view = view(null, true, 1);
    awaitStatusOf(0, view);
    seconds = 9;
    awaitStatusOf(0, view);
    seconds = 10;
    awaitStatusOf(10, view);

    assertThat(reads).hasValue(2);
  }

  @Test
  void aNodeThatIsCutOffDoesNotRepeatWhatItKnew() {
    awaitStatusOf(0, view(List.of(), true, 1));

    assertThat(recent.get(view(List.of(), false, 1), "ZooKeeper", any -> LeaseTimes.NONE))
        .isEmpty();
    assertThat(recent.get(view(List.of(), true, 0), "ZooKeeper", any -> LeaseTimes.NONE)).isEmpty();
    assertThat(recent.get(null, "ZooKeeper", any -> LeaseTimes.NONE)).isEmpty();
  }

  @Test
  void aStoreThatHangsDelaysNobodyForLongAndItsLastAnswerExpires() {
    LocalView view = view(null, true, 1);
    awaitStatusOf(0, view);
    CountDownLatch answer = new CountDownLatch(1);
    whileReading = () -> Uninterruptibles.awaitUninterruptibly(answer);
    try {
      seconds = 10;
      assertThat(recent.get(view, "ZooKeeper", any -> LeaseTimes.NONE)).isPresent();
      seconds = 200;
      assertThat(recent.get(view, "ZooKeeper", any -> LeaseTimes.NONE)).isEmpty();
    } finally {
      answer.countDown();
    }
  }

  @Test
  void aReadThatFailsLeavesTheStatusUnknown() {
    LocalView view = view(null, true, 1);
    awaitStatusOf(0, view);
    whileReading =
        () -> {
          throw new HaException("no answer");
        };
    seconds = 10;

    await()
        .pollDelay(Duration.ZERO)
        .until(() -> recent.get(view, "ZooKeeper", any -> LeaseTimes.NONE).isEmpty());
  }
}
