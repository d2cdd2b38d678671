package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.Outbox.Answer.Result;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a node that knows version 5 of a document tells a stale read from a lost write. */
class LostWritesTest {
  private final DocumentCache cache = new DocumentCache();
  private final Outbox out = new Outbox("n1", cache);
  private final ReadState reads = new ReadState("n1", cache);
  private final DocumentReader reader = new DocumentReader(cache, out, reads, Duration.ofHours(1));
  private long nanos;

  LostWritesTest() {
    cache.put(term(5, 50));
    connect();
  }

  private static Stored term(int version, long modified) {
    return new Stored(
        DocumentKey.TERM, version, modified, 0, 1, new TermDocument(1, "n1", "i"), null);
  }

  private Moment later() {
    nanos += 1_000_000_000;
    return new Moment(nanos, Instant.EPOCH);
  }

  private void connect() {
    reads.connect(new Input.Connected(nanos + 1));
    reader.connected(later());
  }

  private void read(Stored found) {
    reader.read(later());
    Effect.Read asked = (Effect.Read) out.drain().get(0);
    reader.done(new Input.ReadDone(asked.request(), List.of(found), 0), (key, news) -> {}, later());
  }

  private void check(Result result) {
    assertThat(reader.lostWrite()).isNull();
    assertThat(reads.hasRead()).isFalse();
    out.answered(
        ((Effect.Commit) out.drain().get(0)).request(), new Outbox.Answer(result, null, ""));
  }

  @Test
  void anOlderVersionAfterACommitIsALoss() {
    read(term(4, 40));
    check(Result.COMMITTED);
    read(term(4, 40));

    assertThat(reader.lostWrite()).isEqualTo(DocumentKey.TERM);
  }

  @Test
  void staleReadsAreNoLoss() {
    for (Result result : List.of(Result.CONFLICTED, Result.UNCERTAIN, Result.REFUSED)) {
      read(term(4, 40));
      check(result);
    }
    read(term(5, 50));

    assertThat(reader.lostWrite()).isNull();
    assertThat(reads.hasRead()).isTrue();
  }

  @Test
  void theCommitOfAnEarlierConnectionProvesNothing() {
    read(term(4, 40));
    check(Result.COMMITTED);
    connect();
    read(term(4, 40));

    assertThat(reader.lostWrite()).isNull();
  }

  @Test
  void aVersionThatIsWrittenASecondTimeIsALoss() {
    read(term(5, 70));

    assertThat(reader.lostWrite()).isEqualTo(DocumentKey.TERM);
  }
}
