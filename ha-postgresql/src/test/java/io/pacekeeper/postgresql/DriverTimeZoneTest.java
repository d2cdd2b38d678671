package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.postgresql.connection.DriverTimeZone;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A process of Pacekeeper's own connects from a zone that the server does not know. */
@Isolated
class DriverTimeZoneTest extends OnPostgres {
  @Test
  @SuppressWarnings("ThreeLetterTimeZoneID") // Only Java has such names.
  void itConnectsAndKeepsItsLocalTime() throws SQLException {
    TimeZone own = TimeZone.getDefault();
    closing(() -> TimeZone.setDefault(own));

    TimeZone.setDefault(TimeZone.getTimeZone("IST"));
    ZoneId local = ZoneId.systemDefault();
    assertThatThrownBy(() -> attached(url)).hasMessageContaining("TimeZone");

    DriverTimeZone.install();

    assertThat(create(attached(url)).written()).hasSize(1);
    assertThat(ZoneId.systemDefault()).isEqualTo(local);
  }
}
