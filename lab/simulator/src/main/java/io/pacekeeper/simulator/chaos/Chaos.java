package io.pacekeeper.simulator.chaos;

import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.ElectedDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedCompanion;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.store.SimulatedStore;
import io.pacekeeper.testkit.store.StoreClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Faults at random: each history has some of the kinds, so that none hides what another finds. */
public final class Chaos {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;

  /** The kinds of faults. */
  enum Fault {
    KILL,
    PAUSE,
    KILL_AT_STEP,
    PAUSE_AT_STEP,
    KILL_COMPANION,
    PAUSE_COMPANION,
    KILL_BOTH,
    PAUSE_BOTH,
    PIPE,
    BREAK,
    PARTITION,
    DEAF,
    MUTE,
    EXPIRE,
    FORGET,
    SLOW,
    SQUEEZE,
    HOLD,
    BLIND,
    CUT_OFF,
    OUTAGE,
    LEADER,
    LATE,
    CORRUPT,
    DELETE,
    STANDBY,
    CLAIM,
    MOVE,
    ASK,
    STOP,
    DISABLE,
    EXPEL,
    LEAVE,
    CONFIGURE,
    CLOCK,
    CALENDAR,
    SERVICE,
    TWIN,
    DEVICES,
    FENCE,
    MISBEHAVE,
    LAG,
    DECEIVE
  }

  /** The faults that use or void a succession plan. */
  private static final List<Fault> AGAINST_PLANS =
      List.of(
          Fault.KILL,
          Fault.LEAVE,
          Fault.STANDBY,
          Fault.MOVE,
          Fault.CONFIGURE,
          Fault.SERVICE,
          Fault.DELETE,
          Fault.CORRUPT,
          Fault.BLIND,
          Fault.HOLD);

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final SimulatedStore store;
  private final List<Fault> faults = new ArrayList<>();
  private final NetworkFaults network;
  private final RandomAdministrator administrator;
  private final RandomOperator operator;
  private final DcFaults dcFaults;
  private final PlacementFaults placement;
  private final Map<SimulatedNode, Long> misdated = new LinkedHashMap<>();
  private final long meanNanos;
  private final long leaseNanos;
  private long newestTerm;
  private boolean over;

  public Chaos(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.store = cluster.store();
    this.network = new NetworkFaults(cluster);
    this.administrator = new RandomAdministrator(cluster);
    this.operator = new RandomOperator(cluster);
    this.dcFaults = new DcFaults(cluster, administrator, () -> over);
    this.placement = new PlacementFaults(cluster);
    this.leaseNanos = cluster.options().lease().length().toNanos();
    this.meanNanos = random.pick(List.of(500 * MILLI, 1_500 * MILLI, 4 * SECOND));
    for (Fault fault : Fault.values()) {
      if (random.chance(0.4)) {
        faults.add(fault);
      }
    }
    if (faults.isEmpty()) {
      faults.add(Fault.KILL);
    }
  }

  public void begin() {
    administrator.begin();
    placement.begin();
    store.observe(entry -> entry.changes().forEach(change -> remember(change.after())));
    later();
  }

  /** Strikes nothing, but notes what {@link #end} needs to repair the faults of others. */
  public void watch() {
    administrator.begin();
    store.log().documents().values().forEach(this::remember);
    store.observe(entry -> entry.changes().forEach(change -> remember(change.after())));
  }

  /** Has a node die or leave, and up to three other faults strike at nearly the same time. */
  public void race() {
    watch();
    long window = random.logBetween(MILLI, 100 * MILLI);
    faults.clear();
    faults.add(random.pick(List.of(Fault.KILL, Fault.KILL, Fault.LEAVE)));
    for (int more = random.below(4); more > 0; more--) {
      faults.add(random.pick(random.chance(0.7) ? AGAINST_PLANS : List.of(Fault.values())));
    }
    faults.forEach(fault -> cluster.queue().after(random.between(0, window), () -> strike(fault)));
  }

  /** Takes every fault away, and repairs what only an administrator can. */
  public void end() {
    over = true;
    happen("every fault is taken away");
    cluster.conditions().heal();
    cluster.behaviour().behave();
    cluster.deviceBehaviour().behave();
    store.replicas().forEach(store::heal);
    cluster.regainQuorum();
    for (SimulatedProcess process : cluster.processes()) {
      process.layer().makeReachable();
      process.resume(false);
    }
    for (SimulatedCompanion companion : cluster.companions()) {
      companion.layer().makeReachable();
      companion.resume();
    }
    administrator.repair();
    placement.end();
    operator.repair(!faults.contains(Fault.CLOCK));
    setClocksRight();
    for (SimulatedNode node : cluster.nodes()) {
      node.endTwins();
    }
    cluster.processes().forEach(process -> process.operations().release());
    cluster.startAll();
  }

