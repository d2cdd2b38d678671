package io.pacekeeper.agents.tools;

import io.pacekeeper.agents.tools.Attribute.Scope;
import io.pacekeeper.agents.tools.ToolChannel.Answer;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.UnsupportedCalls;
import io.pacekeeper.runtime.external.AgentStore;
import io.pacekeeper.runtime.log.SafeLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Answers the calls of a node's agents, one at a time, on a thread of its own. Thread-safe. */
public final class ClusterTools implements AutoCloseable {
  private static final SafeLog LOG = new SafeLog(ClusterTools.class);
  private static final long BUSY_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** Calls come in series, so this many polls after a call are quick. */
  private static final int QUICK_POLLS = 20;

  private static final long QUICK_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** Between actions there are only delayed values, and the daemons that agents have left. */
  private static final long IDLE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private static final long STORE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Makes the tool's script repeat its call. */
  private static final Answer AGAIN = new Answer(75, "");

  private final String node;
  private final ToolChannel channel;
  private final LocalAttributes local;
  private final AgentAttributes attributes;
  private final WrittenAttributes written;

  /** By instance. */
  private final Map<String, RunningAction> running = new ConcurrentHashMap<>();

  private final Thread thread =
      Thread.ofPlatform().name("ha-agent-tools").daemon().unstarted(this::serve);
  private volatile boolean closed;
  private int quickPolls;

  /**
   * Begins to answer.
   *
   * @param store null in the companion
   * @param report receives the attributes that the node has to report, and null for deleted ones
   * @param clock the monotonic time in nanoseconds
   */
  public ClusterTools(
      String node,
      ToolFiles files,
      @Nullable AgentStore store,
      BiConsumer<String, @Nullable String> report,
      LongSupplier clock)
      throws IOException {
    this.node = node;
    this.channel = new ToolChannel(files.calls());
    this.local = new LocalAttributes(node, files, report);
    this.attributes = new AgentAttributes(node, files.known(), local, store, clock);
    this.written = new WrittenAttributes(node, files.written());
    thread.start();
  }

  /** An action of an instance begins. */
  public void begin(String instance, RunningAction action) {
    running.put(instance, action);
    LockSupport.unpark(thread);
  }

  /** That action has ended. */
  public void end(String instance) {
    Objects.requireNonNull(running.remove(instance)).ended();
  }

  /** Reads the cluster. Returns false if that was not possible by this {@link System#nanoTime}. */
  public boolean refresh(long untilNanos) throws IOException, InterruptedException {
    while (!tryRefresh()) {
      if (untilNanos - System.nanoTime() <= 2 * STORE_POLL_NANOS) {
        return false;
      }
      TimeUnit.NANOSECONDS.sleep(STORE_POLL_NANOS);
    }
    return true;
  }

  private synchronized boolean tryRefresh() throws IOException {
    try {
      attributes.cluster(false);
      return true;
    } catch (ToolFailure e) {
      LOG.debug("the attributes stay as they were last read: {}", e.getMessage());
      return false;
    }
  }

  /** Returns the transient promotion score of an instance, as it was last read or written. */
  public int promotionScore(String instance) {
    return attributes.score(score(instance));
  }

  /** Returns whether the score that counts for an instance was -INFINITY when it was last read. */
  public boolean isRuledOut(String instance) {
    KnownCluster known = attributes.known();
    Attribute score = score(instance);
    String lasting = known.value(new Attribute(Scope.PERMANENT, node, score.name()));
    return promotionScore(instance) == -Score.INFINITY
        || (known.value(score) == null && Unsent.score(lasting) == -Score.INFINITY);
  }

  /**
   * Returns how many nodes could run a clone at the last reading, absent ones too; 0 if unknown.
   */
  public int hosts(String clone) {
    return attributes.known().hosts(clone);
  }

  /** Sets the promotion score of an instance, unless it has one. */
  public void restoreScore(String instance, String value) throws IOException {
    restore(instance, Map.of(score(instance), value));
  }

  /** Sets the missing transient attributes that an instance had set on this node. */
  public void restoreAttributes(String instance) throws IOException {
    restore(instance, written.of(instance));
  }

  private synchronized void restore(String instance, Map<Attribute, String> values)
      throws IOException {
    try {
      attributes.restore(values);
    } catch (ToolFailure e) {
      LOG.warn("{} has lost its attributes: {}", instance, e.getMessage());
    }
  }

