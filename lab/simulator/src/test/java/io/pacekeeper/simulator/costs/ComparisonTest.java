package io.pacekeeper.simulator.costs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.simulator.costs.draw.Cause;
import io.pacekeeper.simulator.costs.draw.Draw;
import io.pacekeeper.simulator.costs.draw.Incident;
import io.pacekeeper.simulator.costs.draw.Runs;
import io.pacekeeper.simulator.costs.draw.Scoring;
import io.pacekeeper.simulator.costs.draw.Service;
import io.pacekeeper.simulator.costs.draw.Shape;
import io.pacekeeper.simulator.costs.draw.Tie;
import io.pacekeeper.simulator.costs.tally.Cost;
import io.pacekeeper.simulator.costs.tally.Costs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  private static final Service ADDRESS = new Service("a", Shape.SINGLE, Tie.NONE, null, null, 10);
  private static final Service STORE =
      new Service("b", Shape.PRIMARY, Tie.BESIDE, ADDRESS, null, 10);
  private static final Incident SICK_ADDRESS = incident(Cause.CHECK);
  private static final Incident OUTAGE = incident(Cause.OUTAGE);
  private static final String KIND = "failovers: check of what it needs on all";

  @Test
  void aWorseSeedIsListedWithItsKindAndTheCommandThatReplaysIt() {
    Comparison comparison =
        compare(
            "",
            seed(1, "idle.b=9", "idle.b=9", OUTAGE),
            seed(46, "stops.a=9", "failovers.b=34", SICK_ADDRESS));

    List<String> report = comparison.report("0.7.0");

    assertThat(comparison.failures()).map(Difference::seed).containsExactly(46L);
    assertThat(report)
        .contains("WORSE " + KIND + " (1)")
        .anyMatch(
            line -> line.startsWith("  seed 46 [failovers.b 0>34] but [stops.a 9>0] 2 nodes"));
    String command = report.get(report.size() - 1).split("lab/costs ")[1];
    assertThat(Options.parse(List.of(command.split(" "))))
        .extracting(Options::build, Options::replayed)
        .containsExactly("0.7.0", 46L);
  }

  @Test
  void aCostIsWorseOnlyAboveItsMargin() {
    assertThat(worse("idle.a=100 missed.a=5 stops.a=4", "idle.a=165 missed.a=7 stops.a=7"))
        .isEmpty();
    assertThat(worse("idle.a=100 missed.a=5 stops.a=4", "idle.a=166 missed.a=8 stops.a=8"))
        .containsExactly("idle.a", "missed.a", "stops.a");
    assertThat(worse("nothing", "twice.a=1 halts=1")).containsExactly("halts", "twice.a");
  }

  @Test
  void lessIdleTimePaysForAMoveAwayAndBack() {
    assertThat(worse("idle.b=60", "idle.b=40 failovers.b=2")).containsExactly("failovers.b");
    assertThat(worse("idle.b=60", "idle.b=39 failovers.b=2")).isEmpty();
  }

  @Test
  void onlyANamedKindIsATrade() {
    Comparison comparison =
        compare(
            trade(KIND),
            seed(1, "nothing", "failovers.b=3", SICK_ADDRESS),
            seed(2, "nothing", "failovers.b=3", OUTAGE),
            seed(3, "nothing", "failovers.b=3 behind.b=1", SICK_ADDRESS),
            seed(4, "nothing", "failovers.b=3 overlaps.b=1", SICK_ADDRESS));

    assertThat(comparison.failures()).map(Difference::seed).containsExactly(2L, 3L, 4L);
    assertThat(comparison.report("0.7.0")).contains("TRADE " + KIND + " (1)");
  }

  @Test
  void aSeedWithTwoIncidentsIsATradeIfEitherKindIsNamed() {
    Difference seed = seed(1, "nothing", "failovers.b=3", OUTAGE, SICK_ADDRESS);

    assertThat(compare(trade(KIND), seed).failures()).isEmpty();
    assertThat(compare(trade("failovers: outage"), seed).failures()).isEmpty();
    assertThat(compare("", seed).report("0.7.0"))
        .contains("WORSE failovers: outage | " + KIND + " (1)");
  }

  @Test
  void aKindCountsOnlyIfItIsUnreleasedOrOfANewerRelease() {
    String text =
        """
        [unreleased]
        # idle: cut
        idle: check of itself on one, now and then

        [0.9.0]
          stops: lost host
        [0.8.0]
        idle: crash
        """;

    assertThat(Trades.namedIn(text, List.of("0.9.0", "0.8.0"), List.of("0.9.0")).kinds())
        .map(Kind::toString)
        .containsExactly("idle: check of itself on one, now and then", "stops: lost host");
  }

  @Test
  void aMistypedKindAnOverlapAndAnErrorAreRefusedAsTrades() {
    assertThatThrownBy(() -> compare(trade("idle: chek on all")))
        .hasMessageContaining("is no kind");
    assertThatThrownBy(() -> compare(trade("overlaps: cut"))).hasMessageContaining("never a trade");
    assertThatThrownBy(() -> compare(trade("errors: cut"))).hasMessageContaining("never a trade");
  }

  @Test
  void aTradeNeedsTheHeadingOfARelease() {
    assertThatThrownBy(() -> compare("idle: cut")).hasMessageContaining("has no heading");
    assertThatThrownBy(() -> compare("[0.9]\nidle: cut")).hasMessageContaining("names no release");
  }

  @Test
  void theProjectHasReleasesAndOnlyValidTrades() throws IOException {
    Path root = Path.of("../..");
    Changelog changelog = new Changelog(Files.readString(root.resolve("CHANGELOG.md")));
    String text = Files.readString(root.resolve(Trades.FILE));

    assertThat(changelog.releases()).contains(new Changelog.Release("0.7.0", "f2d45ebb"));
    assertThat(Trades.namedIn(text, changelog.names(), changelog.names()).kinds()).isNotEmpty();
  }

  private static String trade(String kind) {
    return "[unreleased]\n" + kind + "\n";
  }

  private static List<String> worse(String before, String after) {
    return seed(1, before, after, OUTAGE).worse().stream().map(Cost::toString).toList();
  }

  private static Comparison compare(String trades, Difference... seeds) {
    return new Comparison(List.of(seeds), Trades.namedIn(trades, List.of(), List.of()));
  }

  private static Difference seed(long seed, String before, String after, Incident... incidents) {
    Draw draw =
        new Draw(
            List.of(0, 0),
            false,
            List.of(ADDRESS, STORE),
            Scoring.NONE,
            new Runs(5, false),
            List.of(incidents));
    return new Difference(seed, draw, Costs.parse(before), Costs.parse(after));
  }

  private static Incident incident(Cause cause) {
    return new Incident(cause, ADDRESS, Incident.Where.ALL, ADDRESS, Incident.Timing.once(10, 20));
  }
}
