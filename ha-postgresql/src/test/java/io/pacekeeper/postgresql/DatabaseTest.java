package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.StoreSettings;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** URLs, and the passwords in them. */
class DatabaseTest {
  @Test
  void theUrlIsKeptWithoutItsProperties() {
    Database database =
        Database.of("jdbc:postgresql://db1,[::1]:6432/shop?user=a&password=p%26w+d=&ssl");

    assertThat(database).hasToString("PostgreSQL at db1,[::1]:6432/shop");
    assertThat(database.properties())
        .isEqualTo(Map.of("user", "a", "password", "p&w d=", "ssl", ""));
    assertThat(database.servers())
        .containsExactly(
            InetSocketAddress.createUnresolved("db1", 5432),
            InetSocketAddress.createUnresolved("::1", 6432));
  }

  @Test
  void credentialsWinOverTheUrlAndThatOverBorrowedProperties() {
    Map<String, String> borrowed = new HashMap<>(Map.of("user", "pool", "password", "old"));
    Database database = Database.of("jdbc:postgresql:shop?user=url").withDefaults(() -> borrowed);
    borrowed.put("password", "new");

    assertThat(database.properties()).isEqualTo(Map.of("user", "url", "password", "new"));
    assertThat(database.with(Credentials.of("own", "its".toCharArray())).properties())
        .isEqualTo(Map.of("user", "own", "password", "its"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://a:secret@db/shop",
        "jdbc:postgresql://db/shop;password=secret",
        "jdbc:postgresql://db?password=secret",
        "jdbc:postgresql://db:0/shop?password=secret",
        "jdbc:postgresql://db/shop?password=%secret",
        "postgresql://a:secret@db/shop",
        "jdbc:mysql://db/shop?password=secret"
      })
  void aWrongUrlIsRefusedWithoutItsPassword(String url) {
    StoreSettings settings = new StoreSettings(url, null, null, null, null, Map.of());

    assertThatThrownBy(settings::connect)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("jdbc:postgresql://")
        .hasMessageNotContaining("secret")
        .hasNoCause();
  }

  @Test
  void aCompanionGetsThePropertiesOfTheUrlEvenIfTheLoginCannotBeFetched() {
    Database database =
        Database.of("jdbc:postgresql:shop?sslmode=verify-full")
            .withDefaults(() -> {
              throw new IllegalStateException("the secret is away");
            });

    assertThat(CompanionMain.launch(database, "shop", "a").settings()).containsValue("verify-full");
    assertThatThrownBy(database::fetchProperties).hasMessageNotContaining("secret");
  }

  @Test
  void noTypingMistakeShowsThePassword() {
    Random random = new Random(71);
    String marks = "/:?&=@;,%[] a1";
    for (int i = 0; i < 2_000; i++) {
      StringBuilder url =
          new StringBuilder("jdbc:postgresql://db1:5432,db2/shop?user=shop&password=secret");
      url.setCharAt(random.nextInt(url.length()), marks.charAt(random.nextInt(marks.length())));
      String shown;
      try {
        shown = Database.of(url.toString()).toString();
      } catch (IllegalArgumentException e) {
        shown = e.getMessage();
      }
      assertThat(shown).as(url.toString()).doesNotContain("secret");
    }
  }
}
