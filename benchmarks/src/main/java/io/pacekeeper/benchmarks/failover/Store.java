package io.pacekeeper.benchmarks.failover;

import java.io.IOException;

/** Where a contender keeps its cluster. */
interface Store extends AutoCloseable {
  String connectString();

  /** Returns the name of the node that is DC. */
  String dc() throws Exception;

  /** Deletes everything. */
  void clear() throws Exception;

  /** Ends its server, if it has one of its own. */
  @Override
  default void close() throws IOException {}
}
