package io.pacekeeper.core.controller.engine;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.ApplicationVersion;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemoryTransaction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Several controllers over a store that answers at once, on virtual time.
 *
 * <p>It is the calm case unless a test says otherwise: writes can be lost, or their answers, or
 * they happen late; nodes are killed, paused, disconnected. At every step it makes sure that
 * nothing is active twice, that tokens grow, that what a DC writes checks the term, and that every
 * write compares.
 */
final class TinyCluster {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  /** What may be active many times, whatever a controller takes it for. */
  private final Set<String> alike = new HashSet<>();

  private final TinyStore documents = new TinyStore();
  final SortedMap<DocumentKey, Stored> store = documents.stored;
  final List<TinyStore.Write> writes = documents.writes;
  final SortedMap<String, Node> nodes = new TreeMap<>();
  private final SortedMap<String, Long> tokens = new TreeMap<>();
  private final SortedMap<String, Integer> lives = new TreeMap<>();
  long nanos = 1_000_000_000L;

  /** Decides on whichever node is the DC. */
  BiFunction<Cib, Instant, Transition> scheduler = Scheduler::schedule;

  /** What the wall clocks show at the monotonic time 0. */
  Instant start = START;

  /** The application of the nodes that are added from now on. */
  ApplicationVersion application = new ApplicationVersion("shop", 1, ImmutableSortedMap.of());

  UnaryOperator<NodeOptions> options = it -> it;
  Duration startupDelay = TimingOptions.DEFAULTS.startupDelay();

  /** The machine on which a node of this name is added. */
  Function<String, Machine> machines = name -> Machine.UNKNOWN;

  /** Runs after each write of a node, before anybody has heard of it. */
  Runnable afterCommit = () -> {};

  /** The session timeout that nodes ask for when they connect; zero if their layer does not say. */
  Duration requestedSession = Duration.ZERO;

  private long lastSession;

  /** One controller and what was done for it. */
  final class Node {
    final String name;
    final Controller controller;
    long session = ++lastSession;
    final ArrayDeque<Input> inbox = new ArrayDeque<>();
    final SortedMap<String, Long> active = new TreeMap<>();
    final List<ClusterEvent> events = new ArrayList<>();
    final List<Effect.RunOperation> held = new ArrayList<>();
    final List<Effect.Read> heldReads = new ArrayList<>();
    final ArrayDeque<Effect.Decide> undecided = new ArrayDeque<>();
    final List<FencingCall> fences = new ArrayList<>();
    Effect.@Nullable Interest interest;
    Effect.@Nullable WatchdogDeadlines watchdog;
    Effect.Located directory = new Effect.Located(List.of());
    Effect.@Nullable Known known;
    @Nullable String finished;
    @Nullable String halted;
    boolean connected;
    boolean dead;
    boolean paused;
    boolean readsCheckpoints = true;
    boolean holdsReads;
    boolean holdsOperations;

    /** Whether the operations that it holds are running, or still wait for a thread. */
    boolean heldHaveBegun = true;

    /** Whether it does nothing any more after its next write of which the answer is uncertain. */
    boolean stalls;

    /** Whether its threads take up what is handed to them. */
    boolean threadsAnswer = true;

    /** How full its heap is, in percent, and how often that was measured. */
    int heap = 10;

    int measured;

    Function<Effect.RunOperation, @Nullable String> service = call -> null;
    Predicate<Effect.Decide> holdsDecisions = request -> false;
    Function<Transaction, Fate> fate = transaction -> Fate.DONE;
    Consumer<Effect.OfPeers> port = effect -> {};
    private final ArrayDeque<Transaction> late = new ArrayDeque<>();

    Node(ControllerOptions options) {
      name = options.node();
      controller = new Controller(options);
    }

    void tell(Input input) {
      inbox.add(input);
    }

    void connect() {
      connected = true;
      tell(new Input.Connected(session, /* timeout= */ null, requestedSession));
    }

    void disconnect() {
      connected = false;
      tell(new Input.Disconnected());
    }

    /** The session is gone, and the layer has begun another one. */
    void beginSession() {
      expireSession();
      session = ++lastSession;
      connect();
    }

    /** The guard halts the process if what may run once may be active when the lease ends. */
    private void watchdog() {
      Effect.WatchdogDeadlines deadlines = watchdog;
      if (!dead && deadlines != null && deadlines.armed() && nanos - deadlines.killAtNanos() >= 0) {
        halted = "its lease ended";
        kill();
      }
    }

    /** The process is gone, and so, some time later, is its session. */
    void kill() {
      dead = true;
      active.clear();
    }

    void expireSession() {
      late.clear();
      List<DocumentKey> gone =
          store.values().stream().filter(s -> s.owner() == session).map(Stored::key).toList();
      gone.forEach(key -> {
        documents.delete(key);
        hint(key);
      });
    }

    private boolean work() {
      if (dead || paused) {
        return false;
      }
      Input input = inbox.poll();
      if (input == null) {
        long wake = controller.wakeAtNanos();
        if (wake == Long.MAX_VALUE || nanos - wake < 0) {
          return false;
        }
        input = new Input.Tick();
      }
      controller.step(input, now()).forEach(this::perform);
      return true;
    }

