package io.pacekeeper.compatibility.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.postgresql.connection.Schema;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A released migration never changes. Existing databases would not get the change, and Flyway and
 * Liquibase refuse a file with another checksum.
 */
class MigrationsTest {
  private static final String FILE = "migrations.txt";

  /** Returns the names of the recorded migrations, in their order. */
  static List<String> of(Release release) throws IOException {
    return release.lines(FILE);
  }

  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void itsMigrationsAreUnchanged(Release release) throws IOException {
    assertThat(of(release)).isNotEmpty();
    for (String migration : of(release)) {
      assertThat(today(migration))
          .as("%s is released: put the change into the next version of the schema", migration)
          .isEqualToNormalizingNewlines(release.text(migration));
    }
  }

  @Test
  @EnabledIfSystemProperty(named = Release.RECORD, matches = ".+")
  void recordsThisVersion() throws IOException {
    Files.write(Release.recorded(FILE), Schema.MIGRATIONS);
    for (String migration : Schema.MIGRATIONS) {
      Files.writeString(Release.recorded(migration), today(migration));
    }
  }

  private static String today(String migration) throws IOException {
    return Resources.toString(Resources.getResource(PostgresNode.class, migration), UTF_8);
  }
}
