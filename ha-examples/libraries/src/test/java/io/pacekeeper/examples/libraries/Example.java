package io.pacekeeper.examples.libraries;

/** The services of a {@link BusyNode}. */
enum Example {
  EXECUTOR,
  JETTY,
  LUCENE,
  H2,
  KAFKA,
  QUARTZ,
  DEBEZIUM
}
