package io.pacekeeper.benchmarks.failover;

import java.util.List;
import java.util.Locale;

/** What is measured. */
enum Contender {
  /** A node of Pacekeeper in each JVM, a resource for each service. */
  PACEKEEPER("Pacekeeper"),
  /** The same with its cluster in PostgreSQL. All others use ZooKeeper. */
  POSTGRESQL("Pacekeeper on PostgreSQL"),
  /** Pacekeeper with the meters of ha-micrometer, which are read every second. */
  METERED("Pacekeeper with meters"),
  /** Pacekeeper with {@code warmup(false)}. */
  COLD("Pacekeeper without warm-up"),

  /** Curator's LeaderLatch: a latch in each JVM for each service. */
  LATCH("LeaderLatch"),
  /** Apache Helix: one resource with a partition for each service, which is its faster form. */
  HELIX("Helix"),

  /** What nobody who coordinates through ZooKeeper can do without: a watch, a write, a watch. */
  FLOOR("floor");

  /** What is done to a cluster. */
  enum Step {
    /** The services are added to three JVMs that are connected. */
    DEPLOY("deploy"),

    /** {@code kill -9} of a JVM, with Pacekeeper one that is not the DC. */
    CRASH("crash"),
    /** {@code kill -9} of the DC's JVM. */
    CRASH_DC("crash of the DC"),
    /** A JVM hands over what it runs, and goes. */
    LEAVE("leave");

    private final String title;

    Step(String title) {
      this.title = title;
    }

    String title() {
      return title;
    }
  }

  private final String title;

  Contender(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  boolean isPacekeeper() {
    return this == PACEKEEPER || this == POSTGRESQL || this == METERED || this == COLD;
  }

  /** Returns its store, to be closed: these ZooKeeper servers, or a new PostgreSQL server. */
  Store openStore(String zooKeeper) throws Exception {
    return this == POSTGRESQL ? PostgresStore.start() : new ZooKeeperStore(zooKeeper);
  }

  List<Step> steps() {
    return isPacekeeper()
        ? List.of(Step.DEPLOY, Step.CRASH, Step.CRASH_DC, Step.LEAVE)
        : List.of(Step.DEPLOY, Step.CRASH, Step.LEAVE);
  }

  static Contender parse(String word) {
    for (Contender contender : values()) {
      if (contender.name().toLowerCase(Locale.ROOT).equals(word)) {
        return contender;
      }
    }
    throw new IllegalArgumentException(
        "the contenders are pacekeeper, postgresql, metered, cold, latch, helix and floor, but one is called '"
            + word
            + "'");
  }
}
