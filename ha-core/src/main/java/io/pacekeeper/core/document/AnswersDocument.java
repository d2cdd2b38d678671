package io.pacekeeper.core.document;

import java.time.Instant;
import java.util.List;

/**
 * The answers of a node to the requests of administrators, newest last.
 *
 * @param process the JVM that answered, by its random id
 * @param answers the answers, at most {@link #LIMIT} of them
 */
public record AnswersDocument(String process, List<Answer> answers) implements Document {
  /** How many answers are kept. */
  public static final int LIMIT = 20;

  private static final int MAX_TEXT = 500;

  /**
   * The answer to one request.
   *
   * @param request the id of the request
   * @param done whether the request succeeded
   * @param text the result, or why the request failed
   * @param at when, by the node's wall clock
   */
  public record Answer(String request, boolean done, String text, Instant at) {
    public Answer {
      text = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) + " ..." : text;
    }
  }

  public AnswersDocument {
    answers = List.copyOf(answers.subList(Math.max(0, answers.size() - LIMIT), answers.size()));
  }
}
