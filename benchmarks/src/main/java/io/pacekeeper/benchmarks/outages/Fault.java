package io.pacekeeper.benchmarks.outages;

/** What happens in one row. */
enum Fault {
  KILL("A JVM is killed"),
  LEAVE("A JVM leaves"),
  CONTAINER_KILLED("A container is killed, and restarts"),
  HOST_LOST("A host is lost"),
  LEADER_KILLED("ZooKeeper's leader is killed"),
  LEADER_CUT_OFF("ZooKeeper's leader is cut off"),
  HOST_AND_LEADER_LOST("A host is lost with ZooKeeper's leader"),
  ZOOKEEPER_DOWN("All of ZooKeeper is down for 120 s"),
  SWITCHOVER("PostgreSQL switches over in 3 s"),
  SLOW_SWITCHOVER("PostgreSQL switches over in 60 s"),
  LOSSY_PROMOTION("PostgreSQL fails over, and loses commits");

  final String label;

  Fault(String label) {
    this.label = label;
  }

  boolean isOfPostgres() {
    return this == SWITCHOVER || this == SLOW_SWITCHOVER || this == LOSSY_PROMOTION;
  }

  /** With peers, a promotion that has lost commits costs more time than a run has. */
  boolean hits(Setting setting) {
    return setting == Setting.LATCH
        ? !isOfPostgres()
        : this != LOSSY_PROMOTION || !setting.hasPeers();
  }
}
