package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.CheckpointRefusedException.Reason;
import io.pacekeeper.api.CheckpointUncertainException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Names;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.JobHost.TurnedOff;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes the saves of this node's services to the controller, and its answers back. */
public final class NodeCheckpoints {
  /** How many saves of an activation may wait, so that it cannot fill the controller's mailbox. */
  private static final int MAX_WAITING = 100;

  /**
   * A save that waits.
   *
   * @param ledger null if it keeps the ledger
   * @param shared whether the application has its future, and may have attached code to it
   */
  private record Open(
      Handle owner,
      @Nullable List<String> ledger,
      CompletableFuture<Void> answer,
      boolean shared) {}

  private final TaskThreads threads;
  private final AtomicLong lastId = new AtomicLong();
  private final Map<Long, Open> open = new ConcurrentHashMap<>();

  /** What the next activation of each instance gets. Only the loop's thread uses it. */
  private final Map<String, Effect.CheckpointsTaken> taken = new HashMap<>();

  /** Returns the checkpoints of an instance, until its stop has returned. */
  private final Function<String, @Nullable Checkpoints> current;

  private volatile @Nullable SharedTransactions store;
  private volatile boolean closed;

  NodeCheckpoints(TaskThreads threads, Function<String, @Nullable Checkpoints> current) {
    this.threads = threads;
    this.current = current;
  }

  void share(@Nullable SharedTransactions transactions) {
    store = transactions;
  }

  /** Tells the controller if a resource keeps checkpoints. Call it before the resource is added. */
  public static void announce(Resource resource, Consumer<? super Input> mailbox) {
    if (resource.hasCheckpoints()) {
      mailbox.accept(new Input.CheckpointsWanted(resource.id()));
    }
  }

  /**
   * Returns a copy of the values of a save.
   *
   * @throws IllegalArgumentException if one is not valid
   */
  public static Map<String, String> checked(Map<String, String> values) {
    Map<String, String> copy = Map.copyOf(values);
    copy.forEach((key, value) -> {
      Names.requireValid("checkpoint", key);
      if (!StandardCharsets.UTF_8.newEncoder().canEncode(value)) {
        throw new IllegalArgumentException(
            "the checkpoint " + key + " is not valid Unicode: encode bytes with Base64");
      }
    });
    return copy;
  }

  /**
   * Returns the checkpoints of an activation that begins, or null if it has none.
   *
   * @param start the activation of the start if this is a promotion, which may share them
   */
  @Nullable Handle of(
      Effect.RunOperation granting,
      @Nullable LeasedActivation start,
      Consumer<? super Input> mailbox) {
    Effect.CheckpointsTaken found = taken.remove(granting.resource());
    if (found == null) {
      return start == null ? null : start.checkpointsOrNull();
    }
    return new Handle(found, granting.token(), mailbox);
  }

  void tell(Effect.OfCheckpoints news) {
    switch (news) {
      case Effect.CheckpointsTaken next -> taken.put(next.resource(), next);
      case Effect.Saved saved -> {
        Open save = open.remove(saved.id());
        if (save != null) {
          save.owner().values = saved.values();
          save.owner().turnedOff = List.of();
          save.owner().ledger = Objects.requireNonNullElse(save.ledger(), save.owner().ledger);
          end(save, () -> save.answer().complete(null));
        }
      }
      case Effect.NotSaved not -> fail(not.id(), not.refusal(), not.problem());
    }
  }

  /** Ends all waits, because the controller answers no more. */
  void close() {
    closed = true;
    open.keySet().forEach(id -> fail(id, null, "the node has ended"));
  }

  private void fail(long id, @Nullable Reason refusal, String problem) {
    Open save = open.remove(id);
    if (save != null) {
      end(save, () -> save.answer().completeExceptionally(save.owner().failure(refusal, problem)));
    }
  }

  private void end(Open save, Runnable answer) {
    save.owner().room.release();
    threads.saveEnds(save.shared() ? () -> offTheLoop(answer) : answer);
  }

