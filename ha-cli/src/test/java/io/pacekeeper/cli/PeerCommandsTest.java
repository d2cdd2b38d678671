package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.testkit.InMemoryStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flags of {@code pk host run} for peers. */
@Timeout(60)
class PeerCommandsTest {
  private static final String ADDRESS = "memory://peers";

  @TempDir Path folder;

  @BeforeAll
  static void open() {
    MemoryProvider.STORES.put(ADDRESS, InMemoryStore.create(Duration.ofSeconds(30)));
  }

  @AfterAll
  static void close() {
    MemoryProvider.STORES.remove(ADDRESS).close();
  }

  @ParameterizedTest
  @CsvSource({
    "--peer-port 70000, the peer port must be 0 to 65535",
    "--peer-address 127.0.0.1, the peer address has no effect without a peer port",
    "--peer-bind-address 127.0.0.1, the peer bind address has no effect without a peer port",
    "--outage-limit 1m, the outage limit has no effect without a peer port",
    "--peer-port 0 --outage-limit 5s, the outage limit must be at least the lease of 20s"
  })
  void aHostRefusesAFlagThatCannotWork(String flags, String reason) {
    List<String> words = new ArrayList<>(List.of("host", "run", "--folder", folder.toString()));
    words.addAll(List.of(("--cluster shop --node host1 --no-credentials " + flags).split(" ")));

    PkCall call = PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", ADDRESS), words.toArray(String[]::new));

    assertThat(call.err()).startsWith("pk: " + reason).hasLineCount(1);
  }
}
