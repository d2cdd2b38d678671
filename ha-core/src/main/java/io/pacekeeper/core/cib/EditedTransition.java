package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.TransitionOptions;
import java.time.Duration;

/** The options about transitions, to be changed one by one. */
final class EditedTransition {
  int batchLimit;
  int nodeActionLimit;
  boolean shutdownLock;
  Duration shutdownLockLimit;
  int moveLimit;
  int migrationLimit;
  int minMembers;

  EditedTransition(TransitionOptions from) {
    batchLimit = from.batchLimit();
    nodeActionLimit = from.nodeActionLimit();
    shutdownLock = from.shutdownLock();
    shutdownLockLimit = from.shutdownLockLimit();
    moveLimit = from.moveLimit();
    migrationLimit = from.migrationLimit();
    minMembers = from.minMembers();
  }

  TransitionOptions build() {
    return new TransitionOptions(
        batchLimit,
        nodeActionLimit,
        shutdownLock,
        shutdownLockLimit,
        moveLimit,
        migrationLimit,
        minMembers);
  }
}
