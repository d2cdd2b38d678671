package io.pacekeeper.web;

import io.pacekeeper.api.HaException;
import io.pacekeeper.runtime.file.LocalUser;
import io.pacekeeper.store.ClusterClient;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A login, with its own connection to the store. Thread-safe. */
final class Session {
  /**
   * The user, or null for all who look from this machine at a cluster that asks for no password.
   */
  final @Nullable String user;

  final ClusterClient client;

  /**
   * Whether changes are allowed, and judged by who asks rather than by a certificate of this
   * process.
   */
  final boolean mayChange;

  private final long begunNanos = System.nanoTime();
  private volatile long usedNanos = begunNanos;
  private volatile long checkedNanos = begunNanos;
  private volatile boolean ended;
  private volatile boolean observer;

  /** The reference count: one for the login, and one for each of its changes in progress. */
  private int holders = 1;

  Session(@Nullable String user, ClusterClient client, boolean mayChange) {
    this.user = user;
    this.client = client;
    this.mayChange = mayChange;
  }

  /** Returns the name that changes are noted under. */
  String author() {
    return user == null ? LocalUser.name() : user;
  }

  /** Returns whether the store refuses every change to this user, as it said last. */
  boolean isObserver() {
    try {
      observer = user != null && !client.mayOperate();
    } catch (HaException e) {
      // The page has to open without the store, and then says so.
    }
    return observer;
  }

  void use() {
    usedNanos = System.nanoTime();
  }

  /**
   * Ends the session if the store refuses it, unless the store was asked less than this time ago.
   */
  void check(Duration age) {
    if (!ended && isPast(checkedNanos, age)) {
      if (!client.mayRead()) {
        end();
      }
      checkedNanos = System.nanoTime();
    }
  }

  boolean isOver(PageSettings settings) {
    return ended
        || isPast(begunNanos, settings.sessionLength())
        || isPast(usedNanos, settings.idleTimeout());
  }

  synchronized void end() {
    if (!ended) {
      ended = true;
      release();
    }
  }

  /** Keeps the connection open until {@link #release}, so that a change outlasts a logout. */
  synchronized void hold() {
    holders++;
  }

  synchronized void release() {
    if (--holders == 0) {
      client.close();
    }
  }

  private static boolean isPast(long since, Duration time) {
    return System.nanoTime() - since >= time.toNanos();
  }
}
