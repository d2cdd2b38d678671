package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The DC and the node each keep single code from running as a clone, without the other's help. */
class KindChecksTest {
  private final Deployments shop = new Deployments();

  @BeforeEach
  void start() {
    shop.start(new Release("shop", 2, service("job", it -> it.cloned(clone -> {}))), "new");
    shop.start(release(service("job")), "old");
  }

  @Test
  void theDcOrdersNoStartOnANodeThatStillOffersTheFormerKind() {
    MemberDocument member = shop.cluster.read(DocumentKey.member("old"), MemberDocument.class);
    shop.cluster.node("old").paused = true;

    shop.cluster.write(DocumentKey.member("old"), member.withAgents(new TreeSet<>(Set.of("job"))));
    shop.pass(1);

    assertThat(shop.cluster.read(DocumentKey.orders("old"), OrdersDocument.class).actions())
        .isEmpty();
  }

  @Test
  void aNodeDropsTheStartOfAnotherKind() {
    shop.cluster.node("new").paused = true;
    OrderNumber number = new OrderNumber(shop.cluster.term().term(), 100);
    List<OrderedAction> start =
        List.of(
            Fixtures.orderedAction(
                number.token(), Operation.START, "job", List.of(), "it is a clone"));

    shop.cluster.write(
        DocumentKey.orders("old"),
        new OrdersDocument(
            shop.cluster.lease("old").incarnation(), number, start, new TreeSet<>(), false));
    shop.pass(1);

    assertThat(shop.cluster.read(DocumentKey.report("old"), ReportDocument.class).consumed())
        .isEqualTo(number);
    assertThat(shop.cluster.node("old").active).isEmpty();
  }
}
