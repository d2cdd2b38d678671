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
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches the documents that this node needs, and reads all of them again on request, one read at a
 * time.
 *
 * <p>If a read returns an older version than the node already knows, either the server lags or the
 * store has lost writes. To find out which, the node commits a transaction and reads again. After a
 * commit, a server that merely lagged can no longer return the older version. So if the second read
 * returns it too, writes were lost.
 */
final class DocumentReader {
  private static final long RETRY = Duration.ofMillis(100).toNanos();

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
  private long connections;
  private boolean checking;

  /** The mark of the cache before the last check that this connection has committed. */
  private long checkedMark;

  private @Nullable DocumentKey lost;
  private boolean startsOver;

  DocumentReader(DocumentCache cache, Outbox out, ReadState reads, Duration resyncInterval) {
    this.cache = cache;
    this.out = out;
    this.reads = reads;
    this.resyncNanos = resyncInterval.toNanos();
  }

  /** The layer has connected: it watches nothing, and will not answer an earlier read. */
  void connected(Moment now) {
    connections++;
    checkedMark = 0;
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
   * @return what was read, or null if the answer is to an earlier read or does not count
   */
  Effect.@Nullable Interest done(
      Input.ReadDone done, BiConsumer<DocumentKey, News> news, Moment now) {
    Effect.Interest interest = asked;
    if (done.request() != request || interest == null) {
      return null;
    }
    request = 0;
    asked = null;
    if (startsOver) {
      startsOver = false;
      lost = null;
      cache.reset(done.documents()).forEach(key -> news.accept(key, News.CONTENT));
      reads.waitForRead(); // News that has overtaken this read is forgotten, too.
      return null;
    }
    Stored older = cache.olderThanKnown(done.documents(), mark);
    if (older != null) {
      reads.waitForRead();
      Stored proof = cache.olderThanKnown(done.documents(), checkedMark);
      if (proof == null) {
        check(older, now);
      } else {
        lost = proof.key();
      }
      return null;
    }
    cache.replace(done.documents(), interest, mark).forEach(news);
    reads.finishRead(interest, afterCommit);
    resyncAtNanos = now.nanos() + resyncNanos;
    return interest;
  }

  private void check(Stored older, Moment now) {
    long connection = connections;
    long before = cache.mark();
    // The commit must not rest on a lease that the store may have lost.
    DocumentCache read = new DocumentCache();
    read.put(older);
    checking = true;
    out.commit(
        read,
        List.of(new Transaction.Check(older.key(), older.version())),
        answer -> {
          checking = false;
          if (answer.isCommitted() && connection == connections) {
            checkedMark = before;
          } else {
            pauseUntil(now.nanos() + RETRY);
          }
        });
  }

  /** Returns a document of which the store has certainly lost a write, or null. */
  @Nullable DocumentKey lostWrite() {
    return startsOver ? null : lost != null ? lost : cache.rewritten();
  }

  /** Has the next read replace all that is known. */
  void startOver() {
    startsOver = true;
    reads.waitForRead();
  }

  /** Forgets the documents that no read keeps up to date. */
  void forgetUnwatched() {
    cache.retain(reads.interest());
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
    return reads.wantsRead() && reads.isConnected() && request == 0 && !checking;
  }

  long wakeAtNanos() {
    long wake = isWanted() ? readAtNanos : Long.MAX_VALUE;
    return reads.isConnected() && reads.hasRead() ? WakeTimes.earlier(wake, resyncAtNanos) : wake;
  }
}