    private void perform(Effect effect) {
      if (effect instanceof Effect.Commit commit) {
        arrive();
        Fate what = connected ? fate.apply(commit.transaction()) : Fate.LOST;
        switch (what) {
          case DONE, DONE_AND_KILLED -> commit(this, commit.transaction(), commit.request());
          case DONE_UNHEARD -> commit(this, commit.transaction(), null);
          case DONE_LATE -> late.add(commit.transaction());
          case LOST, REFUSED -> {
            // Nothing is done.
          }
        }
        if (what == Fate.DONE_AND_KILLED) {
          kill();
        } else if (what == Fate.REFUSED) {
          tell(new Input.Refused(commit.request(), "it is too large"));
        } else if (what != Fate.DONE) {
          paused = stalls;
          tell(new Input.Uncertain(commit.request()));
        }
      } else if (holdsReads && effect instanceof Effect.Read read) {
        heldReads.add(read);
      } else if (effect instanceof Effect.Read read) {
        arrive();
        tell(
            connected && (readsCheckpoints || read.interest().checkpoints() == null)
                ? new Input.ReadDone(
                    read.request(),
                    store.values().stream().filter(s -> read.interest().includes(s.key())).toList())
                : new Input.ReadFailed(read.request(), "not connected"));
      } else if (effect instanceof Effect.Refresh refresh) {
        refresh.keys().forEach(this::reading);
      } else if (effect instanceof Effect.Watch watch) {
        interest = watch.interest();
      } else if (effect instanceof Effect.RunOperation call) {
        if (holdsOperations) {
          held.add(call);
        } else {
          finish(call);
        }
      } else if (effect instanceof Effect.AskBegun ask) {
        if (heldHaveBegun) {
          tell(new Input.OperationBegun(ask.id()));
        }
      } else if (effect instanceof Effect.AskThreads ask) {
        if (threadsAnswer) {
          tell(new Input.ThreadsAnswered(ask.question()));
        }
      } else if (effect instanceof Effect.Decide request) {
        undecided.add(request);
        if (!holdsDecisions.test(request)) {
          decide();
        }
      } else if (effect instanceof Effect.Measure) {
        measured++;
        tell(new Input.Measured(heap, -1));
      } else if (effect instanceof Effect.Fence fence) {
        fences.add(fence.call());
      } else if (effect instanceof Effect.WatchdogDeadlines deadlines) {
        watchdog = deadlines;
      } else if (effect instanceof Effect.Publish publish) {
        events.add(publish.event());
      } else if (effect instanceof Effect.Located found) {
        directory = found;
      } else if (effect instanceof Effect.Known news) {
        known = news;
      } else if (effect instanceof Effect.OfPeers sent) {
        port.accept(sent);
      } else if (effect instanceof Effect.Halt halt) {
        halted = halt.reason();
        kill();
      } else if (effect instanceof Effect.Finished end) {
        finished = end.reason();
      }
    }

    /** Answers the held reads with what the store has now, and holds no further reads. */
    void answerReads() {
      holdsReads = false;
      heldReads.forEach(this::perform);
      heldReads.clear();
    }

    /** Answers the newest request for a decision. */
    void decide() {
      tell(DecisionRequests.answer(undecided.removeLast(), scheduler));
    }

    /** What was late happens now. */
    void arrive() {
      while (!late.isEmpty()) {
        commit(this, late.remove(), null);
      }
    }

    void finish(Effect.RunOperation call) {
      String failure = service.apply(call);
      if (failure == null && call.operation() == Operation.START) {
        if (!alike.contains(call.resource())) {
          begins(call);
        }
        active.put(call.resource(), call.token());
      } else if (failure == null && call.operation() == Operation.STOP) {
        active.remove(call.resource());
      }
      tell(new Input.OperationReturned(call.id(), failure));
    }

    private void begins(Effect.RunOperation call) {
      for (Node other : nodes.values()) {
        if (other.active.containsKey(call.resource())) {
          throw new AssertionError(call + " on " + name + ", and it is active on " + other.name);
        }
      }
      long last = tokens.getOrDefault(call.resource(), 0L);
      if (call.token() <= last) {
        throw new AssertionError(call + " on " + name + ", and there was the token " + last);
      }
      tokens.put(call.resource(), call.token());
    }

    private void reading(DocumentKey key) {
      Stored stored = store.get(key);
      tell(stored == null ? new Input.Removed(key) : new Input.Changed(stored));
    }
  }

  Moment now() {
    return new Moment(nanos, start.plusNanos(nanos));
  }

  Node add(String name, ResourceDefinition... resources) {
    return add(name, LeaseOptions.ofLength(Duration.ofSeconds(8)), resources);
  }

  Node add(String name, LeaseOptions lease, ResourceDefinition... resources) {
    return add(name, lease, JoinOptions.DEFAULTS, resources);
  }

