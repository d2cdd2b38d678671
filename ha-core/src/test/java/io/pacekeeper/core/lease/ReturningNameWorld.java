package io.pacekeeper.core.lease;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A model of one name whose lease is deleted and created again, while three JVMs use the name.
 * Every write may arrive at any later time. Time itself is left to {@link LeaseWorld}: here a lease
 * is revoked only when those that the observer has waited for have stopped.
 *
 * <p>The model checks the rules R11 to R13, but not their implementation.
 *
 * @param creations how many leases there have been
 */
record ReturningNameWorld(@Nullable Lease lease, int creations, List<Jvm> jvms) {
  /** A rule that is left out. */
  enum Flaw {
    NONE,
    /** Writes compare only the version. */
    MARK_NOT_CHECKED,
    /** A new lease has the mark of an earlier one. */
    MARK_USED_AGAIN,
    /** A lease is readable although its content does not name its mark. */
    CONTENT_NOT_CHECKED,
    /** The DC deletes a lease that is not over. */
    DELETED_WHILE_HELD
  }

  enum Phase {
    NEW,
    JOINING,
    JOINED,
    ACTIVE,
    STOPPED,
    GONE
  }

  /**
   * A lease.
   *
   * @param mark its mark, or 0 if an older version has created it
   * @param named the mark that its content names
   * @param holder the JVM that holds it, or {@link #OVER}
   */
  record Lease(int created, int mark, int version, int named, int holder) {}

  /** A JVM with its companion, and the lease as they saw it last. */
  record Jvm(Phase phase, @Nullable Lease seen) {}

  private static final int OVER = -1;
  private static final int MAX_VERSIONS = 3;
  private static final int MAX_CREATIONS = 3;
  private static final Jvm NEW = new Jvm(Phase.NEW, null);
  private static final Jvm GONE = new Jvm(Phase.GONE, null);
  private static final Lease UNMARKED = new Lease(1, 0, 0, 0, 0);

  /** A name that has never joined, and one that an older version has brought. */
  static final List<ReturningNameWorld> STARTS =
      List.of(
          new ReturningNameWorld(null, 0, List.of(NEW, NEW, NEW)),
          new ReturningNameWorld(UNMARKED, 1, List.of(new Jvm(Phase.ACTIVE, UNMARKED), NEW, NEW)));

  /**
   * Returns the worlds that can follow.
   *
   * @throws IllegalStateException if this one, or a step from it, breaks a promise
   */
  List<ReturningNameWorld> next(Flaw flaw) {
    List<ReturningNameWorld> next = new ArrayList<>();
    boolean unreadable =
        lease != null && lease.named != lease.mark && flaw != Flaw.CONTENT_NOT_CHECKED;
    boolean waitedFor = false;
    for (int i = 0; i < jvms.size(); i++) {
      boolean holds = lease != null && !unreadable && lease.holder == i;
      if (jvms.get(i).phase == Phase.ACTIVE) {
        if (!holds && !unreadable) {
          throw new IllegalStateException("active without its lease: " + this);
        }
        waitedFor = true;
      }
      addSteps(i, holds, lease == null || (!unreadable && lease.holder == OVER), flaw, next);
    }
    if (lease != null && !waitedFor && lease.version < MAX_VERSIONS) {
      next.add(with(new Lease(lease.created, lease.mark, lease.version + 1, lease.mark, OVER)));
    }
    if (lease != null && !unreadable && (lease.holder == OVER || flaw == Flaw.DELETED_WHILE_HELD)) {
      next.add(with(null));
    }
    return next;
  }

  private void addSteps(
      int i, boolean holds, boolean free, Flaw flaw, List<ReturningNameWorld> next) {
    Jvm jvm = jvms.get(i);
    switch (jvm.phase) {
      case NEW -> next.add(free ? with(i, new Jvm(Phase.JOINING, lease)) : this);
      case JOINING -> next.add(jvm.seen == null ? create(i, flaw) : write(i, i, flaw));
      case JOINED, ACTIVE -> {
        next.add(holds ? with(i, new Jvm(Phase.ACTIVE, jvm.seen)) : this);
        next.add(write(i, i, flaw));
        next.add(with(i, new Jvm(Phase.STOPPED, jvm.seen)));
      }
      case STOPPED -> {
        next.add(write(i, i, flaw));
        // The release of the JVM, or the evidence of its companion or of an administrator.
        next.add(write(i, OVER, flaw).with(i, GONE));
      }
      case GONE -> {}
    }
  }

  private ReturningNameWorld create(int i, Flaw flaw) {
    if (lease != null || creations == MAX_CREATIONS) {
      return with(i, GONE);
    }
    int mark = flaw == Flaw.MARK_USED_AGAIN ? 1 : creations + 1;
    Lease created = new Lease(creations + 1, mark, 0, mark, i);
    return new ReturningNameWorld(created, creations + 1, jvms)
        .with(i, new Jvm(Phase.JOINED, created));
  }

  /** A write of a JVM arrives. */
  private ReturningNameWorld write(int i, int holder, Flaw flaw) {
    Jvm jvm = jvms.get(i);
    Lease seen = jvm.seen;
    if (lease == null
        || seen == null
        || lease.version != seen.version
        || lease.version == MAX_VERSIONS
        || (seen.mark != 0 && seen.mark != lease.mark && flaw != Flaw.MARK_NOT_CHECKED)) {
      return this;
    }
    Lease written = new Lease(lease.created, lease.mark, lease.version + 1, seen.mark, holder);
    if (seen.created == lease.created) {
      return with(written)
          .with(i, new Jvm(jvm.phase == Phase.JOINING ? Phase.JOINED : jvm.phase, written));
    }
    if (seen.mark != 0) {
      throw new IllegalStateException("a late write matches: " + this);
    }
    // An older version may go on renewing what it takes for its own lease.
    Lease believed = new Lease(seen.created, 0, written.version, 0, holder);
    return with(written).with(i, new Jvm(Phase.STOPPED, believed));
  }

  private ReturningNameWorld with(@Nullable Lease other) {
    return new ReturningNameWorld(other, creations, jvms);
  }

  private ReturningNameWorld with(int i, Jvm jvm) {
    List<Jvm> changed = new ArrayList<>(jvms);
    changed.set(i, jvm);
    return new ReturningNameWorld(lease, creations, changed);
  }
}
