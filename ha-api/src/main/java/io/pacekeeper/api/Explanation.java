package io.pacekeeper.api;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a resource runs on its node and not on another one. {@link HaNode#explain} returns
 * it.
 *
 * <p>Each part of a score has a label. {@code with db} comes from a colocation with {@code db}.
 * {@code preferences of app} means that {@code app} has to run on the same node as this resource,
 * so the scores of {@code app} count too. {@code released} means that a primary has failed on that
 * node for the third time, or that the application has called {@link HaNode#release} there. A
 * promotable resource has a second score, which determines the primary.
 *
 * @param resource the id of the resource
 * @param assignedTo the node on which the resource runs or will run, or null if there is none
 * @param summary the main reason in plain words, such as who has moved or disabled the resource,
 *     when and why, followed by the result. Times are in UTC
 * @param nodes the explanation for each node: first the chosen node, then the possible ones, best
 *     first, then the others
 * @param remedy what to change so that the resource runs, or null if it does
 */
public record Explanation(
    String resource,
    @Nullable String assignedTo,
    String summary,
    List<NodeCase> nodes,
    @Nullable String remedy) {
  private static final int MAX_NAMES = 3;

  /** The name of the term that needs no line of its own if it is the only one. */
  private static final String PROMOTION_SCORE = "promotion score";

  /** The first word of the verdict for the chosen node. */
  private static final String CHOSEN = "chosen";

  /**
   * The explanation for one node.
   *
   * @param node the name of the node
   * @param terms the terms that add up to the score; none if the resource is disabled
   * @param score the score; a node with a negative one cannot run the resource
   * @param verdict the result in a few words
   * @param remedy what to change so that the resource runs here; null if nothing needs to change,
   *     if no change would help, or if the explanation already gives the same command elsewhere
   * @param promotion the explanation of the promotion, or null if the resource is not promotable or
   *     has no instance here
   */
  public record NodeCase(
      String node,
      List<Term> terms,
      int score,
      String verdict,
      @Nullable String remedy,
      @Nullable Promotion promotion) {
    public NodeCase {
      terms = List.copyOf(terms);
    }
  }

  /**
   * Explains whether the instance on a node is promoted.
   *
   * @param terms the terms that add up to the score
   * @param score the promotion score; an instance with a negative one is not promoted
   * @param verdict the result in a few words
   * @param remedy what to change so that the instance is promoted, or null if it is
   * @param obstacle the part of the verdict that says why the instance is not promoted, or null
   */
  public record Promotion(
      List<Term> terms,
      int score,
      String verdict,
      @Nullable String remedy,
      @Nullable String obstacle) {
    /** Creates an explanation that names no obstacle. */
    public Promotion(List<Term> terms, int score, String verdict, @Nullable String remedy) {
      this(terms, score, verdict, remedy, null);
    }

    public Promotion {
      terms = List.copyOf(terms);
    }
  }

  /**
   * A term of a score.
   *
   * @param source the source of the term, such as {@code location node1} or {@code failcount 3}
   * @param score the amount that it adds to the score
   */
  public record Term(String source, int score) {}

  public Explanation {
    nodes = List.copyOf(nodes);
  }

  /** Returns the explanation for one node, or null if there is no such node. */
  public @Nullable NodeCase node(String name) {
    return nodes.stream().filter(one -> one.node().equals(name)).findFirst().orElse(null);
  }

  /** Returns this explanation, limited to one node. */
  public Explanation only(NodeCase node) {
    return new Explanation(resource, assignedTo, summary, List.of(node), remedy);
  }

  /**
   * Returns the explanation as text: the summary, then the nodes with their terms. Nodes with the
   * same explanation share a line.
   */
  public String toText() {
    List<Row> rows = new ArrayList<>();
    for (int from = 0; from < nodes.size(); ) {
      int to = from + 1;
      while (to < nodes.size() && isSaidAlike(nodes.get(from), nodes.get(to))) {
        to++;
      }
      List<String> names = nodes.subList(from, to).stream().map(NodeCase::node).toList();
      addRows(rows, join(names), nodes.get(from));
      from = to;
    }
    StringBuilder text = new StringBuilder(summary).append('\n');
    int width = rows.stream().mapToInt(row -> row.names().length()).max().orElse(0);
    rows.forEach(row -> row.append(text, width));
    if (remedy != null) {
      text.append("To change that: ").append(remedy).append(".\n");
    }
    return text.toString();
  }

  private static boolean isSaidAlike(NodeCase one, NodeCase other) {
    return one.equals(
        new NodeCase(
            one.node(),
            other.terms(),
            other.score(),
            other.verdict(),
            other.remedy(),
            other.promotion()));
  }

  private static void addRows(List<Row> rows, String names, NodeCase node) {
    rows.add(new Row(names, node.score(), node.verdict()));
    addTerms(rows, node.terms(), node.verdict());
    if (node.remedy() != null) {
      boolean here = node.verdict().startsWith(CHOSEN);
      rows.add(new Row("", null, (here ? "  to go on: " : "  to be here: ") + node.remedy()));
    }
    Promotion promotion = node.promotion();
    if (promotion != null) {
      rows.add(new Row("", promotion.score(), promotion.verdict()));
      addTerms(rows, promotion.terms(), promotion.verdict());
      if (promotion.remedy() != null) {
        rows.add(new Row("", null, "  to be promoted: " + promotion.remedy()));
      }
    }
  }

  /** Adds the terms, unless the verdict already names the only one. */
  private static void addTerms(List<Row> rows, List<Term> terms, String verdict) {
    String only = terms.size() == 1 ? terms.get(0).source() : null;
    if (only == null || !(only.equals(PROMOTION_SCORE) || verdict.contains(only))) {
      terms.forEach(term -> rows.add(new Row("", term.score(), "  " + term.source())));
    }
  }

  private static String join(List<String> names) {
    int more = names.size() - MAX_NAMES;
    return more <= 1
        ? String.join(", ", names)
        : String.join(", ", names.subList(0, MAX_NAMES)) + " and " + more + " more";
  }

  /** A line of text: the names of nodes, an optional score, and words. */
  private record Row(String names, @Nullable Integer score, String words) {
    void append(StringBuilder text, int width) {
      text.append("  ")
          .append(names)
          .append(" ".repeat(width - names.length()))
          .append("%11s".formatted(score == null ? "" : Score.format(score)))
          .append("  ")
          .append(words)
          .append('\n');
    }
  }
}
