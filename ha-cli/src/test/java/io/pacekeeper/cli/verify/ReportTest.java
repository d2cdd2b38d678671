package io.pacekeeper.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReportTest {
  private static final Finding FINE = Finding.ok("companions", "guarded");
  private static final Finding MANUAL = Finding.manual("clocks", "unseen", "look");
  private static final Finding UNCHECKED = Finding.unchecked("nodes", "offline", "start it");
  private static final Finding PROBLEM = Finding.problem("monitors", "none", "add one");

  @Test
  void theExitStatusIsThatOfTheWorstFindingAndLeavesOutWhatOnlyPeopleCanCheck() {
    assertThat(report(FINE, MANUAL).exitStatus()).isZero();
    assertThat(report(FINE, UNCHECKED).exitStatus()).isEqualTo(3);
    assertThat(report(UNCHECKED, PROBLEM, FINE).exitStatus()).isEqualTo(4);
  }

  @Test
  void theTextHasEqualFindingsOnceAndTheWorstFirst() {
    assertThat(
            report(FINE.about("node1"), MANUAL, PROBLEM.about("mail"), FINE.about("node2")).lines())
        .containsExactly(
            "Cluster name: shop",
            "",
            "Problems:",
            "  * monitors (mail): none",
            "      to do: add one",
            "",
            "Not checked: none",
            "",
            "Not checked, because only you can:",
            "  * clocks: unseen",
            "      to do: look",
            "",
            "Fine:",
            "  * companions (node1, node2): guarded");
  }

  @Test
  void theTextNamesFiveSubjectsAndJsonAll() {
    Report report =
        new Report("shop", IntStream.range(0, 7).mapToObj(i -> FINE.about("n" + i)).toList());

    assertThat(report.lines()).endsWith("  * companions (n0, n1, n2, n3, n4 and 2 more): guarded");
    assertThat(report.json())
        .isEqualToIgnoringWhitespace(
            """
            {"schema": 1, "cluster": "shop", "findings": [
              {"check": "companions", "result": "ok",
               "subjects": ["n0", "n1", "n2", "n3", "n4", "n5", "n6"],
               "text": "guarded", "remedy": null}]}
            """);
  }

  private static Report report(Finding... findings) {
    return new Report("shop", List.of(findings));
  }
}
