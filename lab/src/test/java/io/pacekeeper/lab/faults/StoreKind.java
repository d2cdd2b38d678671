package io.pacekeeper.lab.faults;

/** What {@code --store} chooses from. */
enum StoreKind {
  ZOOKEEPER("ZooKeeper's tick 500 ms and syncLimit 4"),
  POSTGRESQL("PostgreSQL with one replica");

  final String description;

  StoreKind(String description) {
    this.description = description;
  }

  boolean has(FaultKind fault) {
    return switch (fault.domain()) {
      case ENSEMBLE -> this == ZOOKEEPER;
      case DATABASE -> this == POSTGRESQL;
      case NODE, OUTAGE, PEERS -> true;
    };
  }

  Store create(LabOptions options, Shell shell) {
    return this == ZOOKEEPER ? new Ensemble(options, shell) : new Database(options, shell);
  }
}
