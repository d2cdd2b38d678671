package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The node cannot copy the TLS settings of a pool that hides its properties, as DBCP2 does. */
class HiddenPropertiesTest {
  private static final String URL = "jdbc:postgresql://db/shop";

  @RegisterExtension final Contexts contexts = new Contexts();

  /** Its properties can only be written. */
  public static class Hiding {
    public void setConnectionProperties(String properties) {}
  }

  @Test
  void theStartWarnsUntilTheNodeHasAnSslMode() {
    DataSourceLogin login = new DataSourceLogin(new Hiding());

    new ClusterStore(URL + "?sslmode=verify-full", login).warnOfHiddenTls(Map.of());
    new ClusterStore(URL, login).warnOfHiddenTls(Map.of("sslmode", "verify-full"));
    assertThat(contexts.warnings()).isEmpty();

    new ClusterStore(URL, login).warnOfHiddenTls(Map.of());
    assertThat(contexts.warnings())
        .singleElement()
        .asString()
        .contains("Hiding", "TLS", "pacekeeper.client.sslmode");
  }

  @Test
  void aPoolThatShowsThatItHasNoPropertiesCausesNoWarning() {
    for (Object pool : List.of(new HikariDataSource(), new DriverManagerDataSource(URL))) {
      new ClusterStore(URL, new DataSourceLogin(pool)).warnOfHiddenTls(Map.of());
    }

    assertThat(contexts.warnings()).isEmpty();
  }
}
