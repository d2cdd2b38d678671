package io.pacekeeper.lab.application;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The application's two releases. They differ in one service, and in the number of shards. */
public enum Release {
  FIRST("fax", 4),
  SECOND("mail", 6);

  /** In both releases, each of these starts after the one before. */
  public static final List<String> ORDERED = List.of("ledger", "invoices", "pool", "api");

  private final String ownService;
  final int shards;

  Release(String ownService, int shards) {
    this.ownService = ownService;
    this.shards = shards;
  }

  public String ownService() {
    return ownService;
  }

  public Release other() {
    return this == FIRST ? SECOND : FIRST;
  }

  /** Returns what has to be active once. Of {@code cache}, that is its primary. */
  public List<String> services() {
    List<String> all = new ArrayList<>(ORDERED);
    all.addAll(List.of("cache", ownService));
    all.addAll(shardIds());
    return all;
  }

  public List<String> shardIds() {
    return IntStream.range(0, shards).mapToObj(shard -> "tenant:" + shard).toList();
  }

  /** Returns whether only one release has a service, so that it is down on purpose in the other. */
  public static boolean comesAndGoes(String service) {
    return FIRST.services().contains(service) != SECOND.services().contains(service);
  }
}
