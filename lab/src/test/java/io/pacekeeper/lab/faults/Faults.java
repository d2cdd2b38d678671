package io.pacekeeper.lab.faults;

import com.google.common.collect.Lists;
import io.pacekeeper.lab.evidence.EvidenceCheck.Activation;
import io.pacekeeper.lab.evidence.FencedRegister;
import io.pacekeeper.lab.faults.Injected.Proof;
import io.pacekeeper.lab.processes.Signals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Breaks what a schedule says: nodes here, servers in their {@link Store}, promises in {@link
 * PeerFaults}.
 */
final class Faults {
  private static final int SIGKILLED = 137;

  private static final int MAX_JUMP_SECONDS = 3600;

  private final LabOptions options;
  private final Shell shell;
  private final Nodes nodes;
  private final Journal journal;
  private final Store store;
  private final PeerFaults peerFaults;
  private int freezes;

  Faults(LabOptions options, Shell shell, Nodes nodes, Store store, Journal journal) {
    this.options = options;
    this.shell = shell;
    this.nodes = nodes;
    this.journal = journal;
    this.store = store;
    this.peerFaults = new PeerFaults(options, shell, nodes.names(), store.hosts());
  }

  Injected inject(Schedule.Fault fault) {
    if (fault.kind().domain() == FaultKind.Domain.ENSEMBLE
        || fault.kind().domain() == FaultKind.Domain.DATABASE) {
      return store.inject(fault, nodes);
    }
    if (fault.kind().needsPeers()) {
      return peerFaults.inject(fault);
    }
    NodeLife victim = nodes.life(nodes.busy(fault.target()));
    return switch (fault.kind()) {
      case NODE_KILLED -> kill(victim);
      case NODE_AND_COMPANION_KILLED -> killBoth(victim);
      case COMPANION_KILLED -> killCompanion(victim);
      case PAUSED_SHORT, PAUSED_LONG -> pause(fault.kind(), victim);
      case FROZEN_TOGETHER -> freeze(victim);
      case HOST_CUT -> cut(victim);
      case CUT_TO_STORE, CUT_FROM_STORE -> cutOneWay(fault.kind(), victim);
      case DEPLOYMENT, ROLLBACK -> Rollout.begin(fault, nodes);
      case CLOCK_JUMP -> jump(fault.draw(), victim);
      default -> throw new IllegalArgumentException(fault.toString());
    };
  }

  private Injected kill(NodeLife victim) {
    victim.signal("KILL");
    victim.wasKilled();
    return killed(FaultKind.NODE_KILLED, victim, "SIGKILL to the JVM of ");
  }

  private Injected killBoth(NodeLife victim) {
    String companion = describe(victim.companion());
    // The companion first: it may not see the other's end.
    Signals.send("KILL", victim.companionAndJvm());
    victim.wasKilled();
    return killed(
        FaultKind.NODE_AND_COMPANION_KILLED,
        victim,
        "SIGKILL to companion %s and JVM of ".formatted(companion));
  }

  private static Injected killed(FaultKind kind, NodeLife victim, String words) {
    return new Injected(
        kind,
        victim.name(),
        words + describe(victim),
        () ->
            victim.isAlive()
                ? new Proof(false, "it lives")
                : new Proof(victim.exitStatus() == SIGKILLED, "exit status " + victim.exitStatus()),
        () -> {});
  }

  private Injected killCompanion(NodeLife victim) {
    Optional<ProcessHandle> companion = victim.companion();
    companion.ifPresent(process -> Signals.send("KILL", List.of(process)));
    victim.companionKilled();
    return new Injected(
        FaultKind.COMPANION_KILLED,
        victim.name(),
        "SIGKILL to the companion %s of %s".formatted(describe(companion), describe(victim)),
        () ->
            new Proof(
                companion.isPresent() && !companion.get().isAlive(),
                "it is gone; now guarded by "
                    + victim.companion().map(one -> "process " + one.pid()).orElse("nobody")),
        () -> {});
  }

  private Injected pause(FaultKind kind, NodeLife victim) {
    victim.signal("STOP");
    boolean stopped = false;
    for (int i = 0; i < 400 && !stopped; i++) {
      stopped = victim.isStopped();
      Shell.pass(Duration.ofMillis(5));
    }
    long at = System.nanoTime();
    boolean wasStopped = stopped;
    return new Injected(
        kind,
        victim.name(),
        "SIGSTOP to the JVM of %s, %s"
            .formatted(describe(victim), stopped ? "all threads stopped" : "NOT stopped"),
        () -> pauseProof(kind, victim, wasStopped, at),
        () -> {
          if (victim.isAlive()) {
            victim.signal("CONT");
            journal.say("  SIGCONT to %s", describe(victim));
          }
        });
  }

  private Proof pauseProof(FaultKind kind, NodeLife victim, boolean wasStopped, long at) {
    if (!victim.isAlive()) {
      double seconds = (victim.goneNanos() - at) / 1e9;
      journal.silent(victim.name(), at);
      journal.killedAfter(kind, seconds);
      return new Proof(
          wasStopped && victim.exitStatus() == SIGKILLED,
          String.format(
              Locale.ROOT,
              "gone %.2f s after it stopped, exit status %d",
              seconds,
              victim.exitStatus()));
    }
    return new Proof(
        victim.isStopped() && kind == FaultKind.PAUSED_SHORT, "alive, and no thread runs");
  }

