package io.pacekeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.ClusterReader;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.runtime.admin.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node joins during a read, which finds its new lease but not its member document. */
class TornReadsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final DocumentKey MEMBER = DocumentKey.member("n1");

  @AutoClose private final InMemoryStore store = InMemoryStore.create(TIMEOUT);
  @AutoClose private final InMemoryLayer layer = store.newLayer();
  private final AtomicInteger reads = new AtomicInteger();
  private final StoreConnection tool =
      new StoreConnection(
          layer::execute,
          layer.stack(),
          "the store",
          () -> null,
          TIMEOUT,
          Waiting.inRealTime(Clock.system()::now));
  private final ClusterReader application = new ClusterReader("n2", layer::execute);
  private volatile Function<Input.ReadDone, Input.FromLayer> later = done -> done;

  @BeforeEach
  void connect() {
    store.write(
        DocumentKey.lease("n1"),
        new LeaseDocument(LeaseDocument.State.HELD, "i1", TIMEOUT, Duration.ofSeconds(3)));
    store.write(
        MEMBER,
        new MemberDocument(
            "i1", "host", 1, "0.1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>()));
    layer.start(input -> application.pass(tearFirstRead(input), tool));
    tool.awaitConnected();
  }

  private Input.FromLayer tearFirstRead(Input.FromLayer input) {
    if (input instanceof Input.ReadDone done && reads.incrementAndGet() == 1) {
      List<Stored> torn =
          done.documents().stream().filter(one -> !one.key().equals(MEMBER)).toList();
      return new Input.ReadDone(done.request(), torn);
    }
    return input instanceof Input.ReadDone done ? later.apply(done) : input;
  }

  @Test
  void aToolDoesNotTakeTheNodeForLost() {
    assertThat(tool.read()).extracting(Stored::key).contains(MEMBER);
  }

  @Test
  void neitherDoesAnApplication() {
    assertThat(application.read(TIMEOUT)).extracting(Stored::key).contains(MEMBER);
  }

  @Test
  void theFirstReadCountsIfTheSecondFails() {
    later = done -> new Input.ReadFailed(done.request(), "not connected");

    assertThat(application.read(TIMEOUT)).extracting(Stored::key).contains(DocumentKey.lease("n1"));
  }

  @Test
  void aToolDoesNotShowTheFirstReadOfAStoreThatHasGoneSince() {
    later = done -> new Input.ReadFailed(done.request(), "not connected");

    assertThatThrownBy(tool::read).hasMessageContaining("not connected");
  }

  @Test
  void aToolGetsOverTheThreeReadsThatOneLostConnectionCanCost() {
    reads.set(1);
    later = done -> reads.get() <= 4 ? new Input.ReadFailed(done.request(), "it broke") : done;

    assertThat(tool.read()).extracting(Stored::key).contains(MEMBER);
  }

  @Test
  void aWholeReadIsNotRepeated() {
    reads.set(1);

    tool.read();

    assertThat(reads).hasValue(2);
  }
}