  Node add(String name, LeaseOptions lease, JoinOptions joining, ResourceDefinition... resources) {
    for (ResourceDefinition resource : resources) {
      if (resource.isAnonymousClone()) {
        alike.add(resource.id());
      }
    }
    Node node =
        new Node(
            new ControllerOptions(
                    name,
                    name + ".example",
                    nodes.size() + 1,
                    "test",
                    () -> name + "-" + nodes.size() + "-" + lives.merge(name, 1, Integer::sum),
                    List.of(resources),
                    FencingDefinition.NONE,
                    options
                        .apply(NodeOptions.DEFAULTS.withApplication(application))
                        .withLease(lease)
                        .withOperationThreads(8)
                        .withJoining(joining)
                        .withTiming(
                            TimingOptions.DEFAULTS
                                .withDrainTimeout(Duration.ofSeconds(30))
                                .withStartupDelay(startupDelay)
                                .withResyncInterval(Duration.ofSeconds(60))))
                .on(machines.apply(name)));
    nodes.put(name, node);
    return node;
  }

  /** Has another node join, with a lease of eight seconds. */
  Node join(String name, ResourceDefinition... resources) {
    Node node = add(name, resources);
    node.connect();
    settle();
    return node;
  }

  Node node(String name) {
    Node node = nodes.get(name);
    if (node == null) {
      throw new IllegalArgumentException("no node " + name);
    }
    return node;
  }

  /** Returns the node where a resource is active. */
  Node home(String resource) {
    for (Node node : nodes.values()) {
      if (node.active.containsKey(resource)) {
        return node;
      }
    }
    throw new AssertionError(resource + " is active nowhere");
  }

  /** Returns a document as it is in the store. */
  <D extends Document> D read(DocumentKey key, Class<D> type) {
    Stored stored = store.get(key);
    D document = stored == null ? null : stored.as(type);
    if (document == null) {
      throw new AssertionError("not readable: " + key);
    }
    return document;
  }

  TermDocument term() {
    return read(DocumentKey.TERM, TermDocument.class);
  }

  LeaseDocument lease(String node) {
    return read(DocumentKey.lease(node), LeaseDocument.class);
  }

  /** Returns the committed writes that are more than the renewal of a lease. */
  List<TinyStore.Write> writesBesidesRenewals() {
    return writes.stream().filter(write -> !write.renews()).toList();
  }

  /** Returns the orders that were written, in their order. */
  List<OrdersDocument> orders() {
    return documents.orders();
  }

  /** Returns the highest place in its term of an order in the store. */
  long highestOrder() {
    return documents.highestOrder();
  }

  /** Has everybody do what there is to do, without time passing. */
  void settle() {
    boolean worked = true;
    int steps = 0;
    while (worked) {
      worked = false;
      for (Node node : List.copyOf(nodes.values())) {
        while (node.work()) {
          worked = true;
          if (++steps > 10_000) {
            // All of them would be more than a test report can hold.
            List<TinyStore.Write> last =
                writes.subList(Math.max(0, writes.size() - 5), writes.size());
            throw new AssertionError("the cluster does not come to rest; last writes: " + last);
          }
        }
      }
    }
  }

  /** Lets time pass, in steps of 50 ms, and everybody do what there is to do. */
  void pass(Duration time) {
    long until = nanos + time.toNanos();
    settle();
    while (nanos < until) {
      nanos += Math.min(50_000_000L, until - nanos);
      nodes.values().forEach(Node::watchdog);
      settle();
    }
  }

  /** Writes a document as an administrator does. */
  void write(DocumentKey key, Document document) {
    documents.write(key, document);
    hint(key);
  }

  /** Makes a document unreadable. */
  void corrupt(DocumentKey key) {
    documents.corrupt(key);
    hint(key);
  }

  void delete(DocumentKey key) {
    documents.delete(key);
    hint(key);
  }

  private void hint(DocumentKey key) {
    for (Node node : nodes.values()) {
      if (node.connected && !node.dead && node.interest != null && node.interest.includes(key)) {
        node.reading(key);
      }
    }
  }

  /** Carries out a transaction, and answers the request with this number, if there is one. */
  void commit(Node node, Transaction transaction, @Nullable Long request) {
    MemoryTransaction result = documents.commit(node.name, node.session, transaction);
    DocumentKey conflict = result.conflict();
    if (request != null) {
      node.tell(
          conflict == null
              ? new Input.Committed(request, result.written())
              : new Input.Conflicted(request, conflict));
    }
    if (conflict == null) {
      afterCommit.run();
      TinyStore.keys(transaction).forEach(this::hint);
    }
  }

  /** Returns how many transactions were refused because a document had changed. */
  int conflicts() {
    return documents.conflicts;
  }

  void resetConflicts() {
    documents.conflicts = 0;
  }

  /** Returns how often each resource is active, over all nodes. */
  SortedMap<String, Integer> activeTimes() {
    SortedMap<String, Integer> result = new TreeMap<>();
    nodes.values().forEach(n -> n.active.keySet().forEach(id -> result.merge(id, 1, Integer::sum)));
    return result;
  }
}
