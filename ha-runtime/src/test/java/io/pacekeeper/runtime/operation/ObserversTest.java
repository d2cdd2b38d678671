package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Operation;
import io.pacekeeper.runtime.ThreadShortage;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ObserversTest extends OperationRunnerFixture {
  private final List<String> seen = new CopyOnWriteArrayList<>();

  private NodeObserver named(String name) {
    return new NodeObserver() {
      @Override
      public Running begins(String resource, Operation operation) {
        seen.add(name + " begins " + operation + " " + resource);
        return (outcome, thrown) ->
            seen.add(name + " ended " + outcome + (thrown == null ? "" : " " + thrown));
      }
    };
  }

  @Test
  void observersSeeHowOperationsEnd() throws Exception {
    observers.add(named("one"));
    observers.add(named("two"));

    result(start("ledger", 7));
    await().until(() -> seen.size() == 4);
    assertThat(seen)
        .containsExactly(
            "one begins START ledger",
            "two begins START ledger",
            "two ended SUCCESS",
            "one ended SUCCESS");
  }

  @Test
  void aChangeThatNoThreadCouldTellIsToldAtTheNextCall() {
    observers.hosts("shop", Map.of("vip", false));
    observers.add(
        new NodeObserver() {
          @Override
          public void resourcesChanged() {
            seen.add("changed");
          }
        });
    try (var shortage = new ThreadShortage(Observers.class)) {
      assertThatCode(() -> observers.hosts("shop", Map.of())).doesNotThrowAnyException();
    }

    observers.hosts("shop", Map.of());

    await().until(() -> seen.contains("changed"));
  }

  @Test
  void whatIsThrownInterruptedOrRefusedIsToldApart() throws Exception {
    observers.add(named("one"));
    script(
        "broken",
        new ScriptedAgent() {
          @Override
          void starting() {
            throw new IllegalStateException("no disk");
          }
        });
    result(start("broken", 7));
    ScriptedAgent slow = blockingAgent("slow");
    long id = run(Operation.START, "slow", 8);
    slow.entered.await();
    runner.interrupt(id);
    mailbox.take();
    clock.advanceMillis(1_500);
    answer(start("ledger", 9));

    await().until(() -> seen.size() == 6);
    assertThat(seen)
        .contains(
            "one ended FAILURE java.lang.IllegalStateException: no disk",
            "one ended INTERRUPTED java.lang.InterruptedException",
            "one ended REFUSED");
  }

  @Test
  void anObserverThatThrowsChangesNothing() throws Exception {
    observers.add(
        new NodeObserver() {
          @Override
          public Running begins(String resource, Operation operation) {
            throw new IllegalStateException("a broken observer");
          }
        });
    observers.add(
        new NodeObserver() {
          @Override
          public Running begins(String resource, Operation operation) {
            return (outcome, thrown) -> {
              throw new IllegalStateException("another one");
            };
          }
        });
    observers.add(named("three"));

    assertThat(result(start("ledger", 7))).isNull();

    await().until(() -> seen.contains("three ended SUCCESS"));
    assertThat(active.find("ledger")).isPresent();
  }
}
