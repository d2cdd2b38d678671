package io.pacekeeper.benchmarks.features;

import com.google.common.base.Preconditions;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.jobs.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The services, jobs and shards of a cluster. Each JVM draws the same ones from the seed. */
final class Workload {
  static final List<String> NODES = List.of("node1", "node2", "node3");

  /** The key of the checkpoint that each shard saves. */
  static final String OFFSET = "offset";

  final int size;
  final List<Resource> resources = new ArrayList<>();
  final List<String> groups = new ArrayList<>();
  final List<String> primaries = new ArrayList<>();
  final List<String> jobs = new ArrayList<>();

  /** The services that have no constraint, and that no constraint names. */
  final List<String> plain = new ArrayList<>();

  final List<String> shards = new ArrayList<>();

  /** The shards that are active in this JVM. */
  private final Map<Object, Activation> activeShards = new ConcurrentHashMap<>();

  private final Random random;
  private int names;

  Workload(int size, long seed) {
    this.size = size;
    random = new Random(seed);
    for (int i = 0; i < size / 10; i++) {
      addTenServices();
    }
    for (int i = 0; i < size; i++) {
      String id = name("job", jobs);
      // A job with a delay runs at once, so it has a history. Few others are due in one benchmark.
      String daily = "0 %s %s * * *".formatted(random.nextInt(60), random.nextInt(24));
      resources.add(
          (i % 2 == 0
                  ? Job.fixedDelay(id, Duration.ofDays(1), run -> {})
                  : Job.cron(id, daily, run -> {}))
              .build());
    }
    for (int i = 0; i < 2; i++) {
      resources.add(
          Resource.of(name("shards", shards), Shard::new).shards(size).checkpoints().build());
    }
    Collections.shuffle(resources, random);
  }

  private void addTenServices() {
    String group = name("group", groups);
    for (int position = 0; position < 3; position++) {
      resources.add(service(name("member")).group(group, position).build());
    }
    String primary = name("database", primaries);
    resources.add(Resource.of(primary, Replica::new).promotable(settings -> {}).build());
    String partner = name("partner");
    resources.add(service(partner).build());
    Resource.Builder follower = service(name("follower"));
    resources.add(
        (random.nextBoolean()
                ? follower.colocate(partner, Score.INFINITY).after(partner)
                : follower.colocate(primary, Score.INFINITY, Role.STARTED, Role.PROMOTED))
            .build());
    resources.add(service(name("local")).prefers(NODES.get(random.nextInt(3)), 1).build());
    for (int i = 0; i < 3; i++) {
      resources.add(service(name("service", plain)).build());
    }
  }

  /** Returns a service that publishes its address. */
  static Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          activation.publish("port", "80");
          return () -> {};
        });
  }

  /** The scheduler breaks ties by name, so a name begins with random letters. */
  private String name(String kind) {
    return "%c%c-%s%s".formatted('a' + random.nextInt(26), 'a' + random.nextInt(26), kind, names++);
  }

  private String name(String kind, List<String> list) {
    String name = name(kind);
    list.add(name);
    return name;
  }

  /** Returns whether everything is active, with all primaries, and nothing else is. */
  boolean isComplete(ClusterStatus status) {
    List<ClusterStatus.Activity> all =
        status.resources().stream().flatMap(resource -> resource.active().stream()).toList();
    long nodes = status.nodes().stream().filter(node -> !node.standby()).count();
    long replicas = (nodes - 1) * primaries.size();
    return all.size() == 4L * size + replicas
        && all.stream().allMatch(one -> one.phase() == ClusterStatus.Phase.STARTED)
        && all.stream().filter(one -> one.role() == Role.PROMOTED).count() == primaries.size();
  }

  /** Returns whether each node has a third of the shards of each service. */
  boolean isSpread(ClusterStatus status) {
    return shards.stream()
        .allMatch(id -> NODES.stream().allMatch(node -> count(status, id, node) >= size / 3));
  }

  private static long count(ClusterStatus status, String shards, String node) {
    return status.resources().stream()
        .filter(one -> one.id().startsWith(shards + ":"))
        .flatMap(one -> one.active().stream())
        .filter(one -> one.node().equals(node))
        .count();
  }

  /** Saves a checkpoint for at most so many of the shards in this JVM. */
  void saveCheckpoints(long limit) throws Exception {
    Map<String, String> values = Map.of(OFFSET, "" + System.nanoTime());
    CompletableFuture<?>[] saves =
        activeShards.values().stream()
            .limit(limit)
            .map(one -> one.checkpoints().saveAsync(values).toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    Preconditions.checkState(saves.length > 0, "no shard is active here");
    CompletableFuture.allOf(saves).get(1, TimeUnit.MINUTES);
  }

  /** Throws unless this is the number of all shards. */
  void expectAllShards(long saved) {
    Preconditions.checkState(saved == 2L * size, "%s shards have a checkpoint", saved);
  }

  /** Throws unless a rebalance moves services or jobs. Moves of shards are far cheaper to find. */
  static void expectMoves(Object answer) {
    String moves = Rows.expect(" to node3", answer);
    Preconditions.checkState(!moves.contains("-shards"), "shards are moved: %s", moves);
  }

  private static final class Replica implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      activation.promotionScore(1);
    }

    @Override
    public void promote(Activation activation) {}

    @Override
    public void stop() {}
  }

  private final class Shard implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      activeShards.put(this, activation);
    }

    @Override
    public void stop() {
      activeShards.remove(this);
    }
  }
}
