package io.pacekeeper.core.controller.engine;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemoryTransaction;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.scheduler.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One controller, fed by hand: what it is told and what it answers, step by step. Its name is n1,
 * its lease of eight seconds is renewed each second, and may be used for five of the eight.
 */
final class SoloNode {
  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  static final LeaseOptions LEASE = LeaseOptions.ofLength(Duration.ofSeconds(8));

  private static final long SESSION = 5;

  final Controller controller;
  final SortedMap<DocumentKey, Stored> store = new TreeMap<>();
  long nanos = Duration.ofSeconds(100).toNanos();

  /** Whether the threads that run operations answer by themselves when they are asked. */
  boolean threadsAnswer = true;

  private long zxid = 100;
  private int lives;

  SoloNode(ResourceDefinition... resources) {
    // It has been in the cluster before, with the same code.
    SortedMap<String, ResourceDefinition> byId = new TreeMap<>();
    List.of(resources).forEach(one -> byId.put(one.id(), one));
    DocumentKey key = DocumentKey.declared("n1");
    store.put(
        key,
        new Stored(
            key,
            0,
            1,
            0,
            1,
            Fixtures.declaredDocument("shop", new Application(1, byId), Set.of()),
            null));
    controller =
        new Controller(
            new ControllerOptions(
                "n1",
                "n1.example",
                1,
                "test",
                () -> "life" + ++lives,
                List.of(resources),
                FencingDefinition.NONE,
                NodeOptions.DEFAULTS
                    .withLease(LEASE)
                    .withApplication("shop", 1)
                    .withOperationThreads(8)
                    .withTiming(
                        TimingOptions.DEFAULTS
                            .withDrainTimeout(Duration.ofSeconds(30))
                            .withResyncInterval(Duration.ofMinutes(10)))));
  }

  List<Effect> tell(Input input) {
    List<Effect> effects = new ArrayList<>();
    for (Effect effect : step(input)) {
      if (threadsAnswer && effect instanceof Effect.AskThreads ask) {
        effects.addAll(step(new Input.ThreadsAnswered(ask.question())));
      } else if (effect instanceof Effect.Decide request) {
        effects.addAll(tell(DecisionRequests.answer(request, Scheduler::schedule)));
      } else {
        effects.add(effect);
      }
    }
    return effects;
  }

  private List<Effect> step(Input input) {
    return controller.step(input, new Moment(nanos, START.plusNanos(nanos)));
  }

  List<Effect> tick() {
    return tell(new Input.Tick());
  }

  SoloNode pass(long millis) {
    nanos += Duration.ofMillis(millis).toNanos();
    return this;
  }

  long inMillis(long millis) {
    return nanos + Duration.ofMillis(millis).toNanos();
  }

  /** Returns in how many milliseconds it wants to be woken. */
  long wakesInMillis() {
    return Duration.ofNanos(controller.wakeAtNanos() - nanos).toMillis();
  }

  /** Writes a document to the store, and returns how it reads now. */
  Stored put(DocumentKey key, int version, Document document) {
    long owner = key.kind().isEphemeral() ? SESSION : 0;
    zxid++;
    long created = store.containsKey(key) ? store.get(key).created() : zxid;
    Stored stored = new Stored(key, version, zxid, owner, created, document, null);
    store.put(key, stored);
    return stored;
  }

  /** Connects, and answers everything that is read and written, until there is nothing more. */
  List<Effect> connect() {
    return answer(tell(new Input.Connected(SESSION)));
  }

  /**
   * Answers the reads and decisions among these effects and those that follow; returns the rest.
   */
  List<Effect> answer(List<Effect> effects) {
    List<Effect> rest = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Read read) {
        List<Stored> documents =
            store.values().stream().filter(s -> read.interest().includes(s.key())).toList();
        rest.addAll(answer(tell(new Input.ReadDone(read.request(), documents))));
      } else if (effect instanceof Effect.Decide request) {
        rest.addAll(answer(tell(DecisionRequests.answer(request, Scheduler::schedule))));
      } else {
        rest.add(effect);
      }
    }
    return rest;
  }

  /** Writes a commit to the store and tells the controller. Fails the test if it conflicts. */
  List<Effect> committed(Effect.Commit commit) {
    MemoryTransaction result =
        MemoryTransaction.prepare(commit.transaction(), store, ++zxid, SESSION);
    if (result.conflict() != null) {
      throw new AssertionError("conflict at " + result.conflict() + ": " + commit);
    }
    result.applyTo(store);
    return answer(tell(new Input.Committed(commit.request(), result.written())));
  }

  static <E extends Effect> List<E> only(Class<E> type, List<Effect> effects) {
    return effects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  static Effect.Commit commit(List<Effect> effects) {
    List<Effect.Commit> commits = only(Effect.Commit.class, effects);
    if (commits.size() != 1) {
      throw new AssertionError("not one commit: " + effects);
    }
    return commits.get(0);
  }
}
