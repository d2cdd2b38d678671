package io.pacekeeper.zookeeper.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.store.Credentials;
import io.pacekeeper.zookeeper.fixture.LayerUser;
import io.pacekeeper.zookeeper.fixture.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnonymousReadTest {
  @ParameterizedTest
  @CsvSource({"yes, ALLOWED", "no, REFUSED"})
  @Tag("slow")
  void itShowsWhetherAServerEnforcesAccessLists(
      String skips, AnonymousRead result, @TempDir Path folder) throws Exception {
    try (ServerProcess server = ServerProcess.start(folder, List.of("skipACL=" + skips))) {
      ZooKeeperOptions options =
          ZooKeeperOptions.of(server.connectString(), "shop")
              .withCredentials(Credentials.of("shop", "secret".toCharArray()));
      new LayerUser(options).connect().close();

      assertThat(AnonymousRead.tryEach(options, Duration.ofSeconds(30)))
          .isEqualTo(Map.of(server.connectString(), result));
    }
  }
}
