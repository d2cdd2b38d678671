package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.runtime.FakeClock;
import io.pacekeeper.runtime.Fixtures;
import io.pacekeeper.runtime.lease.LeaseWatchdog;
import io.pacekeeper.runtime.log.LogContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A runner of operations with a valid lease, and agents that record their calls. */
abstract class OperationRunnerFixture {
  static final int LIMIT = 2;
  static final LeaseOptions LEASE = LeaseOptions.ofLength(LeaseOptions.DEFAULT_LENGTH);

  final FakeClock clock = new FakeClock();
  final BlockingQueue<Integer> halts = new LinkedBlockingQueue<>();
  final LeaseWatchdog watchdog = new LeaseWatchdog("shop", clock::nanos, halts::add, Duration.ZERO);
  final OperationThreads threads = new OperationThreads("shop", LIMIT, Duration.ofMillis(100));

  /** How often the listeners' thread was woken. */
  final AtomicInteger news = new AtomicInteger();

  final ActiveResources active = new ActiveResources(news::incrementAndGet);
  final Observers observers = new Observers();
  final ThreadedOperationRunner runner =
      new ThreadedOperationRunner(
          new LogContext("shop", "node1"), LEASE, watchdog, threads, active, observers);
  final BlockingQueue<Input> mailbox = new LinkedBlockingQueue<>();
  final List<ScriptedAgent> agents = new CopyOnWriteArrayList<>();
  private long nextId;

  @BeforeEach
  void hold() {
    watchdog.set(new Effect.WatchdogDeadlines(clock.in(1_000), clock.in(2_000), true, "i1"));
    runner.add(resource("ledger"));
  }

  @AfterEach
  void close() {
    agents.forEach(agent -> agent.blocked.countDown());
    threads.close();
    watchdog.close();
  }

  Effect.RunOperation operation(Operation operation, Role role, long token) {
    Effect.Grant grant = new Effect.Grant(role, token, role == Role.PROMOTED);
    return Fixtures.runOperation(++nextId, operation, "ledger", grant, "because");
  }

  void occupyAllThreads() throws InterruptedException {
    for (int i = 0; i < LIMIT; i++) {
      ScriptedAgent agent = blockingAgent("blocker" + i);
      run(Operation.START, "blocker" + i, 1);
      assertThat(agent.entered.await(10, TimeUnit.SECONDS)).isTrue();
    }
  }

  ScriptedAgent blockingAgent(String id) {
    ScriptedAgent agent =
        new ScriptedAgent() {
          @Override
          void starting() throws InterruptedException {
            entered.countDown();
            blocked.await();
          }
        };
    script(id, agent);
    return agent;
  }

  void script(String id, ScriptedAgent agent) {
    runner.add(
        Resource.of(
                id,
                () -> {
                  agents.add(agent);
                  return agent;
                })
            .build());
  }

  Resource resource(String id) {
    return Resource.of(
            id,
            () -> {
              ScriptedAgent agent = new ScriptedAgent();
              agents.add(agent);
              return agent;
            })
        .build();
  }

  Effect.RunOperation start(String resource, long token) {
    return operation(Operation.START, resource, token);
  }

  Effect.RunOperation stop(String resource, long token) {
    return operation(Operation.STOP, resource, token);
  }

  Effect.RunOperation monitor(String resource, long token) {
    return operation(Operation.MONITOR, resource, token);
  }

  Effect.RunOperation operation(Operation operation, String resource, long token) {
    return Fixtures.runOperation(nextId++, operation, resource, token, "because");
  }

  long run(Operation operation, String resource, long token) {
    Effect.RunOperation call = operation(operation, resource, token);
    runner.run(call, mailbox::add);
    return call.id();
  }

  Input answer(Effect.RunOperation operation) throws InterruptedException {
    runner.run(operation, mailbox::add);
    Input answer = mailbox.poll(10, TimeUnit.SECONDS);
    assertThat(answer).as("the answer to %s", operation).isNotNull();
    return answer;
  }

  String result(Effect.RunOperation operation) throws InterruptedException {
    Input answer = answer(operation);
    assertThat(answer).isInstanceOf(Input.OperationReturned.class);
    Input.OperationReturned returned = (Input.OperationReturned) answer;
    assertThat(returned.id()).isEqualTo(operation.id());
    return returned.failure();
  }

  static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
