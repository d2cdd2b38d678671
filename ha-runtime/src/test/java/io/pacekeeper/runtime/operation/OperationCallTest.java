package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.runtime.Fixtures;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OperationCallTest {
  private final OperationCall call =
      new OperationCall(Fixtures.runOperation(1, Operation.START, "ledger", 7, "because"));

  @AfterEach
  void clear() {
    Thread.interrupted();
  }

  @Test
  void itIsInterruptedWhileTheApplicationsCodeRuns() {
    assertThat(call.begin()).isTrue();

    call.interrupt(null);

    assertThat(Thread.currentThread().isInterrupted()).isTrue();
  }

  @Test
  void anInterruptAfterTheEndReachesNobody() {
    assertThat(call.begin()).isTrue();
    call.end();

    call.interrupt(null);

    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void anInterruptThatCameAtTheEndGoesWithTheOperation() {
    assertThat(call.begin()).isTrue();
    call.interrupt(null);

    call.end();

    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void anInterruptBeforeTheBeginningHasItNotBegin() {
    call.interrupt(null);

    assertThat(call.begin()).isFalse();
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }
}
