package io.pacekeeper.spring;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.TermFloor;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the node of one Spring test context from competing with the nodes of other contexts.
 *
 * <p>Spring caches test contexts, so the nodes of earlier tests keep running. With {@link
 * AutoConfigureTestNode}, each node has its own cluster, but their services often use the same
 * database or broker. Without that annotation, the nodes would join the same real cluster under the
 * same name.
 *
 * <p>So before a node joins, this class makes the competing nodes leave, except those that a test
 * is still using. The joining node gets higher fencing tokens than all earlier nodes.
 *
 * <p>See {@code docs/design/services.md#nodes-in-springs-tests}.
 */
final class TestNode implements NodeBuilderCustomizer {
  static final String BEAN = "pacekeeperTestNode";

  /** Terms are at least the seconds since then, because a database may outlast the JVM. */
  private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

  private static final AtomicLong HIGHEST_TERM = new AtomicLong();
  private static final Map<HaNode, TestNode> OPEN = new ConcurrentHashMap<>();

  /** Guards the users of all nodes, and lets one node at a time take its turn. */
  private static final Object LOCK = new Object();

  /** The test classes that run with this node, each with the thread on which it began. */
  private final Map<Class<?>, Thread> users = new HashMap<>();

  /** Whether its last user has ended. A node that waits for its first one is not idle. */
  private boolean idle;

  /** The thread that has last started another node since this node joined or was used, or null. */
  private @Nullable Thread overtakenBy;

  private final boolean ownCluster;

  /** Nodes for which this is equal take turns. */
  private String place = "";

  private @Nullable NodeBuilder<?> builder;

  TestNode(boolean ownCluster) {
    this.ownCluster = ownCluster;
  }

  @Override
  public void customize(NodeBuilder<?> given) {
    builder = given;
    if (!ownCluster) {
      return;
    }
    // A test may cause further elections.
    given.listener(event -> {
      if (event instanceof ClusterEvent.DcElected elected) {
        HIGHEST_TERM.accumulateAndGet(elected.term(), Math::max);
      }
    });
  }

  /** Starts the node of this context, which Spring has created or resumed. */
  void takeTurn(HaNode node) {
    NodeBuilder<?> built = builder;
    if (built == null) {
      node.start(); // It is a mock, or belongs to a parent context.
      return;
    }
    synchronized (LOCK) {
      place = ownCluster ? "" : node.localStatus().cluster() + "/" + node.name();
      if (OPEN.put(node, this) == null) {
        var _ = node.whenClosed().whenComplete((nothing, failure) -> OPEN.remove(node));
      }
      OPEN.forEach((other, state) -> {
        if (!state.place.equals(place)) {
          return;
        }
        state.overtakenBy = Thread.currentThread();
        if (state.idle || state == this) {
          // It ends within the node's timeouts. The failure of another is not that of this
          // test.
          other.leave().exceptionally(failure -> null).toCompletableFuture().join();
        }
      });
      if (ownCluster) {
        startWithLargestTokens(node, built);
      } else {
        node.start();
      }
      overtakenBy = null;
    }
  }

  private static void startWithLargestTokens(HaNode node, NodeBuilder<?> built) {
    long seconds = Duration.between(EPOCH, Instant.now()).toSeconds();
    long term = HIGHEST_TERM.updateAndGet(highest -> Math.max(Math.max(highest, seconds), 1) + 1);
    TermFloor.startAbove(term - 1, node, built);
  }

  static boolean isAnyOpen() {
    return !OPEN.isEmpty();
  }

  /** Notes that a test class uses a node, and gives that its turn if another has had one since. */
  static void use(HaNode node, Class<?> test) {
    synchronized (LOCK) {
      TestNode state = OPEN.get(node);
      if (state == null) {
        return;
      }
      state.users.putIfAbsent(test, Thread.currentThread());
      // An idle node has left for its rival, and nested classes take turns on one thread. A rival
      // on another thread belongs to a parallel test, so this node keeps its services.
      if (state.overtakenBy != null
          && (state.idle || state.users.values().stream().allMatch(state.overtakenBy::equals))) {
        state.takeTurn(node);
      }
      state.overtakenBy = null;
      state.idle = false;
    }
  }

  static boolean isUsedBy(Class<?> test) {
    synchronized (LOCK) {
      return OPEN.values().stream().anyMatch(state -> state.users.containsKey(test));
    }
  }

  /** Notes that a test class has ended. Its node runs on, because the next may use it, too. */
  static void release(Class<?> test) {
    synchronized (LOCK) {
      for (TestNode state : OPEN.values()) {
        if (state.users.remove(test) != null) {
          state.idle = state.users.isEmpty();
        }
      }
    }
  }
}
