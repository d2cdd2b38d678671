package io.pacekeeper.core.promise;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Witnesses;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PromisedLeaseTest {
  private final PromisedLease promisedLease = new PromisedLease(Duration.ofNanos(100));

  @BeforeEach
  void theLeaseListsTwoWitnesses() {
    promisedLease.renewing(listing("a", "b"));
    promisedLease.renewed(0);
  }

  @Test
  void allWitnessesHaveToAnswerAndTheLeaseCountsFromTheRequest() {
    promisedLease.ask(1, 50);
    promise(1, "a", "a", "stranger");

    assertThat(promisedLease.orLater(0)).isZero();

    promisedLease.ask(2, 60);
    promise(1, "b");

    assertThat(promisedLease.orLater(0)).isEqualTo(150);
  }

  @Test
  void theAnswersToAnEarlierRoundCountForNothing() {
    promisedLease.ask(1, 10);
    promisedLease.ask(2, 50);
    promise(1, "a", "b");

    assertThat(promisedLease.orLater(0)).isZero();
  }

  @Test
  void theLimitCountsFromTheLastRenewalThatIsKnownAsCommitted() {
    promisedLease.renewing(listing("a", "b"));
    promisedLease.ask(1, 950);
    promise(1, "a", "b");

    assertThat(promisedLease.orLater(0)).isEqualTo(1000);
  }

  @Test
  void anOpenChangeNeedsBothListsAndAllowsNoOther() {
    promisedLease.renewing(listing("a", "c"));

    assertThat(promisedLease.renewing(listing("d"))).isEqualTo(listing("a", "c"));
    assertThat(promisedLease.witnesses()).containsExactly("a", "b", "c");

    promisedLease.renewed(10);

    assertThat(promisedLease.witnesses()).containsExactly("a", "c");
  }

  @Test
  void nobodyIsAskedWhileTheStoredListMayBeEmpty() {
    promisedLease.renewing(listing());

    assertThat(promisedLease.witnesses()).isEmpty();

    promisedLease.renewed(10);
    promisedLease.renewing(listing("a"));

    assertThat(promisedLease.witnesses()).isEmpty();
  }

  private void promise(long round, String... witnesses) {
    for (String witness : witnesses) {
      promisedLease.count(new PeerMessage(PeerMessage.Kind.PROMISE, witness, "holder", round));
    }
  }

  private static Witnesses listing(String... nodes) {
    return new Witnesses(
        Duration.ofNanos(1000),
        Maps.toMap(List.of(nodes), node -> node),
        Set.of(),
        Machine.UNKNOWN,
        "");
  }
}
