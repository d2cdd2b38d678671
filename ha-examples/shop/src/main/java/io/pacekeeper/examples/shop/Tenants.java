package io.pacekeeper.examples.shop;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Service;

/** The tenants, in 64 shards. This bean holds those that are active on this instance. */
@Service
@HaResource(Tenants.ID)
@Shards(64)
public class Tenants {
  static final String ID = "tenants";

  private static final Logger LOG = LoggerFactory.getLogger(Tenants.class);

  private final Map<Integer, Shard> shards = new ConcurrentHashMap<>();
  private final DataSource source;
  private final HaNode node;

  Tenants(DataSource source, HaNode node) {
    this.source = source;
    this.node = node;
  }

  @Start
  public void start(Activation activation) throws SQLException {
    LOG.info("shard {} opens", activation.instance());
    FencedDatabase database = FencedDatabase.claim(source, activation);
    shards.put(activation.instance(), new Shard(activation, database, node.name()));
  }

  @Stop
  public void stop(Activation activation) throws InterruptedException {
    Shard shard = shards.remove(activation.instance());
    if (shard != null) {
      shard.awaitIdle();
    }
    LOG.info("shard {} is closed", activation.instance());
  }

  /** Returns nothing if that shard cannot take the order here and now. */
  Optional<Order> place(int number, String tenant, String id, String item)
      throws SQLException, InterruptedException {
    Shard shard = shards.get(number);
    return shard == null ? Optional.empty() : shard.place(tenant, id, item);
  }
}
