package io.pacekeeper.examples.shop;

import io.pacekeeper.jdbc.FencedJdbc;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/**
 * Stands for another system, so it has transactions of its own. It refuses a sender that has been
 * replaced, and ignores a message that it has had before.
 */
@Component
class Warehouse {
  private static final String SHIP_ONCE =
      """
      insert into shipments (tenant, number, item) select :tenant, :number, :item
      where not exists (select 1 from shipments where tenant = :tenant and number = :number)
      """;

  private final DataSource source;

  Warehouse(DataSource source) {
    this.source = source;
  }

  void ship(List<Outbox.Message> messages, long token) throws SQLException {
    try (Connection connection = source.getConnection()) {
      FencedJdbc.of("warehouse", token)
          .run(
              connection,
              same -> {
                JdbcClient db = JdbcClient.create(new SingleConnectionDataSource(same, true));
                messages.forEach(message -> db.sql(SHIP_ONCE).paramSource(message).update());
              });
    }
  }
}
