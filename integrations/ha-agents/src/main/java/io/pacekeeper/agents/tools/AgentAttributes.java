package io.pacekeeper.agents.tools;

import io.pacekeeper.agents.tools.Attribute.Scope;
import io.pacekeeper.runtime.external.AgentStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes an agent's reads and writes of an attribute: to the store, to this node's local copy, or
 * to the queue of changes that {@code attrd_updater} delays ("dampens").
 *
 * <p>While the store is unreachable, only a stop or demotion may read the last known values. Any
 * other action could use them to elect a primary from outdated scores.
 */
final class AgentAttributes {
  private static final Logger LOG = LoggerFactory.getLogger(AgentAttributes.class);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int MAX_DELAYED = 1000;

  private record Delayed(@Nullable String value, long dueNanos) {}

  private final String node;
  private final Path knownFile;
  private final LocalAttributes local;
  private final @Nullable StoredAttributes stored;
  private final LongSupplier clock;
  private final Map<Attribute, Delayed> delayed = new HashMap<>();
  private volatile KnownCluster known;
  private long retryAtNanos;

  AgentAttributes(
      String node,
      Path knownFile,
      LocalAttributes local,
      @Nullable AgentStore store,
      LongSupplier clock) {
    this.node = node;
    this.knownFile = knownFile;
    this.local = local;
    this.stored = store == null ? null : new StoredAttributes(node, store);
    this.clock = clock;
    this.known = KnownCluster.read(knownFile);
    this.retryAtNanos = clock.getAsLong();
  }

  StoredAttributes store() throws ToolFailure {
    if (stored == null) {
      throw new ToolFailure(ToolFailure.NOT_CONNECTED, "not connected: the node has ended");
    }
    return stored;
  }

  /**
   * Reads the cluster.
   *
   * @param lenient whether the last reading will do if the store is away
   */
  KnownCluster cluster(boolean lenient) throws ToolFailure, IOException {
    try {
      refresh();
    } catch (ToolFailure e) {
      if (!lenient) {
        throw e;
      }
    }
    return known;
  }

  /** Returns the last reading. It is thread-safe. */
  KnownCluster known() {
    return known;
  }

  @Nullable String read(Attribute attribute, boolean ending) throws ToolFailure, IOException {
    KnownCluster cluster = cluster(ending);
    if (!ending) {
      // An agent that misreads its own node cannot act on that: its writes there fail, too.
      cluster.requireReadable(
          attribute.node(), isOwn(attribute) ? ToolFailure.NOT_CONNECTED : ToolFailure.UNANSWERED);
    }
    return lastKnown(attribute);
  }

  /** Reads a value, or the one that waits to replace it. */
  @Nullable String readNewest(Attribute attribute, boolean ending) throws ToolFailure, IOException {
    Delayed waiting = delayed.get(attribute);
    return waiting == null ? read(attribute, ending) : waiting.value();
  }

  private @Nullable String lastKnown(Attribute attribute) {
    return local.over(attribute, known.value(attribute));
  }

  /** Never waits for the store. It is thread-safe. */
  int score(Attribute attribute) {
    synchronized (local) {
      KnownCluster last = known;
      boolean current = stored != null && last.isReadBy(stored.store().incarnation());
      return Unsent.score(local.merged(attribute, current ? last.value(attribute) : null));
    }
  }

  /** Sets those of this node's transient attributes that have no value. */
  void restore(Map<Attribute, String> values) throws ToolFailure, IOException {
    for (Map.Entry<Attribute, String> one : values.entrySet()) {
      if (!local.unsent().contains(one.getKey())) {
        local.setInMemory(one.getKey(), new Unsent(one.getValue(), Unsent.Rule.IF_MISSING));
      }
    }
    if (!values.isEmpty()) {
      cluster(true);
    }
  }

  void write(Attribute attribute, @Nullable String value, boolean ending)
      throws ToolFailure, IOException {
    delayed.remove(attribute);
    try {
      refresh();
      send(attribute, any -> value);
    } catch (ToolFailure e) {
      boolean mayWait =
          ending
              && isOwn(attribute)
              && attribute.scope() == Scope.TRANSIENT
              && e.status == ToolFailure.NOT_CONNECTED;
      if (!mayWait) {
        throw e;
      }
      if (attribute.isScore()) {
        local.setInMemory(attribute, new Unsent(value, Unsent.Rule.IF_LOWER));
      } else {
        local.set(attribute, value);
      }
    }
  }

  /** Sets a transient attribute of this node once it has kept the value for so long. */
  void dampen(Attribute attribute, @Nullable String value, Duration delay)
      throws ToolFailure, IOException {
    cluster(true);
    String current = lastKnown(attribute);
    Delayed waiting = delayed.get(attribute);
    if (Objects.equals(current, value)) {
      delayed.remove(attribute);
    } else if (current == null || delayed.size() >= MAX_DELAYED) {
      // Until the first value is there, a rule would stop what a probe has just found.
      write(attribute, value, true);
    } else if (waiting == null || !Objects.equals(waiting.value(), value)) {
      delayed.put(attribute, new Delayed(value, clock.getAsLong() + delay.toNanos()));
    }
  }

  /** Writes what has waited for its time or for the store. */
  void advance() throws ToolFailure, IOException {
    long now = clock.getAsLong();
    for (Map.Entry<Attribute, Delayed> one : Map.copyOf(delayed).entrySet()) {
      if (now - one.getValue().dueNanos() >= 0) {
        write(one.getKey(), one.getValue().value(), true);
      }
    }
    if (now - retryAtNanos >= 0 && !local.unsent().isEmpty()) {
      retryAtNanos = now + RETRY_NANOS;
      cluster(true);
    }
  }

  /** Ends the delays of values that would outlast this process in their files. */
  void end() throws ToolFailure, IOException {
    for (Attribute attribute : local.unsent()) {
      Delayed waiting = delayed.remove(attribute);
      if (waiting != null) {
        local.set(attribute, waiting.value());
      }
    }
  }

  private void refresh() throws ToolFailure, IOException {
    remember(store().read());
    for (Attribute attribute : local.unsent()) {
      try {
        send(attribute, found -> local.merged(attribute, found));
      } catch (ToolFailure e) {
        if (e.status == ToolFailure.NOT_CONNECTED) {
          throw e;
        }
        LOG.warn("the attribute {} is dropped: {}", attribute.name(), e.getMessage());
      }
      local.forget(attribute);
    }
  }

  private void send(Attribute attribute, StoredAttributes.Change change)
      throws ToolFailure, IOException {
    known.requireReadable(attribute.node(), ToolFailure.NOT_CONNECTED);
    String before = known.value(attribute);
    // The write of a lasting score also removes the transient one.
    KnownCluster rest =
        attribute.isScore() && attribute.scope() == Scope.PERMANENT
            ? known.with(new Attribute(Scope.TRANSIENT, attribute.node(), attribute.name()), null)
            : known;
    if (!rest.equals(known) || !Objects.equals(before, change.of(before))) {
      remember(rest.with(attribute, store().write(attribute, change)));
    }
  }

  private void remember(KnownCluster next) throws IOException {
    if (!next.equals(known)) {
      next.write(knownFile);
      known = next;
    }
  }

  private boolean isOwn(Attribute attribute) {
    return attribute.node().equals(node);
  }
}
