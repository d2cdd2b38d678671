package io.pacekeeper.examples.shop;

import io.pacekeeper.api.Resource;
import java.util.List;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Sends the messages of all orders to the warehouse, from one instance and at least once. */
@Configuration(proxyBeanMethods = false)
class Outbox {
  record Message(long position, String tenant, long number, String item) {}

  /** A stop interrupts the loop. If the loop throws, the cluster starts it again. */
  @Bean
  Resource relay(DataSource source, Warehouse warehouse) {
    return Resource.whileRunning(
            "outbox",
            activation -> {
              FencedDatabase database = FencedDatabase.claim(source, activation);
              while (activation.isValid()) {
                List<Message> messages = database.transaction(Outbox::oldest);
                if (messages.isEmpty()) {
                  Thread.sleep(200);
                } else {
                  warehouse.ship(messages, activation.fencingToken());
                  database.transaction(db -> delete(db, messages));
                }
              }
            })
        .build();
  }

  private static List<Message> oldest(JdbcClient db) {
    return db.sql("select * from outbox order by position limit 100")
        .query((row, index) ->
            new Message(
                row.getLong("position"),
                row.getString("tenant"),
                row.getLong("number"),
                row.getString("item")))
        .list();
  }

  /** Names each row, because one with a smaller position may have been committed meanwhile. */
  private static int delete(JdbcClient db, List<Message> sent) {
    return db.sql("delete from outbox where position in (:sent)")
        .param("sent", sent.stream().map(Message::position).toList())
        .update();
  }
}
