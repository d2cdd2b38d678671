package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Throwables;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** However an address with a password is mistyped, no message and no stack trace shows it. */
class MistypedAddressTest {
  private static final String MARK = "Qz7mark";

  static final List<String> ADDRESSES =
      List.of(
          "jdbc:postgresql://db:5432/shop?user=shop&password=" + MARK + "&sslmode=require",
          "jdbc:postgresql://shop:" + MARK + "@db:5432/shop",
          "postgresql://shop:" + MARK + "@db/shop",
          "postgresql://me@azure:" + MARK + "@db/shop",
          "shop:" + MARK + "@db",
          "db:5432/shop?password=" + MARK,
          "host=db user=shop password=" + MARK,
          "shop:" + MARK + "@zk1:2181,zk2:2181");

  /** What takes an address. The first two return what all later messages say of it. */
  private static final List<Function<String, Object>> READERS =
      List.of(
          address -> ZooKeeperOptions.of(address, "shop").describe(),
          Database::of,
          ZooKeeperNode::builder,
          ZooKeeperCluster::builder,
          PostgresNode::builder,
          ClusterPage::builder,
          MistypedAddressTest::settings);

  private static StoreSettings settings(String address) {
    return new StoreSettings(address, null, "shop", null, null, Map.of());
  }

  /** Returns the text with each sign after a position left out, doubled or replaced. */
  private static List<String> slips(String text, int from) {
    List<String> all = new ArrayList<>();
    for (int at = from; at < text.length(); at++) {
      String sign = text.substring(at, at + 1);
      if (!Character.isLetterOrDigit(text.charAt(at))) {
        for (String other : List.of("", sign + sign, " ", ":", ";", "/", "?", "&", ",", ".")) {
          all.add(text.substring(0, at) + other + text.substring(at + 1));
        }
      }
    }
    return all;
  }

  private static List<String> damaged(String address) {
    List<String> all = slips(address, 0);
    all.addAll(List.of(address, '"' + address + '"', " " + address + "\r", "url=" + address));
    all.add(address.replace("jdbc:", ""));
    all.add(address.toUpperCase(Locale.ROOT));
    return all;
  }

  @ParameterizedTest
  @FieldSource("ADDRESSES")
  void noBuilderShowsThePassword(String address) {
    for (String typed : damaged(address)) {
      for (Function<String, Object> reader : READERS) {
        String shown;
        try {
          shown = reader.apply(typed).toString();
        } catch (IllegalArgumentException refusal) {
          shown = Throwables.getStackTraceAsString(refusal);
        }
        assertThat(shown).as(typed).doesNotContainIgnoringCase(MARK);
      }
    }
  }

  @ParameterizedTest
  @FieldSource("ADDRESSES")
  void pkSaysHowToWriteAnAddressThatItRefuses(String address) {
    for (String typed : damaged(address)) {
      StoreSettings settings = settings(typed);
      if (catchThrowable(() -> settings.provider().check(settings)) != null) {
        assertThat(PkCall.pk(Map.of("PACEKEEPER_STORE", typed), "status", "--debug").toString())
            .as(typed)
            .containsIgnoringCase("host:port")
            .doesNotContainIgnoringCase(MARK);
      }
    }
  }

  @ParameterizedTest
  @FieldSource("ADDRESSES")
  void pkHidesThePasswordOfAnAddressInTheWrongPlace(String address) {
    for (List<String> line :
        List.of(
            List.of(address, "status"),
            List.of("status", address),
            List.of("cluster", "restore", address),
            List.of("status", "--stor=" + address),
            List.of("status", "--cluster", address),
            List.of("status", "--timeout=" + address, "--debug"),
            List.of("status", "--credentials-file", address))) {
      PkCall call = PkCall.pk(Map.of(), line.toArray(String[]::new));

      assertThat(call.status()).as("%s", line).isNotZero();
      assertThat(call.toString()).as("%s", line).doesNotContain(MARK);
    }
  }

  @Test
  void credentialsInTheVariableForTheirFileAreNotShown() {
    PkCall call =
        PkCall.pk(Map.of("PACEKEEPER_CREDENTIALS_FILE", "shop:" + MARK), "status", "--debug");

    assertThat(call.err()).contains("use PACEKEEPER_CREDENTIALS").doesNotContain(MARK);
  }

  @Test
  @Tag("slow")
  void noAnswerOfTheDatabaseShowsThePassword() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer server = new PostgresServer()) {
      String place = "jdbc:postgresql://" + server.address() + "/" + server.newDatabase();
      String secret = MARK.repeat(12); // The server cuts a name off after 63 bytes.
      List<String> all = new ArrayList<>(List.of(place + "?password=x&user=shop:" + secret));
      for (String before : List.of("user=shop", "sslmode=disable", "user=shop&sslmode=disable")) {
        String address = place + "?password=x&" + before + "&password=" + secret;
        all.addAll(slips(address, address.lastIndexOf('&')));
      }

      for (String typed : all) {
        PkCall call = PkCall.pk(Map.of("PACEKEEPER_STORE", typed), "status", "--debug");

        assertThat(call.status()).as(typed).isNotZero();
        assertThat(call.toString()).as(typed).doesNotContain(MARK);
      }
    }
  }
}
