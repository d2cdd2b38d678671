package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.runtime.log.LogContext;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationWarmupTest {
  @Test
  void eachRehearsedOperationSucceeds() {
    List<Input> answers = new ArrayList<>();

    OperationWarmup.play(new LogContext("shop", "node1"), answers::add);

    assertThat(answers)
        .isNotEmpty()
        .allMatch(one -> one instanceof Input.OperationReturned end && end.failure() == null);
  }
}
