package io.pacekeeper.api.status;

import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A warning for the administrator. Programs should rely on its kind, because its text may be
 * reworded in any version.
 *
 * @param kind what it is about
 * @param node the node that it is about, or null if it names no single one
 * @param text one sentence for people
 * @param cause what is wrong, as a {@link Diagnosis} says it
 * @param remedy what to do about the cause, or null if that is not known
 * @param heldBack the resources that lack a wanted instance because of the cause
 */
public record Warning(
    Kind kind,
    @Nullable String node,
    String text,
    String cause,
    @Nullable String remedy,
    Set<String> heldBack) {
  private static final String COLON = ": ";

  /** Creates a warning from a sentence. What follows its last colon counts as the remedy. */
  public Warning(Kind kind, @Nullable String node, String text) {
    this(kind, node, text, lastColon(text));
  }

  private Warning(Kind kind, @Nullable String node, String text, int colon) {
    this(
        kind,
        node,
        text,
        colon < 0 ? text : text.substring(0, colon),
        colon < 0 ? null : text.substring(colon + COLON.length()),
        Set.of());
  }

  /** What a warning is about. Later versions may add kinds. */
  public enum Kind {
    /** A declaration or setting is contradictory, risky, or has no effect. */
    CONFIGURATION,
    /** No node has the code of a resource. */
    NO_CODE,
    /** A document in the store is unreadable or missing, or the store has refused a write. */
    STORE,
    /** A node is late in renewing its lease. */
    LEASE,
    /** Too few nodes are online, or a JVM runs outside the cluster. */
    MEMBERSHIP,
    /** A node is to be fenced, or its death has to be confirmed. */
    FENCING,
    /** A fencing device cannot be used. */
    FENCING_DEVICE,
    /** No node has enough capacity for a resource. */
    CAPACITY,
    /** A resource is left as it is until an administrator acts. */
    BLOCKED,
    /**
     * A resource needs attention for another reason, such as a restart that is pending.
     *
     * <p>The warnings of jobs have this kind too. They say, for example, that a job keeps failing,
     * that it is overdue, that it is delayed after crashes, that a run has exceeded its timeout, or
     * that a stop is waiting for a run.
     */
    RESOURCE,
    /** The DC cannot decide or plan, or holds back a resource that moves again and again. */
    DECISION,
    /** The threads of a node do not respond. */
    THREADS,
    /** None of the other kinds. */
    OTHER,
    /**
     * The nodes of an application have different releases. This is the only kind of warning that a
     * healthy cluster can have.
     */
    ROLLOUT,
    /**
     * A resource's primary could not fail over, because the resource has running replicas but all
     * of them have a negative promotion score. This check ignores replicas on nodes that are in
     * maintenance or banned from running the primary.
     *
     * <p>Negative scores are normal just after a start or promotion, so the warning is then delayed
     * by at least 30 seconds plus two monitor intervals. There is no warning while the resource is
     * in maintenance.
     */
    NO_STANDBY,
    /** The cluster has just started or its DC has just gone, and nothing hinders an election. */
    ELECTION
  }

  public Warning {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(text, "text");
    Objects.requireNonNull(cause, "cause");
    heldBack = Collections.unmodifiableSet(new TreeSet<>(heldBack));
  }

  /** Two warnings are equal if their kinds, nodes and texts are. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Warning that
        && kind == that.kind
        && Objects.equals(node, that.node)
        && text.equals(that.text);
  }

  @Override
  public int hashCode() {
    return Objects.hash(kind, node, text);
  }

  /** Skips parentheses, because they may quote an exception with its colons. */
  private static int lastColon(String text) {
    int depth = 0;
    for (int i = Objects.requireNonNull(text, "text").length() - 1; i >= 0; i--) {
      if (text.charAt(i) == ')') {
        depth++;
      } else if (text.charAt(i) == '(') {
        depth = Math.max(0, depth - 1);
      } else if (depth == 0 && text.startsWith(COLON, i)) {
        return i;
      }
    }
    return -1;
  }
}
