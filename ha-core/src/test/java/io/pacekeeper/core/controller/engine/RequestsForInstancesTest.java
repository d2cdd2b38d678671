package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.RequestsDocument;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A request that names a numbered clone applies to all its instances on the node. */
class RequestsForInstancesTest {
  private final Deployments shop = new Deployments();

  private AnswersDocument.Answer ask(NodeRequest.Kind kind, String argument) {
    NodeRequest request =
        new NodeRequest("r1", kind, "shard", argument, "root", shop.cluster.now().wall());
    shop.cluster.write(DocumentKey.requests("n1"), new RequestsDocument(List.of(request)));
    shop.pass(1);
    return shop.cluster.read(DocumentKey.answers("n1"), AnswersDocument.class).answers().get(0);
  }

  @BeforeEach
  void start() {
    shop.start(
        release(service("shard", it -> it.cloned(c -> c.globallyUnique(true).max(2).nodeMax(2)))),
        "n1");
  }

  @Test
  void aRefreshMonitorsEach() {
    assertThat(ask(NodeRequest.Kind.REFRESH, "").text()).endsWith("monitors now shard:0, shard:1");
  }

  @Test
  void aMonitorByHandFailsIfThatOfOneInstanceDoes() {
    shop.cluster.node("n1").service =
        call ->
            call.operation() == Operation.MONITOR && call.resource().equals("shard:1")
                ? "it broke"
                : null;

    AnswersDocument.Answer answer = ask(NodeRequest.Kind.RUN, "monitor");

    assertThat(answer.done()).isFalse();
    assertThat(answer.text()).contains("shard:1 failed", "shard:0 succeeded");
  }
}
