package io.pacekeeper.core.controller.engine;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.MemoryTransaction;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.core.lease.PreparedDeath;
import io.pacekeeper.core.scheduler.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Controllers around a store in memory that answers at once. Every operation succeeds. It is for
 * warming up and for measuring.
 */
public final class MemoryCluster {
  private static final Duration STEP = Duration.ofMillis(50);

  /** Time goes on if one moment needs more rounds than this. */
  private static final int MAX_ROUNDS = 5_000;

  private static final Instant WALL = Instant.parse("2026-01-01T00:00:00Z");

  /** Sees each step of a controller. */
  public interface Observer {
    /** Must run the step, and return its effects. */
    List<Effect> step(String node, Supplier<List<Effect>> step);

    /** Carries out a request for a decision. */
    default Input.Decided decide(String node, Effect.Decide request) {
      return DecisionRequests.answer(request, Scheduler::schedule);
    }
  }

  private final Observer observer;
  private final Map<DocumentKey, Stored> store = new TreeMap<>();
  private final Interner<SortedSet<String>> codeLists = Interners.newStrongInterner();
  private final Interner<DeclaredDocument> releases = Interners.newStrongInterner();
  private final List<Actor> actors = new ArrayList<>();
  private long nanos;
  private long last;

  /** A simulated node. */
  private final class Actor {
    final String name;
    final Controller controller;
    final long session = ++last;
    final List<Input> inbox = new ArrayList<>();
    Effect.@Nullable Interest interest;

    Actor(String name, Controller controller) {
      this.name = name;
      this.controller = controller;
      inbox.add(new Input.Connected(session));
    }
  }

  public MemoryCluster(Observer observer) {
    this.observer = observer;
  }

  /** Adds a node, which joins when time passes. */
  public void add(String node, Controller controller) {
    actors.add(new Actor(node, controller));
  }

  /** Ends a node, and confirms its death as its companion would. */
  public void kill(String node) {
    lose(node);
    Stored stored = store.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (lease == null) {
      return;
    }
    PreparedDeath<Transaction.Step> prepared = PreparedDeath.of(node, Transaction::steps);
    for (DocumentKey key : prepared.keys()) {
      prepared = prepared.with(key, store.get(key));
    }
    DeathReport<Transaction.Step> report =
        new DeathReport<>(
            new DeathCertificate(node, lease.incarnation()), Transaction::steps, nanos, nanos);
    DeathReport.Step<Transaction.Step> step = report.begin(prepared, now().wall());
    while (!(step instanceof DeathReport.Done)) {
      step =
          step instanceof DeathReport.Send<Transaction.Step> send
              ? send(report, new Transaction(send.operations()))
              : report.read(store, now().wall());
    }
  }

  private DeathReport.Step<Transaction.Step> send(
      DeathReport<Transaction.Step> report, Transaction transaction) {
    DocumentKey conflict = commit(transaction, 0).conflict();
    return conflict == null
        ? report.committed(nanos)
        : report.failed(conflict + " has changed", false, nanos);
  }

  /** Ends a node together with its companion, so that the others have to wait for its lease. */
  public void lose(String node) {
    actors.removeIf(actor -> actor.name.equals(node));
  }

  /** Gives an input to a node. */
  public void tell(String node, Input input) {
    actors.stream()
        .filter(actor -> actor.name.equals(node))
        .forEach(actor -> actor.inbox.add(input));
  }

  public Moment now() {
    return new Moment(nanos, WALL.plusNanos(nanos));
  }

  public List<Stored> documents() {
    return List.copyOf(store.values());
  }

  /** Lets time pass while there is a reason to, and lets the nodes work meanwhile. */
  public void pass(Duration time, BooleanSupplier goesOn) {
    long end = nanos + time.toNanos();
    while (nanos - end < 0 && goesOn.getAsBoolean()) {
      boolean busy = true;
      for (int round = 0; busy && round < MAX_ROUNDS; round++) {
        busy = false;
        for (Actor actor : actors) {
          busy |= step(actor);
        }
      }
      nanos += STEP.toNanos();
    }
  }

