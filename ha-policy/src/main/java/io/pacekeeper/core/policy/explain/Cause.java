package io.pacekeeper.core.policy.explain;

import java.util.Collection;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Something that speaks for or against a node, or is the reason for an action.
 *
 * @param words what it is, as a part of a sentence
 * @param remedy what would end it; null: nothing that an administrator could do
 */
public record Cause(Kind kind, String words, @Nullable Remedy remedy) {
  /** The causes that the status treats in a way of their own. */
  public enum Kind {
    /** The resource is disabled. */
    DISABLED,
    /** An administrator has banned the resource from the node. */
    BAN,
    /** The resource moves only because another node has a higher score. */
    HIGHER_SCORE,
    OTHER
  }

  /** Creates a cause without a remedy. */
  public Cause(String words) {
    this(Kind.OTHER, words, null);
  }

  public Cause(String words, @Nullable Remedy remedy) {
    this(Kind.OTHER, words, remedy);
  }

  public Cause(String words, String remedy) {
    this(words, new Remedy.Text(remedy));
  }

  /** Returns the words of several causes as one part of a sentence. */
  public static String list(Collection<Cause> causes) {
    return causes.stream().map(Cause::words).collect(Collectors.joining("; "));
  }
}
