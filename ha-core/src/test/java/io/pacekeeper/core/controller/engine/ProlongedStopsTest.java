package io.pacekeeper.core.controller.engine;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ProlongedStopsTest {
  private final TinyCluster cluster = new TinyCluster();

  /** Returns a node whose job has been stopping for three minutes. */
  private TinyCluster.Node stopping(boolean awaitsRun) {
    cluster.join("dc");
    cluster.pass(ofSeconds(2));
    TinyCluster.Node node =
        cluster.join("worker", Deployments.service("job", Resource.Builder::longStop));
    cluster.pass(ofSeconds(10));
    long token = node.active.get("job");
    node.holdsOperations = true;
    node.tell(new Input.ResourceRemoved("job"));
    cluster.pass(ofSeconds(2));
    if (awaitsRun) {
      node.tell(new Input.StopAwaitsRun("job", token, Instant.EPOCH));
    }
    cluster.pass(ofMinutes(3));
    return node;
  }

  @Test
  void anAdministratorEndsTheWaitByFencing() {
    TinyCluster.Node node = stopping(true);
    assertThat(node.halted).isNull();
    String incarnation =
        cluster.read(DocumentKey.lease("worker"), LeaseDocument.class).incarnation();
    FencingDocument.Request request =
        new FencingDocument.Request(
            incarnation,
            FencingDocument.Scope.PROCESS,
            FencingAction.REBOOT,
            "its job hangs",
            "alice",
            cluster.now().wall(),
            0);

    cluster.write(
        DocumentKey.fencing("worker"), Fixtures.fencingDocument(request, List.of(), List.of()));
    cluster.pass(ofSeconds(8));

    assertThat(node.halted).isNotNull();
  }

  @Test
  void theTimeoutHoldsForALongStopWithoutARun() {
    assertThat(stopping(false).halted).contains("the stop of job failed");
  }
}
