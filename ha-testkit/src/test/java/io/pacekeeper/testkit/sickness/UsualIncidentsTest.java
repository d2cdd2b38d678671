package io.pacekeeper.testkit.sickness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.testkit.sickness.Shop.Services;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The manual's table of the usual incidents has what they cost. */
@Tag("slow")
class UsualIncidentsTest {
  private static final Path MANUAL = Path.of("../docs/failures.md");

  /** An incident, which is played for so many seconds and then cured. */
  record Incident(String name, int seconds, Consumer<Shop> begin) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Incident> incidents() {
    return Stream.of(
        new Incident("one check of `mailer` fails", 60, shop -> shop.failOneCheck("mailer")),
        new Incident("`mailer` is sick on its node", 900, shop -> sicken(shop, "check", "mailer")),
        new Incident(
            "the checks of `mailer` hang on its node", 900, shop -> sicken(shop, "hang", "mailer")),
        new Incident(
            "`mailer` is sick on all nodes for 20 s", 20, shop -> shop.everywhere("check mailer")),
        new Incident("`mailer` is sick on all nodes", 900, shop -> shop.everywhere("check mailer")),
        new Incident("one check of the primary fails", 60, shop -> shop.failOneCheck("db")),
        new Incident("the primary is sick on its node", 900, shop -> sicken(shop, "check", "db")),
        new Incident("all copies of `db` are sick", 900, shop -> shop.everywhere("check db")),
        new Incident("`report` is sick on all nodes", 900, shop -> shop.everywhere("check report")),
        new Incident(
            "`address` is sick on all nodes", 900, shop -> shop.everywhere("check address")));
  }

  private static void sicken(Shop shop, String ailment, String id) {
    shop.ailments.add(ailment + " " + id + " " + shop.placeOf(id));
  }

  private static List<Resource.Builder> services(Services on) {
    return List.of(
        on.single("address"),
        on.dbBeside("address"),
        on.single("report").colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED),
        on.single("ledger"),
        on.follower("mailer", "ledger"));
  }

  @ParameterizedTest
  @MethodSource("incidents")
  void theTableHasTheCostsOf(Incident incident) throws IOException {
    try (Shop shop = new Shop(3).withEntries(1000, 990, 10).start(UsualIncidentsTest::services)) {
      incident.begin().accept(shop);
      shop.pass(incident.seconds());
      shop.ailments.clear();
      shop.pass(60);

      assertThat(shop.hasPrimary()).isTrue();
      assertThat(List.of("address", "report", "ledger", "mailer"))
          .allMatch(id -> shop.cluster.activeOn(id).size() == 1);
      assertThat(shop.failovers).doesNotContain("node3");
      String row =
          "| %s | %s | %s |"
              .formatted(incident.name(), shop.stops.count("ledger"), shop.failovers.size());
      assertThat(Files.readAllLines(MANUAL).stream().filter(line -> line.startsWith("| ")))
          .as(row)
          .anyMatch(line -> line.startsWith(row));
    }
  }
}