  private Injected freeze(NodeLife victim) {
    String companion = describe(victim.companion());
    List<ProcessHandle> both = victim.companionAndJvm();
    List<ProcessHandle> jvmFirst = Lists.reverse(both);
    boolean freezer = !options.freezer().equals("none");
    String group = options.prefix() + "-f" + ++freezes;
    String state;
    if (freezer) {
      List<String> arguments = new ArrayList<>(List.of("freeze", group));
      arguments.addAll(Signals.idsOfLiving(jvmFirst));
      state = shell.script("freezer", arguments.toArray(String[]::new));
    } else {
      Signals.send("STOP", both);
      Shell.pass(Duration.ofMillis(200));
      state = victim.isStopped() ? "stopped, for want of a freezer" : "NOT stopped";
    }
    boolean active = nodes.active().values().stream().anyMatch(n -> n.contains(victim.name()));
    long at = nodes.wasFrozen(victim.name());
    return new Injected(
        FaultKind.FROZEN_TOGETHER,
        victim.name(),
        "JVM of %s and companion %s: %s".formatted(describe(victim), companion, state),
        () ->
            new Proof(
                !state.startsWith("NOT") && !state.equals("THAWED") && victim.isAlive(),
                "still " + state),
        () -> {
          long thawing = System.nanoTime();
          if (freezer) {
            shell.script("freezer", "thaw", group);
          } else {
            Signals.send("CONT", jvmFirst);
          }
          thawed(victim, active, at, thawing);
        });
  }

  /** Waits for the end of what was frozen past its lease, and notes how long that took. */
  private void thawed(NodeLife victim, boolean active, long frozen, long thawing) {
    for (int i = 0; i < 1000 && active && victim.isAlive(); i++) {
      Shell.pass(Duration.ofMillis(10));
    }
    boolean gone = !victim.isAlive();
    if (gone) {
      journal.silent(victim.name(), frozen);
    }
    double seconds = gone ? (victim.goneNanos() - thawing) / 1e9 : Double.NaN;
    journal.thawed(
        new Journal.Thaw(victim.name(), frozen, thawing, active, seconds),
        gone
            ? String.format(
                Locale.ROOT, "gone after %.3f s, exit status %d", seconds, victim.exitStatus())
            : "lives on");
  }

  private Injected cut(NodeLife victim) {
    String host = victim.name();
    shell.net("cut", host);
    return new Injected(
        FaultKind.HOST_CUT,
        host,
        "the host of " + host + " without its cable",
        () -> Reach.of(shell, List.of(host), store.hosts()).proof(false, false),
        () -> shell.net("join", host));
  }

  private Injected cutOneWay(FaultKind kind, NodeLife victim) {
    String host = victim.name();
    boolean to = kind == FaultKind.CUT_TO_STORE;
    for (String server : store.hosts()) {
      shell.mute(to ? host : server, to ? server : host);
    }
    return new Injected(
        kind,
        host,
        to
            ? "what " + host + " sends to the store is lost"
            : "what the store sends to " + host + " is lost",
        () -> Reach.of(shell, List.of(host), store.hosts()).proof(!to, to),
        () ->
            store.hosts().forEach(server -> shell.unmute(to ? host : server, to ? server : host)));
  }

  private Injected jump(int draw, NodeLife victim) {
    // Forwards only past the lease: a job that has run in the future waits until that has come.
    String offset =
        draw / MAX_JUMP_SECONDS % 2 == 0
            ? "+" + (options.lease().toSeconds() * 3 / 2)
            : "-" + (10 + draw % MAX_JUMP_SECONDS);
    nodes.setClock(victim.name(), offset);
    return new Injected(
        FaultKind.CLOCK_JUMP,
        victim.name(),
        "the wall clock of %s jumps by %s s".formatted(victim.name(), offset),
        () -> awaitJump(victim.name(), Integer.parseInt(offset)),
        () -> nodes.setClock(victim.name(), "+0"));
  }

  /** libfaketime keeps its offset for up to two seconds, which can outlast the fault. */
  private Proof awaitJump(String node, int offset) {
    try {
      return Awaitility.await()
          .pollInSameThread()
          .atMost(Duration.ofSeconds(2))
          .until(() -> jumpProof(node, offset), Proof::shown);
    } catch (ConditionTimeoutException e) {
      return jumpProof(node, offset);
    }
  }

  /** Looks at the wall clock in what an activation on that node wrote last. */
  private Proof jumpProof(String node, int offset) {
    List<String> seen = new ArrayList<>();
    for (Activation activation : nodes.possible().activations()) {
      if (activation.node().equals(node) && !activation.hasEnded()) {
        long wrong = wrongMillis(activation.resource());
        seen.add(
            "%s writes with a clock that is wrong by %s ms"
                .formatted(activation.resource(), wrong));
        if (Math.abs(wrong - offset * 1000L) < 2000) {
          return new Proof(true, seen.get(seen.size() - 1));
        }
      }
    }
    return new Proof(false, seen.isEmpty() ? "nothing is active there" : String.join(", ", seen));
  }

  private long wrongMillis(String resource) {
    try {
      return FencedRegister.read(options.evidence().resolveSibling("evidence." + resource))
          .map(content -> content.wallMillis() - System.currentTimeMillis())
          .orElse(0L);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String describe(Optional<ProcessHandle> companion) {
    return companion.map(process -> Long.toString(process.pid())).orElse("(none)");
  }

  private static String describe(NodeLife life) {
    return "%s (%s)".formatted(life.name(), life.pid());
  }
}
