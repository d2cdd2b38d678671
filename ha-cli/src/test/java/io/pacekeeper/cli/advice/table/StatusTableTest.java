package io.pacekeeper.cli.advice.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** In each incident with each kind of service, the status tells the truth, and its advice helps. */
@Isolated("reads the log of the whole JVM")
class StatusTableTest {
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "forgotten-bans, DEPENDENT",
    "failure-then-standby, GROUP",
    "shared-cause, SHARDS",
    "sick-node, JOB",
    "crash-in-both-kinds-of-maintenance, SINGLE",
    "forgotten-move, SINGLE",
    "failing-device, SINGLE"
  })
  void theUsualRowsAreRight(String name, Kind kind) {
    everyRowIsRight(name, kind);
  }

  static Stream<Arguments> rows() {
    return Incident.all().stream()
        .flatMap(incident ->
            Stream.of(Kind.values())
                .filter(incident.applies())
                .map(kind -> Arguments.of(incident.name(), kind)));
  }

  @Tag("thorough")
  @ParameterizedTest
  @MethodSource("rows")
  void everyRowIsRight(String name, Kind kind) {
    Incident incident =
        Incident.all().stream().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    try (Stage stage = new Stage(incident, kind);
        Judge judge = new Judge(stage)) {
      incident.story().accept(stage);
      judge.recovered();
      stage.pass(450);

      assertThat(judge.marks).as("%s %s", name, kind).isEmpty();
    }
  }
}
