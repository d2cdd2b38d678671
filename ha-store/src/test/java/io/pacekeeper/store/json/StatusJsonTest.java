package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.status.Warning;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The whole form of the status is in the tests of {@code pk}. */
class StatusJsonTest {
  record Outage(Warning.Kind kind, Instant from, @Nullable Instant until, List<String> nodes) {
    public boolean isOver() {
      return until != null;
    }

    public int size() {
      return nodes.size();
    }
  }

  @Test
  void theComponentsOfARecordAreItsFieldsAndItsMethodsAreNot() {
    assertThat(StatusJson.line(new Outage(Warning.Kind.NO_CODE, Instant.EPOCH, null, List.of())))
        .isEqualTo(
            """
            {"kind":"no_code","from":"1970-01-01T00:00:00Z","until":null,"nodes":[]}\
            """);
  }

  @Test
  void anExplanationHasScoresAsTextAndAPromotionOnlyWhereThereIsOne() {
    var terms = List.of(new Explanation.Term("location", 5));
    var promotion = new Explanation.Promotion(List.of(), Score.INFINITY, "promoted", null);
    var chosen = new Explanation.NodeCase("node1", terms, 5, "chosen", null, promotion);
    var banned =
        new Explanation.NodeCase("node2", List.of(), -Score.INFINITY, "banned", "clear", null);

    assertThat(
            StatusJson.line(new Explanation("db", "node1", "runs", List.of(chosen, banned), null)))
        .isEqualToIgnoringWhitespace(
            """
            {"resource":"db", "assignedTo":"node1", "summary":"runs", "remedy":null, "nodes":[
              {"node":"node1", "score":"5", "verdict":"chosen", "remedy":null,
               "terms":[{"source":"location", "score":"5"}],
               "promotion":{"score":"INFINITY", "verdict":"promoted", "remedy":null, "terms":[]}},
              {"node":"node2", "score":"-INFINITY", "verdict":"banned", "remedy":"clear", "terms":[]}]}
            """);
  }

  @Test
  void aWarningHasItsReleasedFields() {
    assertThat(StatusJson.line(new Warning(Warning.Kind.LEASE, "node1", "late: wait")))
        .isEqualTo(
            """
            {"kind":"lease","node":"node1","text":"late: wait"}\
            """);
  }
}
