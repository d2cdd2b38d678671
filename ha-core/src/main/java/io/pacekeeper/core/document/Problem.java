package io.pacekeeper.core.document;

import io.pacekeeper.api.status.Warning;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The text of a warning, with its cause and its remedy as separate fields, so that the status can
 * show them separately.
 *
 * <p>The store holds a warning only as one sentence, because other versions of Pacekeeper write
 * warnings in that form too. {@link #stored} splits such a sentence at its last colon.
 *
 * @param text the whole sentence, for lists and logs
 * @param remedy null only for a stored sentence without a remedy
 * @param heldBack the resources that cannot start until the cause is gone
 */
public record Problem(String text, String cause, @Nullable String remedy, Set<String> heldBack) {
  /** Returns a problem whose sentence has the cause, a colon and the remedy. */
  public static Problem of(String cause, String remedy) {
    return of(cause, ": ", remedy);
  }

  /** Returns a problem whose sentence has the cause, a separator and the remedy. */
  public static Problem of(String cause, String separator, String remedy) {
    return new Problem(cause + separator + remedy, cause, remedy, Set.of());
  }

  /** Returns a problem whose sentence has only the cause. The diagnosis adds the remedy. */
  public static Problem brief(String cause, String remedy) {
    return new Problem(cause, cause, remedy, Set.of());
  }

  /** Returns the problem of a sentence that a node has stored, in any release. */
  public static Problem stored(String text) {
    Warning split = new Warning(Warning.Kind.OTHER, null, text);
    return new Problem(text, split.cause(), split.remedy(), Set.of());
  }

  /** Returns this problem with other words before its cause. */
  public Problem after(String words) {
    return new Problem(words + text, words + cause, remedy, heldBack);
  }

  /** Returns this problem as the reason why these resources cannot start. */
  public Problem holdingBack(Set<String> resources) {
    return new Problem(text, cause, remedy, resources);
  }
}
