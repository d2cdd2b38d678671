package io.pacekeeper.core.document;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Whether a node is to take part: the setting for JVMs that start, and what an administrator has
 * told a running JVM.
 *
 * @param enabled whether a JVM takes part as soon as it starts
 * @param wish what an administrator wants of one running JVM, or null; later JVMs ignore it
 */
public record Participation(boolean enabled, @Nullable Wish wish) {
  /** The default: a JVM takes part when it starts. */
  public static final Participation ENABLED = new Participation(true, null);

  /**
   * What an administrator wants of a JVM.
   *
   * @param started whether it is to take part
   * @param process the JVM, by its random id
   * @param by who wants it
   * @param at since when, by the administrator's wall clock
   */
  public record Wish(boolean started, String process, String by, Instant at) {}

  /** Returns whether this JVM is to take part. */
  public boolean isWanted(String process) {
    return (wish != null && wish.process().equals(process)) ? wish.started() : enabled;
  }

  /** Returns whether an administrator has told this very JVM not to take part. */
  public boolean hasStopped(String process) {
    return wish != null && wish.process().equals(process) && !wish.started();
  }

  /** Returns a copy with another setting for JVMs that start from now on. */
  public Participation withEnabled(boolean wanted) {
    return new Participation(wanted, wish);
  }

  /** Returns a copy with another wish for a running JVM. */
  public Participation withWish(Wish wanted) {
    return new Participation(enabled, wanted);
  }
}
