package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.AnswersDocument.Answer;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A node answers each request once, and the answer never changes, not even after a restart of its
 * JVM.
 */
public final class RequestsAreAnsweredOnce implements Invariant {
  private final Map<String, Answer> answers = new HashMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (!(happening instanceof Happening.Written written)) {
      return;
    }
    for (DocumentChange change : written.changes()) {
      if (change.key().kind() != Kind.ANSWERS) {
        continue;
      }
      AnswersDocument document =
          change.after() == null ? null : change.after().as(AnswersDocument.class);
      if (written.process() == null || document == null) {
        // Somebody has taken them away: what was asked may be asked again.
        answers.keySet().removeIf(id -> id.startsWith(change.key().node() + " "));
      } else {
        check(change.key().node(), document);
      }
    }
  }

  private void check(String node, AnswersDocument document) {
    Set<String> seen = new HashSet<>();
    for (Answer answer : document.answers()) {
      Answer before = answers.putIfAbsent(node + " " + answer.request(), answer);
      if (!seen.add(answer.request()) || (before != null && !before.equals(answer))) {
        throw new InvariantViolation(
            RequestsAreAnsweredOnce.class,
            node + " answers " + answer.request() + " a second time: " + answer.text());
      }
    }
  }
}