  private void offTheLoop(Runnable answer) {
    try {
      threads.execute(answer);
    } catch (RejectedExecutionException ended) {
      answer.run(); // There is no loop any more that the application's code could hold up.
    }
  }

  /** The checkpoints of one activation. */
  final class Handle implements Checkpoints {
    private final Effect.CheckpointsTaken first;
    private final long token;
    private final Consumer<? super Input> mailbox;
    private final Semaphore room = new Semaphore(MAX_WAITING);
    private volatile Map<String, String> values;
    private volatile List<String> ledger;
    private volatile List<TurnedOff> turnedOff;
    final @Nullable TransactionCheckpoints transactions;

    private Handle(Effect.CheckpointsTaken first, long token, Consumer<? super Input> mailbox) {
      this.first = first;
      this.token = token;
      this.mailbox = mailbox;
      this.values = first.values();
      this.ledger = first.ledger();
      this.turnedOff = first.turnedOff();
      SharedTransactions shared = store;
      this.transactions =
          shared == null
              ? null
              : new TransactionCheckpoints(
                  shared,
                  first.resource(),
                  token,
                  () -> values,
                  () -> !closed && equals(current.apply(first.resource())),
                  why -> mailbox.accept(new Input.ServiceFailed(first.resource(), token, why)));
    }

    /** Throws if the values are unknown. */
    void requireKnown() {
      String problem = first.problem();
      if (problem != null) {
        throw new HaException(problem);
      }
    }

    @Override
    public Map<String, String> all() {
      if (transactions != null) {
        transactions.requireUnused();
      }
      return values;
    }

    @Override
    public Checkpoints in(Connection transaction) {
      return transactions == null
          ? Checkpoints.super.in(transaction)
          : transactions.in(transaction);
    }

    @Override
    public void save(Map<String, String> changes) {
      CompletableFuture<Void> answer = send(changes, null, false);
      threads.beforeWaiting(answer);
      try {
        answer.join(); // The controller has the timeout, and the guard watches the controller.
      } catch (CompletionException e) {
        if (e.getCause() instanceof HaException failure) {
          throw (HaException) failure.fillInStackTrace();
        }
        throw e;
      }
    }

    @Override
    public CompletionStage<Void> saveAsync(Map<String, String> changes) {
      return send(changes, null, true);
    }

    List<String> ledger() {
      return ledger;
    }

    List<TurnedOff> turnedOff() {
      return turnedOff;
    }

    Duration waited() {
      return first.waited();
    }

    /** A job saves its record beside the transactions of its runs. */
    CompletionStage<Void> saveRecord(JobRecord record) {
      return send(record.checkpoints(), record, true);
    }

    private CompletableFuture<Void> send(
        Map<String, String> changes, @Nullable JobRecord record, boolean shared) {
      List<String> lines = record == null ? null : record.ledger();
      if (transactions != null && lines == null) {
        transactions.requireUnused();
      }
      Input.Save save =
          new Input.Save(
              lastId.incrementAndGet(),
              first.resource(),
              token,
              // A job saves twice for each run, and makes only valid keys and values.
              record == null ? checked(changes) : changes,
              lines,
              record == null ? Duration.ZERO : record.grace());
      if (closed) {
        return CompletableFuture.failedFuture(failure(Reason.ENDED, "the node has ended"));
      }
      if (!room.tryAcquire()) {
        return CompletableFuture.failedFuture(
            failure(Reason.TOO_OFTEN, MAX_WAITING + " saves wait already: save less often"));
      }
      CompletableFuture<Void> answer = new CompletableFuture<>();
      threads.saveBegins();
      open.put(save.id(), new Open(this, lines, answer, shared));
      mailbox.accept(save);
      if (closed) {
        close();
      }
      return answer;
    }

    private HaException failure(@Nullable Reason refusal, String problem) {
      String subject = "the checkpoints of " + first.resource();
      return refusal == null
          ? new CheckpointUncertainException(subject + " may or may not be saved: " + problem)
          : new CheckpointRefusedException(refusal, subject + " were not saved: " + problem);
    }
  }
}
