package io.pacekeeper.core.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.ActionLog.Inbox;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActionLogTest {
  private Inbox inbox = Inbox.EMPTY;
  private ActionLog log = ActionLog.EMPTY;

  private static OperatorAction action(int second, boolean run, List<String> deeds) {
    Instant at = Instant.ofEpochSecond(second);
    return new OperatorAction(
        "id" + second, new ChangeNote("ann", "pk", at), at, deeds, List.of(), 0, run, null, "");
  }

  private static OperatorAction action(int second) {
    return action(second, false, List.of("restart of ledger"));
  }

  private void addAndCopy(OperatorAction action) {
    inbox = inbox.with(action, log);
    log = log.with(inbox);
  }

  @Test
  void theInboxDropsWhatWasCopied() {
    addAndCopy(action(1));
    addAndCopy(action(2));

    assertThat(inbox.actions()).containsExactly(action(2));
    assertThat(log).isEqualTo(new ActionLog(List.of(action(1), action(2)), 2, null, null));
  }

  @Test
  void anOutcomeReplacesItsActionInItsPlace() {
    OperatorAction failed = action(1).withOutcome(Ending.FAILED, "no disk");
    List.of(action(1), action(2), failed).forEach(this::addAndCopy);

    assertThat(log.actions()).containsExactly(failed, action(2));
  }

  @Test
  void withoutADcTheInboxStaysSmallAndTheLossIsKnown() {
    for (int second = 1; second <= 1000; second++) {
      inbox = inbox.with(action(second), log);
    }

    assertThat(bytes(inbox.actions())).isBetween(Inbox.MAX_BYTES / 2, Inbox.MAX_BYTES);
    assertThat(log.with(inbox).goneUntil()).isEqualTo(inbox.actions().getFirst().at());
  }

  @Test
  void directivesThatWereLostDoNotHideNewActions() {
    List.of(action(1), action(2)).forEach(this::addAndCopy);
    inbox = Inbox.EMPTY;

    addAndCopy(action(3));

    assertThat(log.actions()).containsExactly(action(1), action(2), action(3));
    assertThat(log.goneUntil()).isNull();
  }

  @Test
  void aLogThatIsTooLargeLosesItsRunsFirst() {
    List<String> large = Collections.nCopies(10, "ä".repeat(200));
    addAndCopy(action(1));
    for (int second = 2; second < 200; second++) {
      addAndCopy(action(second, second % 2 == 0, large));
    }
    assertThat(log.actions()).startsWith(action(1));
    assertThat(log.goneUntil()).isNull();
    assertThat(log.runsGoneUntil()).isNotNull();

    for (int second = 200; second < 300; second++) {
      addAndCopy(action(second, false, large));
    }

    assertThat(bytes(log.actions())).isLessThanOrEqualTo(ActionLog.MAX_BYTES);
    assertThat(log.goneUntil()).isNotNull();
  }

  private static int bytes(List<OperatorAction> actions) {
    return actions.stream().mapToInt(OperatorAction::bytes).sum();
  }
}
