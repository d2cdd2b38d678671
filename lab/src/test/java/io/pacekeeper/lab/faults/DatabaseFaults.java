package io.pacekeeper.lab.faults;

import io.pacekeeper.lab.faults.Injected.Proof;
import io.pacekeeper.lab.processes.Signals;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Breaks PostgreSQL's primary, and replaces it.
 *
 * <p>The nodes' URL names the primary and its streaming replica. Except in a switchover, the old
 * primary crashes, half of the time unheard by its clients, and returns as the replica. For a
 * lossless promotion, the replica becomes synchronous and {@code lossless_failover} is set. The
 * replica is then cut off, so that commits wait for it.
 *
 * <p>A restore must be marked after {@code promotion-lossy}, and may be after a switchover that
 * meets a second fault, but after no other fault. The lab lowers {@code max-lease} to the lease or
 * the outage limit, so that the bound for a recovery stays the same. With {@code --lease default}
 * it does not, and a restore has a minute more.
 *
 * <p>In the first round, each of these faults comes alone. The report counts them and the lost
 * commits. A run of 20 minutes or more fails if one never took effect.
 */
record DatabaseFaults(Duration lease, Shell shell, Nodes nodes, Database database) {
  Injected inject(Schedule.Fault fault) {
    String primary = database.primary();
    return switch (fault.kind()) {
      case DATABASE_RESTARTED -> stop(fault.kind(), primary, "fast", "shut down");
      case DATABASE_CRASHED -> stop(fault.kind(), primary, "immediate", "in production");
      case DATABASE_FROZEN -> freeze(primary);
      case DATABASE_CUT -> cut(primary);
      case PROMOTION_LOSSY -> promoteLossy(fault, primary, database.replica());
      case PROMOTION_LOSSLESS -> promoteLossless(fault, primary, database.replica());
      case SWITCHOVER -> switchOver(primary, database.replica());
      default -> throw new IllegalArgumentException(fault.toString());
    };
  }

  private Injected stop(FaultKind kind, String host, String mode, String expectedState) {
    database.run(host, "stop", mode);
    return new Injected(
        kind,
        "",
        "%s shutdown of the primary, %s".formatted(mode, host),
        () -> {
          String state = database.run(host, "state");
          return new Proof(
              database.postmaster(host).isEmpty() && state.equals(expectedState),
              "its control file says '" + state + "'");
        },
        () -> database.run(host, "start"));
  }

  private Injected freeze(String host) {
    ProcessHandle postmaster = database.postmaster(host).orElseThrow();
    // First, so that it gets no further child.
    Signals.send("STOP", List.of(postmaster));
    List<ProcessHandle> all = Stream.concat(postmaster.children(), Stream.of(postmaster)).toList();
    Signals.send("STOP", all);
    return new Injected(
        FaultKind.DATABASE_FROZEN,
        "",
        "SIGSTOP to all processes of the primary, " + host,
        () -> {
          StringBuilder states = new StringBuilder();
          all.forEach(process -> states.append(NodeLife.state(process)));
          // A child that has just ended stays a zombie while its parent is stopped.
          return new Proof(states.toString().matches("[TZ]+T"), "their states are " + states);
        },
        () -> Signals.send("CONT", all));
  }

  private Injected cut(String host) {
    shell.net("cut", host);
    return new Injected(
        FaultKind.DATABASE_CUT,
        "",
        "the host of the primary, " + host + ", without its cable",
        () -> Reach.of(shell, List.of(host), nodes.names()).proof(false, false),
        () -> shell.net("join", host));
  }

  /** The replica misses a failover, so it knows neither where services run nor their tokens. */
  private Injected promoteLossy(Schedule.Fault fault, String primary, String replica) {
    declareLossless(false);
    shell.mute(primary, replica);
    int before = nodes.possible().activations().size();
    NodeLife victim = nodes.life(nodes.busy(fault.target()));
    victim.signal("KILL");
    victim.wasKilled();
    Shell.pass(lease.dividedBy(3));
    int starts = nodes.possible().activations().size() - before;
    long lost = database.lastCommit(primary) - database.lastCommit(replica);
    return promote(
        fault,
        victim.name(),
        new Proof(
            lost > 0,
            "at least %s commits are lost, and %s starts after SIGKILL to %s"
                .formatted(lost, starts, victim.name())));
  }

  private Injected promoteLossless(Schedule.Fault fault, String primary, String replica) {
    database.run(
        primary,
        "sql",
        "alter system set synchronous_standby_names = '*'",
        "select pg_reload_conf()");
    database.awaitReplica("sync_state = 'sync'");
    declareLossless(true);
    // The primary dies with a renewal that only it has, and that waits for the replica.
    shell.mute(primary, replica);
    Shell.pass(lease.dividedBy(8));
    String waiting =
        database.sql("select count(*) from pg_stat_activity where wait_event = 'SyncRep'");
    long lost = Math.max(0, database.lastCommit(primary) - database.lastCommit(replica));
    return promote(
        fault,
        "",
        new Proof(
            lost == 0,
            "%s confirmed commits are lost, and %s that waited".formatted(lost, waiting)));
  }

  private Injected switchOver(String primary, String replica) {
    declareLossless(false);
    int before = nodes.possible().activations().size();
    database.run(primary, "stop", "fast");
    database.promoteReplica();
    return new Injected(
        FaultKind.SWITCHOVER,
        "",
        "%s has shut down, and %s is promoted".formatted(primary, replica),
        () ->
            new Proof(
                database.holds("select not pg_is_in_recovery()"),
                (nodes.possible().activations().size() - before) + " starts have followed"),
        database::rebuildReplica);
  }

  private void declareLossless(boolean lossless) {
    database.sql("update pacekeeper.settings set lossless_failover = " + lossless);
    database.awaitReplica(
        "replay_lsn >= '" + database.sql("select pg_current_wal_flush_lsn()") + "'");
  }

  /** Replaces a primary that is muted towards its replica. It heals by becoming the replica. */
  private Injected promote(Schedule.Fault fault, String victim, Proof loss) {
    String former = database.primary();
    boolean silent = fault.draw() % 2 == 0;
    if (silent) {
      shell.net("cut", former);
    }
    database.run(former, "stop", "immediate");
    database.promoteReplica();
    return new Injected(
        fault.kind(),
        victim,
        "%s has crashed%s, and %s is promoted"
            .formatted(former, silent ? " without its cable" : "", database.primary()),
        () ->
            new Proof(
                loss.shown() && database.holds("select not pg_is_in_recovery()"), loss.words()),
        () -> {
          shell.net("join", former);
          shell.unmute(former, database.primary());
          database.rebuildReplica();
        });
  }
}
