package io.pacekeeper.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The example on PostgreSQL and real JVMs, while clients keep ordering.
 *
 * <p>The test scales to 1, 3 and 2 JVMs, kills and replaces one, and rolls a release out. Each
 * confirmed order has to be stored and shipped, and the shards have to be even after each step.
 */
@Tag("thorough")
class ShopDeploymentTest {
  private static final Duration WAIT = Duration.ofSeconds(90);
  private static final Pattern SHARD =
      Pattern.compile("(?m)^(\\S+) shard (\\d+) (opens|is closed)$");

  private final List<Instance> all = new ArrayList<>();
  private final List<Instance> serving = new CopyOnWriteArrayList<>();
  private final Map<Instance, Instant> killed = new HashMap<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  private record Ownership(String node, Instant from, Instant until) {}

  @ParameterizedTest(name = "with ZooKeeper: {0}")
  @ValueSource(booleans = {false, true})
  void noConfirmedOrderIsLostAndNoTenantHasTwoOwners(boolean withZooKeeper) throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    System.out.println("the logs are in " + folder);
    try (PostgresServer database = new PostgresServer();
        EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
        AutoCloseable jvms = () -> all.forEach(Instance::stop)) {
      String store = Instance.IN_THE_DATABASE;
      if (withZooKeeper) {
        zooKeeper.start();
        store = "--pacekeeper.servers=" + zooKeeper.connectString();
      }
      String address = withZooKeeper ? zooKeeper.connectString() : database.url();
      start(1, store, database);
      try (Customers customers = new Customers(serving)) {
        try (HealthWatch scaling = new HealthWatch(address)) {
          awaitEvenService("one instance", customers);

          start(1, store, database);
          start(1, store, database);
          awaitEvenService("three instances", customers);

          stop(serving.get(1));
          awaitEvenService("two instances", customers);
        }

        // The first instance is the DC, and runs the outbox and the job.
        Instance first = serving.get(0);
        killed.put(first, Instant.now());
        first.process().destroyForcibly();
        stop(first);
        awaitEvenService("a kill", customers);
        try (HealthWatch rollout = new HealthWatch(address)) {
          start(1, store, database);

          for (Instance old : List.copyOf(serving)) {
            start(2, store, database);
            stop(old);
          }
          awaitEvenService("a rollout", customers);
        }

        int orders = customers.finish();
        await().atMost(WAIT).until(() -> customers.confirmed.size() == orders);
        assertAll(
            () -> assertThat(customers.surprises).isEmpty(),
            () -> assertNothingIsLost(customers, database),
            () -> assertOneWriter(database),
            this::assertOneOwner);
      }
    }
  }

  private void start(int version, String store, PostgresServer database)
      throws IOException, InterruptedException {
    Instance next =
        Instance.start(
            "shop" + (all.size() + 1),
            ThreeInstances.free(0),
            folder,
            store,
            database.url(),
            "--pacekeeper.application-version=" + version,
            "--pacekeeper.warmup=false",
            "--shop.report-cron=*/5 * * * * *",
            "--logging.pattern.console=%d{yyyy-MM-dd'T'HH:mm:ss.SSSX,UTC} %m%n");
    all.add(next);
    next.awaitJoined();
    serving.add(next);
  }

  /** The clients learn of it only afterwards. */
  private void stop(Instance instance) {
    instance.stop();
    serving.remove(instance);
  }

  /** Waits until each shard has taken a new order, and each instance has its share of them. */
  private void awaitEvenService(String step, Customers customers) {
    int before = customers.confirmed.size();
    await(step)
        .atMost(WAIT)
        .untilAsserted(() -> {
          Map<String, String> owners = new HashMap<>();
          customers.confirmed.stream()
              .skip(before)
              .forEach(one -> owners.put(one.tenant(), one.node()));
          List<Integer> shares =
              serving.stream()
                  .map(one -> Collections.frequency(owners.values(), one.name()))
                  .toList();
          assertThat(shares).allMatch(share -> share >= 64 / shares.size());
          assertThat(shares.stream().mapToInt(share -> share).sum()).isEqualTo(64);
        });
    System.out.printf(
        "%s %s: %s orders confirmed, %s requests repeated%n",
        Instant.now(), step, customers.confirmed.size(), customers.repeated);
  }

  private static void assertNothingIsLost(Customers customers, PostgresServer database)
      throws SQLException {
    Set<String> stored =
        new HashSet<>(
            database.query("select concat_ws(' ', tenant, id, number, node) from orders"));
    assertThat(customers.confirmed)
        .filteredOn(one ->
            !stored.remove(
                "%s %s %s %s".formatted(one.tenant(), one.id(), one.number(), one.node())))
        .as("lost orders")
        .isEmpty();
    assertThat(stored).as("orders that nobody has placed").isEmpty();

    await().atMost(WAIT).until(() -> database.query("select 1 from outbox").isEmpty());
    assertThat(
            database.query(
                "select tenant, number from orders except select tenant, number from shipments"))
        .as("tenants with lost shipments")
        .isEmpty();
    assertThat(database.query("select distinct tenant from reports")).hasSize(64);
  }

  private static void assertOneWriter(PostgresServer database) throws SQLException {
    String outOfTurn =
        """
        select o.id from orders o
        left join orders p on p.tenant = o.tenant and p.number = o.number - 1
        where o.number > 1
          and (p.id is null or o.token < p.token or (o.token = p.token and o.node <> p.node))
        """;
    assertThat(database.query(outOfTurn)).as("orders after a gap, or by a second owner").isEmpty();
  }

  /** The database would refuse a second owner and so hide it. The logs show it. */
  private void assertOneOwner() throws IOException {
    ListMultimap<String, Ownership> shards = ArrayListMultimap.create();
    for (Instance instance : all) {
      String log = Files.readString(instance.log());
      assertThat(log.lines()).noneMatch(line -> line.matches(".*(StaleToken|DuplicateKey).*"));
      Map<String, Instant> open = new HashMap<>();
      for (MatchResult line : SHARD.matcher(log).results().toList()) {
        Instant time = Instant.parse(line.group(1));
        String shard = line.group(2);
        if (line.group(3).equals("opens")) {
          assertThat(open.put(shard, time)).as("an earlier start of shard " + shard).isNull();
        } else if (open.containsKey(shard)) {
          shards.put(shard, new Ownership(instance.name(), open.remove(shard), time));
        }
      }
      Instant end = killed.getOrDefault(instance, Instant.MAX);
      open.forEach((shard, from) -> shards.put(shard, new Ownership(instance.name(), from, end)));
    }

    assertThat(shards.keySet()).hasSize(64);
    for (String shard : shards.keySet()) {
      List<Ownership> owners =
          shards.get(shard).stream().sorted(Comparator.comparing(Ownership::from)).toList();
      assertThat(owners.stream().flatMap(one -> Stream.of(one.from(), one.until())))
          .as("two owners of shard %s in %s", shard, owners)
          .isSorted();
    }
    System.out.println(shards.size() + " starts of shards, and none beside another");
  }
}
