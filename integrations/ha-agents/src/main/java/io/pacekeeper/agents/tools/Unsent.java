package io.pacekeeper.agents.tools;

import io.pacekeeper.core.cib.AttributeValue;
import org.jspecify.annotations.Nullable;

/**
 * An attribute value that has yet to be written to the store. Another node may write a newer value
 * in the meantime, so the {@link Rule} says whether this value replaces the stored one.
 *
 * <p>A promotion score that is written late may only lower the stored score, because the primary
 * may since have ruled out this replica with {@code -INFINITY}. Checking whether the stored score
 * has changed would not reveal that decision, because the primary writes nothing if the score is
 * already {@code -INFINITY}.
 *
 * @param value null for a deletion
 */
record Unsent(@Nullable String value, Rule rule) {
  /** Which stored values it replaces. */
  enum Rule {
    ALWAYS,
    IF_MISSING,
    /** A higher score could undo the word of a primary that this node has fallen behind. */
    IF_LOWER
  }

  /** Returns a value from a file. It yields to administrators, and to the scores of other nodes. */
  static Unsent filed(Attribute attribute, @Nullable String value) {
    boolean yields = attribute.isScore() || attribute.scope() == Attribute.Scope.PERMANENT;
    return new Unsent(value, yields ? Rule.IF_MISSING : Rule.ALWAYS);
  }

  /** Returns what the store should have, given what it has. */
  @Nullable String over(@Nullable String stored) {
    boolean replaces =
        switch (rule) {
          case ALWAYS -> true;
          case IF_MISSING -> stored == null;
          case IF_LOWER -> score(value) < score(stored);
        };
    return replaces ? value : stored;
  }

  static int score(@Nullable String text) {
    return AttributeValue.promotionScore(text == null ? "" : text);
  }
}
