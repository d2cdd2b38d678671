package io.pacekeeper.simulator.life;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The services that a release adds, changes or removes together. They leave failures to the
 * defaults.
 */
enum Feature {
  LEDGER,
  MAILER,
  SESSIONS,
  SHARDS,
  TENANTS,
  PARTITIONS,
  CACHE,
  WORKERS,
  REPLICAS,
  QUEUE,
  PROXY,
  SEARCH;

  private static final Set<String> WITH_DATABASE =
      Set.of("ledger", "mailer", "tenants", "workers", "consumer", "index");
  private static final Set<String> FRAIL =
      Set.of("ledger", "sessions", "tenants", "cache", "workers", "consumer", "index");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Returns whether the start and the monitor of a service fail while the database is away. */
  static boolean needsDatabase(String id) {
    return WITH_DATABASE.contains(id);
  }

  /** Returns whether a service starts on a sick node, but does not work there. */
  static boolean canFallSick(String id) {
    return FRAIL.contains(id);
  }

  static boolean canFail(String id) {
    return needsDatabase(id) || canFallSick(id);
  }

  /** Returns a service that an application adds and removes while it runs. */
  static ResourceDefinition job(String id) {
    return plain(id).build().definition();
  }

  /** Returns the first edition of a service, or the job of this name. */
  static Resource resource(String id) {
    return Stream.of(values())
        .flatMap(feature -> feature.builders(0))
        .map(Resource.Builder::build)
        .filter(one -> one.id().equals(id))
        .findFirst()
        .orElseGet(() -> plain(id).build());
  }

  /** Returns the services. Each edition has another monitor interval, by which they can tell it. */
  List<ResourceDefinition> definitions(int edition) {
    return builders(edition).map(builder -> builder.build().definition()).toList();
  }

  private Stream<Resource.Builder> builders(int edition) {
    List<Integer> shards = List.of(8, 12, 5);
    return switch (this) {
      case LEDGER -> Stream.of(monitored("ledger", edition));
      case MAILER -> Stream.of(plain("mailer").priority(edition));
      case SESSIONS -> Stream.of(monitored("sessions", edition).migratable(TIMEOUT, TIMEOUT));
      case SHARDS ->
          Stream.of(
              monitored("shards", edition)
                  .shards(shards.get(edition % 3), shards.get((edition + 2) % 3)));
      case TENANTS -> Stream.of(monitored("tenants", edition).shards(6));
      case PARTITIONS ->
          Stream.of(
              numbered("partitions", edition, 3, 1),
              numbered("slots", edition, 8, 8).stickiness(0));
      case CACHE -> Stream.of(monitored("cache", edition).cloned(c -> {}).notifications(TIMEOUT));
      case WORKERS -> Stream.of(monitored("workers", edition).cloned(c -> c.max(2)));
      case REPLICAS ->
          Stream.of(
              monitored("replicas", edition).promotable(c -> {}),
              plain("writer")
                  .afterPromotion("replicas")
                  .colocate("replicas", Score.INFINITY, Role.STARTED, Role.PROMOTED));
      case QUEUE ->
          Stream.of(plain("queue").group("mq", 1), monitored("consumer", edition).group("mq", 2));
      case PROXY ->
          Stream.of(
              plain("sidecar").group("edge", 1).cloned(c -> {}),
              monitored("proxy", edition).group("edge", 2).cloned(c -> {}));
      case SEARCH ->
          Stream.of(
              monitored("index", edition),
              plain("search").after("index").colocate("index", Score.INFINITY));
    };
  }

  private static Resource.Builder numbered(String id, int edition, int max, int nodeMax) {
    return monitored(id, edition).cloned(c -> c.globallyUnique(true).max(max).nodeMax(nodeMax));
  }

  private static Resource.Builder monitored(String id, int edition) {
    return plain(id).monitor(Duration.ofSeconds(10 + 3L * (edition % 3)), TIMEOUT);
  }

  private static Resource.Builder plain(String id) {
    return Resource.of(id, Feature::nobody);
  }

  private static ResourceAgent nobody() {
    throw new IllegalStateException("simulated resources have no agent");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
