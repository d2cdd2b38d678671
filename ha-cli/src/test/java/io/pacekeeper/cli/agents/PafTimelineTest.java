package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The timeline decides an election, so {@code pk-paf} must find it in the log as long as the
 * control file has the old one.
 */
@Tag("slow")
class PafTimelineTest {
  private static final Path SCRIPT = Path.of("../distribution/src/main/paf/lib/paf/database.sh");

  @AutoClose private PostgresServer server;
  private String programs;

  @BeforeEach
  void promoteWithoutACheckpoint() throws Exception {
    assumeTrue(PostgresServer.installed(), "skipped: PostgreSQL is not installed");
    server = new PostgresServer();
    programs = server.query("select setting from pg_config where name = 'BINDIR'").getFirst();
    server.stop();
    server.shell("cp data/global/pg_control old; touch data/standby.signal");
    server.start();
    server.promote();
    server.crash();
    server.shell("cp old data/global/pg_control");
  }

  @Test
  void aNewTimelineIsFoundAmongSegmentsThatPostgresHasOnlyPreallocated() throws Exception {
    server.shell("truncate -s 16M data/pg_wal/0000000200000000000000{10..99}");

    assertTimeline(2);
  }

  @Test
  void aTimelineWithoutARecordDoesNotCount() throws Exception {
    server.shell("for size in 0 16M; do truncate -s $size data/pg_wal/000000020*; done");

    assertTimeline(1);
  }

  private void assertTimeline(int expected) throws IOException {
    String check =
        "%s\ndata=data bin='%s'\n[ \"$(own_timeline)\" = %s ]"
            .formatted(Files.readString(SCRIPT), programs, expected);
    assertThatNoException().isThrownBy(() -> server.shell(check));
  }
}
