package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class AgentRequestsTest {
  private final List<Effect.ToLayer> sent = new ArrayList<>();
  private Consumer<Effect.ToLayer> layer = sent::add;
  private final AgentRequests requests =
      new AgentRequests(
          request -> layer.accept(request), () -> Instant.EPOCH, Duration.ofMillis(1));

  @Test
  void nothingWaitsForAStoreThatIsAwayOrSilent() {
    assertThatThrownBy(requests::read).hasMessageContaining("no connection");
    assertThat(requests.takes(new Input.Connected(1))).isFalse();
    assertThatThrownBy(requests::read).hasMessageContaining("does not answer");
    assertThat(requests.takes(new Input.ReadFailed(-1, "that of somebody else"))).isFalse();
    assertThatThrownBy(requests::read).hasMessageContaining("no connection");
    assertThat(sent).hasSize(1);

    assertThat(requests.takes(new Input.ReadFailed(((Effect.Read) sent.get(0)).request(), "late")))
        .isTrue();

    assertThatThrownBy(requests::read).hasMessageContaining("does not answer");
  }

  @Test
  void onlyAConfirmedWriteSucceeds() {
    requests.takes(new Input.Connected(1));

    assertThat(commit(id -> new Input.Committed(id, List.of()))).isTrue();
    assertThat(commit(id -> new Input.Conflicted(id, DocumentKey.CONFIG))).isFalse();
    assertThatThrownBy(() -> commit(Input.Uncertain::new)).hasMessageContaining("not confirmed");
    assertThatThrownBy(() -> commit(id -> new Input.Refused(id, "no role")))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("no role");
  }

  private boolean commit(LongFunction<Input.FromLayer> answer) {
    layer = request -> requests.takes(answer.apply(((Effect.Commit) request).request()));
    return requests.commit(Transaction.of(new Transaction.Check(DocumentKey.CONFIG, 0)));
  }
}
