package io.pacekeeper.core.policy.explain;

import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Explanation.NodeCase;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a resource runs on one node, or does not. {@link #toNodeCase} puts that into words.
 *
 * @param terms what adds up to the score
 * @param remedies what has to change before the resource runs there; all of it is needed
 * @param promotion null if the resource is not promotable, or has no instance there
 */
public record Verdict(
    String node,
    List<Term> terms,
    int score,
    Outcome outcome,
    List<Remedy> remedies,
    @Nullable Promotion promotion) {

  /** What the decision means for a node. */
  public sealed interface Outcome {
    /** Returns the outcome as words that follow the node's name. */
    String words();
  }

  /** The resource is placed on the node, or is left alone there. */
  public record Here(String words) implements Outcome {}

  /** The node cannot run the resource, for at least one cause. */
  public record Excluded(List<Cause> causes) implements Outcome {
    @Override
    public String words() {
      return "cannot run it: " + Cause.list(causes);
    }
  }

  /** The node was not chosen, or not even considered. */
  public record PassedOver(String words) implements Outcome {
    public static final PassedOver NOT_CONSIDERED = new PassedOver("not considered");
  }

  /** A part of a score. */
  public record Term(Cause cause, int score) {
    private Explanation.Term shown() {
      return new Explanation.Term(cause.words(), score);
    }
  }

  /**
   * Why the instance on a node is promoted, or is not.
   *
   * @param state the result in a few words, without the obstacles
   */
  public record Promotion(
      List<Term> terms, int score, String state, List<Cause> obstacles, List<Remedy> remedies) {
    private Explanation.Promotion shown() {
      String obstacle = obstacles.isEmpty() ? null : Cause.list(obstacles);
      return new Explanation.Promotion(
          terms.stream().map(Term::shown).toList(),
          score,
          obstacle == null ? state : state + ": " + obstacle,
          words(remedies),
          obstacle);
    }
  }

  public boolean isHere() {
    return outcome instanceof Here;
  }

  public Verdict withRemedies(List<Remedy> others) {
    return new Verdict(node, terms, score, outcome, others, promotion);
  }

  /** Returns the verdict as users see it. */
  public NodeCase toNodeCase() {
    return new NodeCase(
        node,
        terms.stream().map(Term::shown).toList(),
        score,
        outcome.words(),
        words(remedies),
        promotion == null ? null : promotion.shown());
  }

  private static @Nullable String words(List<Remedy> remedies) {
    return remedies.isEmpty() ? null : Remedy.all(remedies).words();
  }
}
