package io.pacekeeper.simulator.costs.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DrawTest {
  private static final List<Draw> DRAWS =
      LongStream.rangeClosed(1, 200).mapToObj(Draw::of).toList();

  @Test
  void aDrawIsAFunctionOfItsSeed() {
    assertThat(LongStream.rangeClosed(1, 200).mapToObj(Draw::of)).isEqualTo(DRAWS);
    assertThat(DRAWS).doesNotHaveDuplicates();
  }

  @Test
  void theSeedsOfTheThoroughCheckHaveEachShapeTieAndCause() {
    assertThat(DRAWS).flatMap(Draw::services).map(Service::shape).contains(Shape.values());
    assertThat(DRAWS).flatMap(Draw::services).map(Service::tie).contains(Tie.values());
    assertThat(DRAWS).flatMap(Draw::incidents).map(Incident::cause).contains(Cause.values());
  }

  @Test
  void jobsRunAloneOrBesideAServiceAndSomeRepeatTheirRuns() {
    assertThat(DRAWS)
        .flatMap(Draw::services)
        .filteredOn(service -> service.shape() == Shape.JOB)
        .map(Service::tie)
        .contains(Tie.NONE, Tie.BESIDE);
    assertThat(DRAWS)
        .filteredOn(draw -> draw.has(Shape.JOB))
        .map(draw -> draw.runs().repeated())
        .contains(true, false);
  }

  @Test
  void primariesHaveEqualScoresAndTheScoreZero() {
    List<Draw> primaries = DRAWS.stream().filter(draw -> draw.has(Shape.PRIMARY)).toList();

    assertThat(primaries)
        .filteredOn(draw -> Set.copyOf(draw.entries()).size() == 1)
        .map(Draw::scoring)
        .contains(Scoring.values());
    assertThat(primaries)
        .filteredOn(draw -> draw.scoring() != Scoring.NONE && draw.entries().contains(0))
        .map(draw -> Collections.max(draw.entries()))
        .contains(0, 1000);
  }

  @Test
  void noCopyIsBehindIfTheClusterCannotKnowIt() {
    assertThat(DRAWS)
        .filteredOn(draw -> draw.scoring() == Scoring.NONE)
        .flatMap(Draw::entries)
        .containsOnly(0);
  }

  @Test
  void aTradeCanNameTheKindOfEachIncident() {
    Set<String> kinds = new TreeSet<>();
    for (Draw draw : DRAWS) {
      for (Incident incident : draw.incidents()) {
        kinds.add(incident.kind(null));
        draw.services().forEach(payer -> kinds.add(incident.kind(payer)));
      }
    }

    assertThat(kinds)
        .contains(
            "check of what it needs on all",
            "start of its follower on one, now and then",
            "hang on all",
            "lost host")
        .isSubsetOf(Incident.kinds());
  }
}