  private Attribute score(String instance) {
    return new Attribute(Scope.TRANSIENT, node, NodeDocument.Transients.SCORE + instance);
  }

  /** Has the status warn of the first such call of an instance: agents often discard the error. */
  public void noteUnsupportedCall(String instance, String call) {
    try {
      if (local.over(note(instance), null) == null) {
        local.set(note(instance), call);
      }
    } catch (IOException | ToolFailure e) {
      warn(instance, call);
    }
  }

  /** Forgets an instance that is not active. Only the log keeps its unsupported call. */
  public void forget(String instance) throws IOException {
    written.forget(instance);
    String call = local.over(note(instance), null);
    if (call != null) {
      local.forget(note(instance));
      warn(instance, call);
    }
  }

  private static void warn(String instance, String call) {
    LOG.warn("the agent of {} has called {}, which is not supported", instance, call);
  }

  private Attribute note(String instance) {
    return new Attribute(Scope.TRANSIENT, node, UnsupportedCalls.ATTRIBUTE + instance);
  }

  private void serve() {
    boolean failing = false;
    while (!closed) {
      try {
        serveOnce();
        failing = false;
      } catch (IOException | ToolFailure | RuntimeException | Error e) {
        // Without this thread, no later stop of such an agent could succeed.
        if (!failing) {
          LOG.warn("a call of an agent could not be carried out", e);
        }
        failing = true;
      }
      long pause = running.isEmpty() ? IDLE_POLL_NANOS : BUSY_POLL_NANOS;
      LockSupport.parkNanos(quickPolls > 0 ? QUICK_POLL_NANOS : pause);
      quickPolls = Math.max(0, quickPolls - 1);
    }
  }

  private synchronized void serveOnce() throws IOException, ToolFailure {
    if (!closed) {
      channel.serve(this::answer);
      attributes.advance();
    }
  }

  private Answer answer(List<String> words) {
    quickPolls = QUICK_POLLS;
    String instance = words.get(0);
    String tool = words.get(2);
    List<String> arguments = words.subList(3, words.size());
    if (tool.equals("cibadmin") && arguments.equals(List.of("-Q"))) {
      // No warning: the agents' library calls this only to feed crm_mon, which needs no input here.
      return new Answer(ToolFailure.UNSUPPORTED, "INFO: Pacekeeper does not support cibadmin -Q\n");
    }
    RunningAction action = running.get(instance);
    try {
      ToolCall call =
          new ToolCall(
              node,
              attributes,
              words.get(1),
              action != null && action.isEnding(),
              action == null ? Map.of() : action.meta(),
              notes(instance));
      return new Answer(0, call.run(tool, arguments));
    } catch (ToolFailure e) {
      if (e.outage && action != null && !action.isEnding()) {
        return holdBack(instance, action);
      }
      if (e.status == ToolFailure.UNANSWERED) {
        return new Answer(e.status, String.valueOf(e.getMessage()));
      }
      if (e.status != ToolFailure.UNSUPPORTED) {
        return new Answer(e.status, tool + ": " + e.getMessage() + "\n");
      }
      String call = (tool + " " + e.getMessage()).strip();
      noteUnsupportedCall(instance, call);
      return new Answer(e.status, "ocf-exit-reason:Pacekeeper does not support " + call + "\n");
    } catch (IllegalArgumentException e) {
      return new Answer(ToolFailure.USAGE, tool + ": " + e.getMessage() + "\n");
    } catch (IOException | RuntimeException | Error e) {
      return new Answer(ToolFailure.UNANSWERED, e.toString());
    }
  }

  private ToolCall.Notes notes(String instance) {
    return (attribute, value) -> written.note(instance, attribute, value);
  }

  /** Agents take a failed read for a missing value, and act on that. So they see no failure. */
  private static Answer holdBack(String instance, RunningAction action) {
    try {
      action.missesStore();
    } catch (IOException | InterruptedException e) {
      LOG.warn(
          "the monitor of {} needs the store, and cannot be ended: {}", instance, e.toString());
    }
    return AGAIN;
  }

  @Override
  public synchronized void close() {
    closed = true;
    LockSupport.unpark(thread);
    try {
      attributes.end();
    } catch (IOException | ToolFailure e) {
      LOG.warn("a delayed attribute could not be written", e);
    }
  }
}
