package io.pacekeeper.examples.shop;

import static io.pacekeeper.examples.shop.Instance.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.jdbc.StaleTokenException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

/** One instance of the example, in this JVM and on H2. */
class ShopApplicationTest {
  private static final Duration WAIT = Duration.ofMinutes(1);

  @Test
  @Tag("slow")
  void anOrderIsTakenOnceShippedAndReported(@TempDir Path folder) throws Exception {
    try (ConfigurableApplicationContext shop =
        SpringApplication.run(
            ShopApplication.class,
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--pacekeeper.standalone-folder=" + folder,
            "--pacekeeper.startup-delay=0s",
            "--spring.datasource.url=jdbc:h2:mem:shop",
            "--shop.report-cron=* * * * * *")) {
      String url = "http://127.0.0.1:" + shop.getEnvironment().getProperty("local.server.port");
      String acme = url + "/tenants/acme";
      await()
          .atMost(WAIT)
          .until(() -> send("PUT", acme + "/orders/a?item=tea").statusCode() == 200);

      assertThat(send("PUT", acme + "/orders/a?item=tea").body()).contains("\"number\":1");
      assertThat(send("PUT", acme + "/orders/a?item=jam").statusCode()).isEqualTo(409);
      assertThat(send("PUT", acme + "/orders/b?item=").statusCode()).isEqualTo(400);
      assertThat(send("PUT", acme + "/orders/b?item=jam").body()).contains("\"number\":2");
      assertThat(send("GET", acme + "/owner").body()).contains(url, "\"shard\":16");
      assertThat(send("GET", url + "/actuator/prometheus").body())
          .contains("shop_requests_total", "pacekeeper_resource_active");
      assertThat(send("GET", url + "/actuator/pacekeeper-page/").statusCode()).isEqualTo(200);

      JdbcClient db = shop.getBean(JdbcClient.class);
      await()
          .atMost(WAIT)
          .until(() -> db.sql("select orders from reports").query(Long.class).list().contains(2L));
      await()
          .atMost(WAIT)
          .until(() -> db.sql("select * from outbox").query().listOfRows().isEmpty());
      assertThat(db.sql("select item from shipments order by number").query(String.class).list())
          .containsExactly("tea", "jam");
    }
  }

  @Test
  void theWarehouseIgnoresARepetitionAndRefusesAFormerSender() throws SQLException {
    EmbeddedDatabase source =
        new EmbeddedDatabaseBuilder()
            .setType(EmbeddedDatabaseType.H2)
            .addScript("schema.sql")
            .build();
    try {
      Warehouse warehouse = new Warehouse(source);
      warehouse.ship(List.of(new Outbox.Message(1, "acme", 1, "tea")), 7);
      warehouse.ship(List.of(new Outbox.Message(1, "acme", 1, "tea")), 8);

      assertThatThrownBy(() -> warehouse.ship(List.of(new Outbox.Message(2, "acme", 2, "jam")), 7))
          .isInstanceOf(StaleTokenException.class);
      assertThat(
              JdbcClient.create(source)
                  .sql("select item from shipments")
                  .query(String.class)
                  .list())
          .containsExactly("tea");
    } finally {
      source.shutdown();
    }
  }
}