  private void remember(@Nullable Stored stored) {
    if (stored != null) {
      newestTerm = Math.max(newestTerm, termOf(stored));
    }
  }

  private void later() {
    long pause = (long) (-Math.log(1 - random.unit()) * meanNanos);
    cluster
        .queue()
        .after(
            pause,
            () -> {
              if (!over) {
                strike(random.pick(faults));
                later();
              }
            });
  }

  private void strike(Fault fault) {
    switch (fault) {
      case KILL -> kill();
      case HOLD -> dcFaults.hold();
      case BLIND -> dcFaults.blind();
      case PAUSE -> pause();
      case KILL_AT_STEP, PAUSE_AT_STEP -> strikeAtStep(fault);
      case KILL_COMPANION, PAUSE_COMPANION, KILL_BOTH, PAUSE_BOTH, PIPE -> strikeCompanion(fault);
      case BREAK, PARTITION, DEAF, MUTE, EXPIRE, FORGET, SLOW, SQUEEZE -> strikeConnection(fault);
      case CUT_OFF, OUTAGE, LEADER, LAG, LATE, DECEIVE -> network.strikeStore(fault);
      case CORRUPT, DELETE, STANDBY, CONFIGURE -> strikeDocuments(fault);
      case STOP, DISABLE, EXPEL -> administrator.life().strike(fault);
      case CLAIM, MOVE, ASK -> operator.strike(fault);
      case DEVICES -> misbehaveDevices();
      case FENCE -> administrator.fence(random.pick(cluster.nodes()).name());
      default -> strikeNode(fault);
    }
  }

  private void kill() {
    SimulatedNode node = random.pick(cluster.nodes());
    happen("kill " + node.name());
    node.kill();
  }

  private void pause() {
    SimulatedNode node = random.pick(cluster.nodes());
    long nanos = random.logBetween(20 * MILLI, 3 * leaseNanos);
    happen("pause " + node.name() + " for " + nanos / MILLI + " ms");
    node.pause(nanos, random.chance(0.5));
  }

  /** Has a process be killed or paused between any two things that it does. */
  private void strikeAtStep(Fault fault) {
    SimulatedNode node = random.pick(cluster.nodes());
    SimulatedProcess process = node.process();
    if (process == null) {
      return;
    }
    long steps = random.between(1, 60);
    long nanos = random.logBetween(20 * MILLI, 3 * leaseNanos);
    boolean connectionLost = random.chance(0.5);
    process.strikeAfter(
        steps,
        () -> {
          if (over) {
            return;
          }
          happen(fault + " of " + process.name());
          if (fault == Fault.KILL_AT_STEP) {
            process.end("killed");
          } else {
            node.pause(nanos, connectionLost);
          }
        });
  }

  private void strikeCompanion(Fault fault) {
    List<SimulatedCompanion> companions = cluster.companions();
    if (companions.isEmpty()) {
      return;
    }
    SimulatedCompanion companion = random.pick(companions);
    SimulatedNode node = cluster.node(cluster.nodeOf(companion.name()));
    SimulatedProcess process = node.process();
    happen(fault + " of " + companion.name());
    long nanos = random.logBetween(20 * MILLI, 6 * leaseNanos);
    switch (fault) {
      case KILL_COMPANION -> companion.end("killed");
      case KILL_BOTH -> {
        node.kill();
        companion.end("killed");
      }
      case PAUSE_COMPANION, PAUSE_BOTH -> {
        companion.pause();
        if (fault == Fault.PAUSE_BOTH) {
          node.pause(nanos, random.chance(0.5));
        }
        // Whichever of the two runs first.
        cluster.queue().after(nanos + random.between(-MILLI, MILLI), companion::resume);
      }
      default -> {
        if (process != null) {
          process.companionSupervisor().closePipe();
        }
      }
    }
  }

  private void strikeConnection(Fault fault) {
    List<StoreClient> layers = new ArrayList<>();
    cluster.processes().forEach(process -> layers.add(process.layer()));
    if (random.chance(0.5)) {
      cluster.companions().forEach(companion -> layers.add(companion.layer()));
    }
    if (!layers.isEmpty()) {
      network.strikeClient(fault, random.pick(layers), random.pick(layers));
    }
  }

  private void misbehaveDevices() {
    double failing = random.pick(List.of(0.0, 0.2, 0.6));
    double hanging = random.pick(List.of(0.0, 0.1, 0.4));
    double lying = random.pick(List.of(0.0, 0.0, 0.1, 0.5));
    happen("devices fail " + failing + ", hang " + hanging + ", lie " + lying);
    cluster.deviceBehaviour().misbehave(failing, hanging, lying);
  }

