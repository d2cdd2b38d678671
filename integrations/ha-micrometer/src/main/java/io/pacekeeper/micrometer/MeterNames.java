package io.pacekeeper.micrometer;

import java.util.Locale;

/** The names of the meters and of their tags. Dashboards and alerts depend on them. */
final class MeterNames {
  static final String STATE = "pacekeeper.node.state";
  static final String DC = "pacekeeper.node.dc";
  static final String DC_KNOWN = "pacekeeper.node.dc.known";
  static final String HEALTH = "pacekeeper.cluster.health";
  static final String QUORUM = "pacekeeper.node.quorum";
  static final String MEMBERS = "pacekeeper.node.members";
  static final String LEASE_REMAINING = "pacekeeper.lease.remaining";
  static final String LEASE_LENGTH = "pacekeeper.lease.length";
  static final String PROMISES_REMAINING = "pacekeeper.promises.remaining";
  static final String WITNESSES = "pacekeeper.peers.witnesses";
  static final String UNREACHED = "pacekeeper.peers.unreached";
  static final String RECONNECTS = "pacekeeper.reconnects";

  static final String ACTIVE = "pacekeeper.resource.active";
  static final String WANTED = "pacekeeper.resource.wanted";
  static final String MISSING = "pacekeeper.resource.missing";
  static final String START_TIME = "pacekeeper.resource.start.time";
  static final String BLOCKED = "pacekeeper.resource.blocked";
  static final String STARTS = "pacekeeper.resource.starts";
  static final String FAILURES = "pacekeeper.resource.failures";
  static final String JOB_OVERDUE = "pacekeeper.job.overdue";
  static final String JOB_RUNNING = "pacekeeper.job.running";
  static final String JOB_FAILURES = "pacekeeper.job.failures";
  static final String JOB_SKIPPED = "pacekeeper.job.skipped";
  static final String JOB_OPEN = "pacekeeper.job.open";
  static final String JOB_RUNS = "pacekeeper.job.runs";
  static final String JOB_RUN = "pacekeeper.job.run";
  static final String JOB_DURATION = "pacekeeper.job.duration";
  static final String JOB_SUCCESS_TIME = "pacekeeper.job.success.time";
  static final String OPERATION = "pacekeeper.operation";

  static final String DECISION = "pacekeeper.decision";
  static final String MOVES = "pacekeeper.moves";
  static final String FENCING = "pacekeeper.fencing";

  static final String CLUSTER_TAG = "cluster";
  static final String NODE_TAG = "node";
  static final String RESOURCE_TAG = "resource";
  static final String OPERATION_TAG = "operation";
  static final String OUTCOME_TAG = "outcome";
  static final String STATE_TAG = "state";
  static final String HEALTH_TAG = "health";
  static final String ROLE_TAG = "role";
  static final String CAUSE_TAG = "cause";

  private MeterNames() {}

  /** Returns the value of a tag: {@code NODE_LOST} becomes {@code node-lost}. */
  static String value(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
