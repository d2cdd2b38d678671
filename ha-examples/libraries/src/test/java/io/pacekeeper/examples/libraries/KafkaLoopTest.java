package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.programs.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KafkaLoopTest extends BusyServiceContract {
  private static KafkaBroker broker;

  private final TcpProxy network = broker.route("consumer");
  private final String topic = broker.newTopic(500);
  private final List<Integer> handled = new CopyOnWriteArrayList<>();
  private final ManualActivation activation = new ManualActivation();

  @BeforeAll
  static void startBroker(@TempDir Path folder) throws IOException {
    broker = new KafkaBroker(folder, List.of("consumer"));
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @Override
  Object service() {
    return new KafkaLoop(network.connectString(), topic, record -> work()).resource();
  }

  @Test
  void theSuccessorOfAStopInTheMiddleOfABatchBeginsWithTheNextRecord() throws Exception {
    activation.forceStop(startAndAwaitRecords(activation)::stop);
    var next = new ManualActivation();
    next.forceStop(startAndAwaitRecords(next)::stop);

    assertThat(handled).isEqualTo(IntStream.rangeClosed(1, handled.size()).boxed().toList());
  }

  @Test
  void theStopFitsItsBudgetWhileTheBrokerIsSilent() throws Exception {
    ResourceAgent loop = startAndAwaitRecords(activation);
    network.freeze();
    try {
      activation.forceStop(loop::stop);
    } finally {
      network.heal();
    }
  }

  @Test
  void aConsumerThatCannotBeCreatedIsAFailureAndTheStopSucceeds() throws Exception {
    ResourceAgent loop = new KafkaLoop("no port", topic, record -> {}).resource().newAgent();
    loop.start(activation);

    await().untilAsserted(() -> assertThat(activation.failure()).contains("KafkaException"));
    activation.forceStop(loop::stop);
  }

  /** Waits longer than the loop's patience with its brokers. */
  @Test
  @Tag("thorough")
  void aTopicThatDoesNotExistYetIsNoFailure() throws Exception {
    ResourceAgent loop =
        new KafkaLoop(network.connectString(), "later", record -> {}).resource().newAgent();
    loop.start(activation);

    await()
        .during(Duration.ofSeconds(35))
        .atMost(Duration.ofMinutes(1))
        .until(() -> activation.failure() == null);
    activation.forceStop(loop::stop);
  }

  private ResourceAgent startAndAwaitRecords(Activation granted) throws Exception {
    int before = handled.size();
    Consumer<String> handler =
        record -> {
          Work.forMillis(50);
          handled.add(Integer.valueOf(record));
        };
    ResourceAgent loop =
        new KafkaLoop(network.connectString(), topic, handler).resource().newAgent();
    loop.start(granted);
    await().atMost(Duration.ofSeconds(30)).until(() -> handled.size() > before + 2);
    return loop;
  }
}