  private void strikeDocuments(Fault fault) {
    List<DocumentKey> keys = new ArrayList<>(store.log().documents().keySet());
    keys.removeIf(key -> key.kind() == Kind.CHECKPOINTS); // They have no second copy.
    SimulatedNode node = random.pick(cluster.nodes());
    if (fault == Fault.STANDBY) {
      administrator.standby(node.name(), random.chance(0.5));
    } else if (fault == Fault.CONFIGURE) {
      administrator.configure();
    } else if (!keys.isEmpty()) {
      DocumentKey key = random.pick(keys);
      if (isLastTrace(key) && (fault == Fault.DELETE || key.kind() != Kind.LEASE)) {
        return;
      }
      happen(fault + " " + key);
      if (fault == Fault.CORRUPT) {
        store.corrupt(key, "somebody wrote garbage");
      } else {
        store.delete(key);
      }
    }
  }

  /**
   * Returns whether nothing would be left that tells of the node's life, or of the newest term:
   * that is as if the store were wiped, and beyond what the cluster can notice.
   */
  private boolean isLastTrace(DocumentKey key) {
    List<DocumentKey> traces =
        switch (key.kind()) {
          case LEASE, ORDERS, REPORT ->
              List.of(
                  DocumentKey.lease(key.node()),
                  DocumentKey.orders(key.node()),
                  DocumentKey.report(key.node()));
          default -> List.of(key, key);
        };
    boolean tells = key.equals(DocumentKey.TERM) || tellsNewestTerm(stored(key));
    return traces.stream().filter(trace -> stored(trace) != null).count() == 1
        || (tells
            && store.log().documents().values().stream()
                .noneMatch(other -> !other.key().equals(key) && tellsNewestTerm(other)));
  }

  private boolean tellsNewestTerm(@Nullable Stored stored) {
    return stored != null && termOf(stored) == newestTerm;
  }

  static long termOf(Stored stored) {
    TermDocument term = stored.as(TermDocument.class);
    OrdersDocument orders = stored.as(OrdersDocument.class);
    ElectedDocument elected = stored.as(ElectedDocument.class);
    if (elected != null) {
      return elected.term();
    }
    return term != null ? term.term() : orders != null ? orders.number().term() : 0;
  }

  /**
   * Sets right what was wrong by days. Failures that were noted meanwhile would be forgotten when
   * their dates are long past; an administrator has them forgotten at once, here by a restart.
   */
  private void setClocksRight() {
    misdated.forEach((node, by) -> {
      node.clock().jump(-by);
      node.kill();
    });
    misdated.clear();
  }

  private void strikeNode(Fault fault) {
    SimulatedNode node = random.pick(cluster.nodes());
    SimulatedProcess process = node.process();
    switch (fault) {
      case LEAVE -> {
        happen(node.name() + " is asked to leave");
        node.leave();
      }
      case CLOCK -> {
        long by = random.between(-20 * SECOND, 20 * SECOND);
        happen("the wall clock of " + node.name() + " jumps by " + by / MILLI + " ms");
        node.clock().jump(by);
      }
      case CALENDAR -> {
        long by = random.logBetween(SECOND, 400L * 86_400 * SECOND) * (random.chance(0.5) ? 1 : -1);
        happen("the wall clock of " + node.name() + " jumps by " + by / SECOND + " s");
        node.clock().jump(by);
        misdated.merge(node, by, Long::sum);
      }
      case TWIN -> node.startTwin();
      case SERVICE -> {
        if (process != null && !process.operations().active().isEmpty()) {
          String resource = random.pick(new ArrayList<>(process.operations().active().keySet()));
          long token = process.operations().active().getOrDefault(resource, 0L);
          // Drawn from the token, so that the histories of other faults stay the same.
          boolean released = token % 2 == 0;
          happen(resource + (released ? " is released on " : " fails on ") + node.name());
          if (released) {
            process.post(new Input.ServiceReleased(resource, token));
          }
          if (!released || token % 4 == 0) {
            process.post(new Input.ServiceFailed(resource, token, "it broke"));
          }
        }
      }
      default -> {
        happen("services misbehave");
        cluster
            .behaviour()
            .misbehave(
                random.pick(List.of(0.0, 0.05, 0.3)),
                random.pick(List.of(0.0, 0.02, 0.1)),
                random.pick(List.of(0.0, 0.2, 0.5)));
      }
    }
  }

  private @Nullable Stored stored(DocumentKey key) {
    return store.log().get(key);
  }

  private void happen(String what) {
    cluster.happen(new Happening.Fault(what));
  }
}
