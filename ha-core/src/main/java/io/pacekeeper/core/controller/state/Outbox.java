package io.pacekeeper.core.controller.state;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Collects the effects of a step, and passes the answer to each commit to its sender. */
public final class Outbox {
  /** The answer to a commit. */
  public record Answer(Result result, Input.@Nullable Committed committed, String detail) {
    /** What became of the transaction. */
    public enum Result {
      /** Everything was written. */
      COMMITTED,
      /** Nothing was written, because a document had changed. */
      CONFLICTED,
      /** Nothing was written, and the same transaction would fail again. */
      REFUSED,
      /** Nobody knows whether anything was written; it may still be. */
      UNCERTAIN
    }

    public boolean isCommitted() {
      return result == Result.COMMITTED;
    }

    /** Returns a document as the transaction left it. */
    public Stored written(DocumentKey key) {
      if (committed != null) {
        for (Stored stored : committed.written()) {
          if (stored.key().equals(key)) {
            return stored;
          }
        }
      }
      throw new IllegalStateException("the answer to a commit says nothing of " + key);
    }
  }

  private List<Effect> effects = new ArrayList<>();
  private final Map<Long, Consumer<Answer>> waiting = new HashMap<>();
  private final Map<Long, BiConsumer<Optional<List<Stored>>, Moment>> readers = new HashMap<>();
  private final Documents documents;
  private final DocumentKey ownLease;
  private long lastRequest;

  /** Creates the outbox of a node that decides from these documents. */
  public Outbox(String node, Documents documents) {
    this.documents = documents;
    this.ownLease = DocumentKey.lease(node);
  }

  /**
   * Sends a transaction; a later step calls the handler with the answer. However late it arrives,
   * it cannot change the documents of a later node with the same name.
   */
  public void commit(List<Transaction.Step> steps, Consumer<Answer> handler) {
    commit(documents, steps, handler);
  }

  /** Sends a transaction that was made from these documents, which may be outdated by now. */
  public void commit(Documents read, List<Transaction.Step> steps, Consumer<Answer> handler) {
    long request = ++lastRequest;
    waiting.put(request, handler);
    Transaction transaction =
        new Transaction(steps).restingOn(read.get(ownLease)).restingOnLeases(read::get);
    effects.add(new Effect.Commit(request, transaction));
  }

  /** Requests a read, and returns the number of the request. */
  public long read(Effect.Interest interest) {
    long request = ++lastRequest;
    effects.add(new Effect.Read(request, interest));
    return request;
  }

  /** Requests a read; a later step calls the handler, with nothing if the read has failed. */
  public void read(Effect.Interest interest, BiConsumer<Optional<List<Stored>>, Moment> handler) {
    readers.put(read(interest), handler);
  }

  /** Passes the answer to a read to its handler, and returns whether it has one. */
  public boolean take(Input input, Moment now) {
    if (input instanceof Input.ReadDone done) {
      return readAnswered(done.request(), Optional.of(done.documents()), now);
    }
    return input instanceof Input.ReadFailed failed
        && readAnswered(failed.request(), Optional.empty(), now);
  }

  private boolean readAnswered(long request, Optional<List<Stored>> found, Moment now) {
    BiConsumer<Optional<List<Stored>>, Moment> handler = readers.remove(request);
    if (handler != null) {
      handler.accept(found, now);
    }
    return handler != null;
  }

  /** Returns the number of the newest commit or read. */
  public long lastRequest() {
    return lastRequest;
  }

  public void refresh(DocumentKey... keys) {
    effects.add(new Effect.Refresh(Set.of(keys)));
  }

  public void add(Effect effect) {
    effects.add(effect);
  }

  public void publish(ClusterEvent event) {
    effects.add(new Effect.Publish(event));
  }

  public void answered(long request, Answer answer) {
    Consumer<Answer> handler = waiting.remove(request);
    if (handler != null) {
      handler.accept(answer);
    }
  }

  /** Returns whether this step starts an operation. */
  public boolean beginsOperations() {
    return effects.stream().anyMatch(Effect.RunOperation.class::isInstance);
  }

  /** Returns the collected effects, and forgets them. */
  public List<Effect> drain() {
    List<Effect> result = effects;
    effects = new ArrayList<>();
    return result;
  }
}