  private boolean step(Actor actor) {
    long wake = actor.controller.wakeAtNanos();
    if (actor.inbox.isEmpty() && (wake == Long.MAX_VALUE || nanos - wake < 0)) {
      return false;
    }
    List<Input> inputs = List.copyOf(actor.inbox);
    actor.inbox.clear();
    observer
        .step(actor.name, () -> actor.controller.step(inputs, now()))
        .forEach(effect -> perform(actor, effect));
    return true;
  }

  private void perform(Actor actor, Effect effect) {
    switch (effect) {
      case Effect.Commit commit -> {
        MemoryTransaction result = commit(commit.transaction(), actor.session);
        DocumentKey conflict = result.conflict();
        actor.inbox.add(
            conflict == null
                ? new Input.Committed(commit.request(), result.written())
                : new Input.Conflicted(commit.request(), conflict));
      }
      case Effect.Read read -> {
        List<Stored> documents =
            store.values().stream().filter(one -> read.interest().includes(one.key())).toList();
        actor.inbox.add(new Input.ReadDone(read.request(), documents));
      }
      case Effect.Watch watch -> actor.interest = watch.interest();
      case Effect.RunOperation call ->
          actor.inbox.add(new Input.OperationReturned(call.id(), null));
      case Effect.AskThreads ask -> actor.inbox.add(new Input.ThreadsAnswered(ask.question()));
      case Effect.Decide request -> actor.inbox.add(observer.decide(actor.name, request));
      case Effect.Refresh refresh -> refresh.keys().forEach(key -> actor.inbox.add(news(key)));
      case Effect.LeaseHeld _,
          Effect.InterruptOperation _,
          Effect.GiveUpMonitor _,
          Effect.AskBegun _,
          Effect.CheckpointsTaken _,
          Effect.Saved _,
          Effect.NotSaved _,
          Effect.JobCleanedUp _,
          Effect.RunPermitted _,
          Effect.JobPaused _,
          Effect.RunGoesOn _,
          Effect.RevokeActivation _,
          Effect.Measure _,
          Effect.Fence _,
          Effect.UseDevices _,
          Effect.Prove _,
          Effect.WatchdogDeadlines _,
          Effect.UsePeers _,
          Effect.ToPeer _,
          Effect.Publish _,
          Effect.Located _,
          Effect.Known _,
          Effect.Scheduled _,
          Effect.Explain _,
          Effect.Halt _,
          Effect.Finished _ -> {
        // Operations return at once, and there is no application, guard, gauge or fencing device.
        // An Observer still sees these effects.
      }
    }
  }

  private MemoryTransaction commit(Transaction transaction, long session) {
    List<Transaction.Step> steps = transaction.steps().stream().map(this::interned).toList();
    MemoryTransaction result =
        MemoryTransaction.prepare(
            new Transaction(steps, transaction.leases()), store, last + 1, session);
    if (result.conflict() == null) {
      last++;
      result.applyTo(store);
      for (Transaction.Step step : steps) {
        if (!(step instanceof Transaction.Check)) {
          tellWatchers(step.key());
        }
      }
    }
    return result;
  }

  private void tellWatchers(DocumentKey key) {
    for (Actor actor : actors) {
      Effect.Interest interest = actor.interest;
      if (interest != null && interest.includes(key)) {
        actor.inbox.add(news(key));
      }
    }
  }

  private Transaction.Step interned(Transaction.Step step) {
    if (step instanceof Transaction.Set set) {
      return new Transaction.Set(set.key(), set.version(), interned(set.document()));
    }
    return step instanceof Transaction.Create create
        ? new Transaction.Create(create.key(), interned(create.document()))
        : step;
  }

  private Document interned(Document written) {
    // Nodes with the same code share it, as they do when they are read from the store.
    return written instanceof MemberDocument member
        ? member.withAgents(codeLists.intern(member.agents()))
        : written instanceof DeclaredDocument declared ? releases.intern(declared) : written;
  }

  private Input news(DocumentKey key) {
    Stored stored = store.get(key);
    return stored == null ? new Input.Removed(key) : new Input.Changed(stored);
  }
}
