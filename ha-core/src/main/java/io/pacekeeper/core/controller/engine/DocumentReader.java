package io.pacekeeper.core.controller.engine;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.controller.state.DocumentCache.News;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Duration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches the documents of interest, and reads them all when that is wanted, one read at a time.
 */
final class DocumentReader {
  private final DocumentCache cache;
  private final Outbox out;
  private final ReadState reads;
  private final long resyncNanos;
  private Effect.@Nullable Interest watched;
  private long request;
  private boolean afterCommit;
  private Effect.@Nullable Interest asked;
  private long mark;
  private long readAtNanos;
  private long resyncAtNanos;

  DocumentReader(DocumentCache cache, Outbox out, ReadState reads, Duration resyncInterval) {
    this.cache = cache;
    this.out = out;
    this.reads = reads;
    this.resyncNanos = resyncInterval.toNanos();
  }

  /** The layer has connected: it watches nothing, and will not answer an earlier read. */
  void connected(Moment now) {
    request = 0;
    readAtNanos = now.nanos();
    watched = null;
  }

  /** Sends no read before this time. */
  void pauseUntil(long nanos) {
    readAtNanos = nanos;
  }

  /** Returns whether it is the read under way that has failed. That is then repeated. */
  boolean failed(long failed) {
    if (failed != request) {
      return false;
    }
    request = 0;
    reads.requestRead();
    return true;
  }

  /**
   * Takes in the answer to a read.
   *
   * @param news told what is new about each document, before the read counts as done
   * @return what was read, or null if the answer is to an earlier read
   */
  Effect.@Nullable Interest done(
      Input.ReadDone done, BiConsumer<DocumentKey, News> news, Moment now) {
    Effect.Interest interest = asked;
    if (done.request() != request || interest == null) {
      return null;
    }
    request = 0;
    asked = null;
    cache.replace(done.documents(), interest, mark).forEach(news);
    reads.finishRead(interest, afterCommit);
    resyncAtNanos = now.nanos() + resyncNanos;
    return interest;
  }

  void watch() {
    Effect.Interest interest = reads.interest();
    if (reads.isConnected() && !interest.equals(watched)) {
      watched = interest;
      out.add(new Effect.Watch(interest));
    }
  }

  /** Wants a read now and then, because news may be missing. */
  void resync(Moment now) {
    if (reads.hasRead() && now.nanos() - resyncAtNanos >= 0) {
      resyncAtNanos = now.nanos() + resyncNanos;
      reads.requestRead();
    }
  }

  void read(Moment now) {
    if (isWanted() && now.nanos() - readAtNanos >= 0) {
      reads.beginRead();
      afterCommit = reads.hasCommitted();
      mark = cache.mark();
      asked = reads.interest();
      request = out.read(asked);
    }
  }

  private boolean isWanted() {
    return reads.wantsRead() && reads.isConnected() && request == 0;
  }

  long wakeAtNanos() {
    long wake = isWanted() ? readAtNanos : Long.MAX_VALUE;
    return reads.isConnected() && reads.hasRead() ? WakeTimes.earlier(wake, resyncAtNanos) : wake;
  }
}
