package io.pacekeeper.testkit.store;

import com.google.common.collect.Maps;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.testkit.time.RealTimeline;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A store in memory that behaves as ZooKeeper does: a leader with one log of transactions, servers
 * that follow it, sessions that the servers end when they have not heard of them for too long.
 *
 * <p>Documents are kept as values, so that nothing depends on how they are encoded. What an
 * administrator may do by accident can be done here: {@link #corrupt} and {@link #delete}.
 *
 * <p>A store that was made by {@link #create} does everything on one daemon thread of its own and
 * in real time; its methods may be called on any thread and return when what they do has been done.
 */
public final class SimulatedStore implements AutoCloseable {
  private static final long BEGINNING_OF_SESSIONS = 0x1000;

  private final Timeline timeline;
  private final NetworkConditions conditions;
  private final Duration requestedSession;
  private final StoreLog log = new StoreLog();
  private final List<Replica> replicas = new ArrayList<>();
  private final Map<Long, ClientSession> sessions = new TreeMap<>();
  private final List<Consumer<? super StoreLog.Entry>> observers = new ArrayList<>();

  /** When each lease was last written. */
  private final Map<String, Long> leaseNanos = new TreeMap<>();

  private long sessionsBegun = BEGINNING_OF_SESSIONS;
  private long sessionTimeoutNanos;
  private int clients;
  private @Nullable Fork fork;
  private boolean quorum = true;
  private boolean accepting = true;

  public SimulatedStore(Timeline timeline, NetworkConditions conditions, Duration sessionTimeout) {
    this.timeline = timeline;
    this.conditions = conditions;
    this.requestedSession = sessionTimeout;
    this.sessionTimeoutNanos = sessionTimeout.toNanos();
    for (int i = 0; i < conditions.replicas(); i++) {
      replicas.add(new Replica(timeline, conditions));
    }
  }

  /** Makes an empty store of one server, in real time. */
  public static SimulatedStore create(Duration sessionTimeout) {
    return new SimulatedStore(new RealTimeline(), new NetworkConditions(), sessionTimeout);
  }

  /** Makes a cluster layer on this store, for one node. */
  public StoreClient newClient() {
    return new StoreClient(this, timeline, "client" + clients++);
  }

  /** Returns a document as it is now, or null if it is not there. */
  public @Nullable Stored read(DocumentKey key) {
    return done(() -> log.get(key));
  }

  /** Returns every document as it is now. */
  public List<Stored> readAll() {
    return done(() -> List.copyOf(log.documents().values()));
  }

  /** Returns when the leases were written, if the store's clock shows this time. */
  public LeaseTimes leaseTimes(Instant now) {
    return done(() ->
        new LeaseTimes(
            Maps.transformValues(leaseNanos, nanos -> now.minusNanos(timeline.nanos() - nanos)),
            now));
  }

  /** Writes a document whatever is there. */
  public void write(DocumentKey key, Document document) {
    done(() -> publish(log.put(key, document, null)));
  }

  /** Commits an administrator's transaction, which must have been made from what is there now. */
  public void commit(Transaction transaction) {
    done(() -> publish(Objects.requireNonNull(log.apply(transaction, 0).entry(), "a conflict")));
  }

  /** Makes a document unreadable, as an administrator's accident does. */
  public void corrupt(DocumentKey key, String problem) {
    done(() -> publish(log.put(key, null, problem)));
  }

  /** Deletes a document, as an administrator's accident does. */
  public void delete(DocumentKey key) {
    done(() -> publish(log.remove(key)));
  }

  /** The persistent documents at one moment, and the number of the last transaction. */
  public record Backup(List<Stored> documents, long number) {}

  /** Returns what {@link #restore} goes back to. */
  public Backup backup() {
    return done(() ->
        new Backup(
            log.documents().values().stream().filter(one -> one.owner() == 0).toList(),
            log.zxid()));
  }

  /**
   * Loses all sessions, and all writes since a backup.
   *
   * @param numbersGoBack false if the numbers of transactions have caught up before anybody looks
   */
  public void restore(Backup backup, boolean numbersGoBack) {
    done(() -> {
      sessions.values().forEach(this::end);
      sessions.clear();
      log.restore(backup.documents(), numbersGoBack ? backup.number() : log.zxid());
      replicas.forEach(replica -> replica.restore(log));
      return null;
    });
  }

  /** A promotion. Nodes use the store again when they have settled whether it has lost anything. */
  static final class Fork {
    final long lastKept;
    boolean settled;

    Fork(long lastKept) {
      this.lastKept = lastKept;
    }
  }

  /** Returns what a replica has that is up to date. */
  public Backup replicate() {
    return done(() -> new Backup(List.copyOf(log.documents().values()), log.zxid()));
  }

  /** Goes on from a replica as PostgreSQL does: sessions stay, and each client learns of it. */
  public void promote(Backup replica) {
    done(() -> {
      replicas.forEach(server -> server.connections().forEach(ClientConnection::lose));
      log.restore(
          replica.documents().stream()
              .filter(one -> one.owner() == 0 || isAlive(one.owner()))
              .toList(),
          replica.number());
      replicas.forEach(server -> server.restore(log));
      fork = new Fork(replica.number());
      return null;
    });
  }

  private boolean isAlive(long session) {
    ClientSession known = sessions.get(session);
    return known != null && known.isAlive();
  }

  /** Returns the last promotion, or null. */
  @Nullable Fork fork() {
    return fork;
  }

  /** Ends a session as if the servers had not heard of it for too long. */
  public void expire(long session) {
    done(() -> {
      ClientSession known = sessions.get(session);
      if (known != null) {
        end(known);
      }
      return null;
    });
  }

  /** Takes the servers away: nothing is written, and connections break. */
  public void stop() {
    done(() -> {
      loseQuorum();
      dropConnections();
      return null;
    });
  }

  /** Brings the servers back; sessions have as long as at their beginning to be heard of. */
  public void restart() {
    done(() -> {
      regainQuorum();
      return null;
    });
  }

  /** Ends everything without a word; layers hear nothing any more. */
  @Override
  public void close() {
    if (timeline instanceof RealTimeline threaded) {
      threaded.close();
    }
  }

  Timeline timeline() {
    return timeline;
  }

  NetworkConditions conditions() {
    return conditions;
  }

  /** Grants no longer sessions than this, as a ZooKeeper server with a short tick does. */
  public void grantSessionsUpTo(Duration longest) {
    sessionTimeoutNanos = Math.min(requestedSession.toNanos(), longest.toNanos());
  }

  /** Returns the session timeout that clients ask for. */
  Duration requestedSession() {
    return requestedSession;
  }

  public long sessionTimeoutNanos() {
    return sessionTimeoutNanos;
  }

  public List<Replica> replicas() {
    return replicas;
  }

  long zxid() {
    return log.zxid();
  }

  public boolean hasQuorum() {
    return quorum;
  }

  /** Returns the name of the client that a session belongs or belonged to, or null. */
  public @Nullable String clientOf(long session) {
    ClientSession known = sessions.get(session);
    return known == null ? null : known.client();
  }

  /** Tells of every transaction that changes something, as the leader commits it. */
  public void observe(Consumer<? super StoreLog.Entry> observer) {
    observers.add(observer);
  }

  /** The leader's documents; only for whoever is on the store's thread. */
  public StoreLog log() {
    return log;
  }

  void settle(Fork promotion) {
    promotion.settled = true;
    publish(log.skipNumbers());
  }

  StoreLog.Outcome commit(ClientSession session, Transaction transaction) {
    if (!session.isAlive()) {
      throw new IllegalStateException("session " + session.id() + " has ended");
    }
    StoreLog.Outcome outcome = log.apply(transaction, session.id());
    if (outcome.entry() != null) {
      publish(outcome.entry());
    }
    return outcome;
  }

  /**
   * What became of an attempt to connect: a connection, or a session that has ended, or nothing.
   */
  record Attachment(@Nullable ClientConnection connection, boolean expired) {}

  /** Connects a client, with a new session if it has none. */
  Attachment attach(StoreClient client, long sessionId, long seen, Replica replica) {
    if (sessionId != 0 && !sessions.containsKey(sessionId)) {
      return new Attachment(null, true);
    }
    if (!quorum || !accepting || replica.isCutOff() || replica.applied() < seen) {
      return new Attachment(null, false);
    }
    ClientSession session = sessionId == 0 ? begin(client) : sessions.get(sessionId);
    if (session == null || !session.isAlive()) {
      return new Attachment(null, true);
    }
    ClientConnection connection = new ClientConnection(this, session, replica, client);
    session.moveTo(connection);
    return new Attachment(connection, false);
  }

  /** Has heard of a session again that had fallen silent. */
  void hear(ClientSession session) {
    session.hear();
  }

  /** Hears nothing of a session from now on, and ends it when that has lasted for too long. */
  void fallSilent(ClientSession session) {
    if (!session.isAlive() || !session.isHeard()) {
      return;
    }
    expireAfter(session, sessionTimeoutNanos - conditions.unheardNanos(sessionTimeoutNanos));
  }

  void end(ClientSession session) {
    if (session.isAlive()) {
      session.end();
      publish(log.end(session.id()));
      ClientConnection connection = session.connection();
      if (connection != null) {
        connection.close();
      }
    }
  }

  /** Commits nothing any more; whoever is connected does not know that yet. */
  public void loseQuorum() {
    quorum = false;
    accepting = false;
  }

  /** Breaks every connection and accepts none. */
  void dropConnections() {
    for (Replica replica : replicas) {
      replica.connections().forEach(ClientConnection::close);
    }
  }

  /** Breaks every connection, unless there is a quorum again. */
  public void dropIfWithoutQuorum() {
    if (!quorum) {
      dropConnections();
    }
  }

  /**
   * Cuts a server off from the leader: it serves what it knows, and hears and forwards nothing.
   *
   * @param wasLeader whether it was the leader, and takes itself for that still
   */
  public void cutOff(Replica replica, boolean wasLeader) {
    replica.cutOff(wasLeader);
    replica.connections().forEach(connection -> fallSilent(connection.session()));
  }

  /** Brings a server back: it catches up, and whoever was connected to it has to connect again. */
  public void heal(Replica replica) {
    if (replica.isCutOff()) {
      replica.heal();
      replica.connections().forEach(ClientConnection::lose);
    }
  }

  /** Elects a leader: what survived the former one happens, and every session begins anew. */
  public void regainQuorum() {
    if (quorum) {
      return;
    }
    quorum = true;
    accepting = true;
    for (ClientSession session : sessions.values()) {
      if (session.isAlive()) {
        ClientConnection connection = session.connection();
        if (connection != null) {
          connection.recover();
          connection.close();
        }
        session.hear();
        expireAfter(session, sessionTimeoutNanos);
      }
    }
  }

  private void expireAfter(ClientSession session, long nanos) {
    long silence = session.fallSilent();
    timeline.after(
        nanos + conditions.expirySlackNanos(),
        () -> {
          if (quorum && session.isSilentSince(silence)) {
            end(session);
          }
        });
  }

  private ClientSession begin(StoreClient client) {
    ClientSession session = new ClientSession(++sessionsBegun, client.name());
    sessions.put(session.id(), session);
    publish(log.begin(session.id()));
    return session;
  }

  private StoreLog.Entry publish(StoreLog.Entry entry) {
    for (DocumentChange change : entry.changes()) {
      if (change.key().kind() == DocumentKey.Kind.LEASE) {
        leaseNanos.compute(
            change.key().node(), (node, old) -> change.after() == null ? null : timeline.nanos());
      }
    }
    for (Consumer<? super StoreLog.Entry> observer : observers) {
      observer.accept(entry);
    }
    for (Replica replica : replicas) {
      replica.follow(entry);
    }
    return entry;
  }

  /** Does something on the store's thread, and waits for it. */
  private <T extends @Nullable Object> T done(Supplier<T> action) {
    if (!(timeline instanceof RealTimeline)) {
      return action.get();
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    timeline.after(
        0,
        () -> {
          try {
            result.complete(action.get());
          } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
          }
        });
    return result.join();
  }
}
