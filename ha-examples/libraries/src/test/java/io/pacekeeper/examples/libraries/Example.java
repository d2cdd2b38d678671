package io.pacekeeper.examples.libraries;

/** The services of a {@link BusyNode}. */
enum Example {
  EXECUTOR("tasks"),
  JETTY("web"),
  LUCENE("index"),
  H2("database"),
  KAFKA("consumer"),
  QUARTZ("reports"),
  DEBEZIUM("changes");

  final String resource;

  Example(String resource) {
    this.resource = resource;
  }
}
