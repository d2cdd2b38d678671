package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.admin.ConfirmDead;
import io.pacekeeper.core.admin.MoveResource;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.RaiseTokens;
import io.pacekeeper.core.admin.RemoveNode;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.admin.RestartResource;
import io.pacekeeper.core.admin.Switchover;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.runtime.admin.ChangeExecution;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedAdministrator;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.store.StoreClient;
import io.pacekeeper.testkit.time.TimelineCaller;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/**
 * Callers who run whole changes with the driver of production, each on its own connection. A caller
 * may die, be cut off or lose an answer at any request. Nobody tidies up after it.
 */
final class RandomCallers implements AutoCloseable {
  /** Longer than any history, so that nothing is put right by expiring. */
  private static final Duration TIMEOUT = Duration.ofHours(1);

  private static final long SECOND = 1_000_000_000;

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final Consumer<String> outcomes;
  private final List<Caller> callers = new ArrayList<>();
  private final List<Throwable> bugs = new ArrayList<>();

  /** Creates callers who report each outcome, such as "RestartResource done". */
  RandomCallers(SimulatedCluster cluster, Consumer<String> outcomes) {
    this.cluster = cluster;
    this.random = cluster.random().fork();
    this.outcomes = outcomes;
  }

  void restart() {
    call(new RestartResource(resource()));
  }

  void switchover(String resource) {
    String node = random.chance(0.3) ? null : random.pick(cluster.nodes()).name();
    call(new Switchover(resource, node, random.chance(0.3), null));
  }

  void issue() {
    String node = random.pick(cluster.nodes()).name();
    switch (random.below(7)) {
      case 0 -> call(new MoveResource(resource(), node, false, null));
      case 1 -> call(new RaiseTokens("simulated", null, false));
      case 2 -> call(new RemoveNode(node, random.chance(0.5)));
      case 3 -> confirm(node);
      default -> restart();
    }
  }

  /** The administrator's word is true: it is never about a JVM that has started since. */
  private void confirm(String node) {
    cluster.happen(new Happening.Fault("an administrator switches " + node + " off"));
    cluster.powerOff(node, "an administrator");
    Verb confirmation = new ConfirmDead(node);
    Stored lease = cluster.stored(DocumentKey.lease(node));
    call(
        "ConfirmDead",
        (view, by) ->
            lease != null && view.stored().contains(lease)
                ? confirmation.plan(view, by)
                : Plan.saying());
  }

  private String resource() {
    return random.pick(cluster.options().resources().definitions()).id();
  }

  private void call(Verb verb) {
    call(verb.getClass().getSimpleName(), verb);
  }

  private void call(String kind, Verb verb) {
    Caller caller = new Caller("caller" + callers.size(), kind);
    callers.add(caller);
    caller.thread.start(waiting -> caller.run(verb));
  }

  /** Lets every caller die that is still waiting. */
  @Override
  public void close() {
    callers.forEach(caller -> caller.thread.kill());
    assertThat(bugs).isEmpty();
  }

  private final class Caller {
    final String name;
    final String kind;
    final StoreClient client =
        new StoreClient(cluster.store(), cluster.queue(), SimulatedAdministrator.CLIENT);
    final TimelineCaller thread =
        new TimelineCaller(
            cluster.queue(), () -> new Moment(cluster.nanos(), cluster.wall()), () -> true);
    long requestsUntilFault = random.chance(0.6) ? random.logBetween(2, 40) : -1;

    Caller(String name, String kind) {
      this.name = name;
      this.kind = kind;
    }

    void run(Verb verb) {
      StoreConnection store =
          new StoreConnection(
              this::send, client.stack(), "the store", () -> null, Duration.ofSeconds(5), thread);
      Requester who = new Requester(name, "pk", null, name, ZoneOffset.UTC, TIMEOUT);
      try {
        client.start(store);
        store.awaitConnected();
        boolean changed = new ChangeExecution(store, who, null, this::say).run(verb).changed();
        outcomes.accept(kind + (changed ? " done" : " needless"));
      } catch (ChangeRefusedException e) {
        end("refused", e);
      } catch (HaException e) {
        end("failed", e);
      } catch (CancellationException e) {
        end("died", e);
      } catch (RuntimeException | Error e) {
        bugs.add(e);
      } finally {
        client.crash();
      }
    }

    void end(String how, RuntimeException cause) {
      say(how + ": " + cause.getMessage());
      outcomes.accept(kind + " " + how);
    }

    void say(String message) {
      cluster.happen(new Happening.Said(name, kind + ": " + message));
    }

    void send(Effect.ToLayer request) {
      client.execute(request);
      if (--requestsUntilFault == 0) {
        cluster.queue().after(random.logBetween(1_000, SECOND / 50), this::strike);
      }
    }

    void strike() {
      if (thread.hasEnded() || random.chance(0.5)) {
        thread.kill();
      } else {
        client.breakConnection(
            random.pick(List.of(0L, SECOND)), 0, 0, random.pick(List.of(0L, TIMEOUT.toNanos())));
      }
    }
  }
}
