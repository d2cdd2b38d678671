package io.pacekeeper.testkit.sickness;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.testkit.sickness.Shop.Services;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the usual incidents cost on three nodes, with checks about every 5 s. {@code mailer} runs
 * beside the healthy {@code ledger}. The instances of {@code db} have 1,000, 990 and 10 entries.
 * Its primary runs beside {@code address}, and {@code report} runs beside the primary.
 */
@Tag("slow")
class UsualIncidentsTest {
  /** An incident, which lasts for so many seconds and is then cured. */
  record Incident(String name, int seconds, Consumer<Shop> begin) {
    Arguments costs(int stopsOfTheLedger, int changesOfThePrimary) {
      return Arguments.of(this, stopsOfTheLedger, changesOfThePrimary);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Arguments> incidents() {
    return Stream.of(
        new Incident("one check of mailer fails", 60, shop -> shop.failOneCheck("mailer"))
            .costs(0, 0),
        new Incident("mailer fails on its node", 900, shop -> sicken(shop, "check", "mailer"))
            .costs(1, 0),
        new Incident(
                "mailer's checks hang on its node", 900, shop -> sicken(shop, "hang", "mailer"))
            .costs(1, 0),
        new Incident(
                "mailer fails everywhere for 20 s", 20, shop -> shop.everywhere("check mailer"))
            .costs(1, 0),
        new Incident("mailer fails everywhere", 900, shop -> shop.everywhere("check mailer"))
            .costs(5, 0),
        new Incident("one check of the primary fails", 60, shop -> shop.failOneCheck("db"))
            .costs(0, 0),
        new Incident("the primary fails on its node", 900, shop -> sicken(shop, "check", "db"))
            .costs(0, 1),
        new Incident("all instances of db fail", 900, shop -> shop.everywhere("check db"))
            .costs(0, 0),
        new Incident("report fails everywhere", 900, shop -> shop.everywhere("check report"))
            .costs(0, 0),
        new Incident("address fails everywhere", 900, shop -> shop.everywhere("check address"))
            .costs(0, 3));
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
  void anIncidentHasItsKnownCosts(Incident incident, int stops, int failovers) {
    try (Shop shop = new Shop(3).withEntries(1000, 990, 10).start(UsualIncidentsTest::services)) {
      incident.begin().accept(shop);
      shop.pass(incident.seconds());
      shop.ailments.clear();
      shop.pass(60);

      assertThat(shop.hasPrimary()).isTrue();
      assertThat(List.of("address", "report", "ledger", "mailer"))
          .allMatch(id -> shop.cluster.activeOn(id).size() == 1);
      assertThat(shop.failovers).doesNotContain("node3");
      assertThat(shop.stops.count("ledger")).as("stops of the ledger").isEqualTo(stops);
      assertThat(shop.failovers).as("changes of the primary").hasSize(failovers);
    }
  }
}
