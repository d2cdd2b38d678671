package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.pacekeeper.api.Activation;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PublishedTextsTest extends OperationRunnerFixture {
  private static final String LONG = "x".repeat(PublishedTexts.MAX_VALUE);
  private Activation ledger;

  @BeforeEach
  void startLedger() throws InterruptedException {
    assertThat(result(start("ledger", 7))).isNull();
    ledger = agents.get(0).activation;
  }

  private static Input published(Map<String, String> values) {
    return new Input.ServicePublished("ledger", 7, /* ofPromotion= */ false, new TreeMap<>(values));
  }

  @Test
  void theControllerReceivesAllValuesAtEachChange() {
    ledger.publish("address", "host:1");
    ledger.publish("address", "host:1");
    ledger.publish("zone", "east");
    ledger.publish("address", "");
    ledger.publish("nothing", "");

    assertThat(mailbox)
        .containsExactly(
            published(Map.of("address", "host:1")),
            published(Map.of("address", "host:1", "zone", "east")),
            published(Map.of("zone", "east")));
  }

  @Test
  void whatIsTooLongOrTooMuchIsRefusedWithTheRemedy() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ledger.publish("page", LONG + "x"))
        .withMessage(
            "ledger can publish up to 1000 characters as 'page', but these are 1001: publish where"
                + " to find them");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ledger.publish("my key", "1"))
        .withMessageContaining("it is 'my key'");
    for (int i = 0; i < PublishedTexts.MAX_KEYS; i++) {
      ledger.publish("key" + i, "1");
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ledger.publish("more", "1"))
        .withMessage(
            "ledger can publish up to 20 values: publish an empty one under another key before"
                + " 'more'");
    ledger.publish("key0", "");
    ledger.publish("more", "1");
  }

  @Test
  void theServicesOfANodeShareALimitAndWhatEndsMakesRoom() throws Exception {
    for (int i = 0; i < PublishedTexts.MAX_KEYS; i++) {
      ledger.publish("key" + i, LONG);
    }
    mailbox.clear();
    for (int other = 0; other < 3; other++) {
      runner.add(resource("other" + other));
      assertThat(result(start("other" + other, 8))).isNull();
    }
    assertThatIllegalStateException()
        .isThrownBy(() -> {
          for (int i = 0; i < 60; i++) {
            agents.get(1 + i / 20).activation.publish("key" + i % 20, LONG);
          }
        })
        .withMessage(
            "other2 cannot publish 'key3': the services of a node can publish 64000 characters"
                + " together");

    runner.revoke(new Effect.RevokeActivation("ledger", 7));

    agents.get(3).activation.publish("key3", LONG);
  }

  @Test
  void nothingIsPublishedAfterTheEndOfThePermission() {
    runner.revoke(new Effect.RevokeActivation("ledger", 7));

    ledger.publish("address", "host:1");

    assertThat(mailbox).isEmpty();
  }
}
