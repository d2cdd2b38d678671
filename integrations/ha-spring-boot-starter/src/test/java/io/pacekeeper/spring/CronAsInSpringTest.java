package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.engine.CronSchedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.support.CronExpression;

/** Random expressions have the due times that Spring gives them. Summer time differs on purpose. */
@Tag("slow")
class CronAsInSpringTest {
  private static final List<String> DAYS =
      List.of("SUN", "mon", "TUE", "WED", "THU", "FRI", "SAT", "SUN");
  private static final List<String> MONTHS =
      List.of(
          "", "JAN", "FEB", "mar", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private final Random random = new Random(1);

  @Test
  void anExpressionMeansTheSameOrIsNeverDue() {
    int count = Boolean.getBoolean("pacekeeper.thorough") ? 30_000 : 1000;
    List<String> differences = new ArrayList<>();
    for (int i = 0; i < count && differences.size() < 20; i++) {
      String text =
          String.join(
              " ",
              field(0, 59, List.of()),
              field(0, 59, List.of()),
              field(0, 23, List.of()),
              dayOfMonth(),
              field(1, 12, MONTHS),
              dayOfWeek());
      if (text.matches(".*(7|SUN)-(7|SUN)\\S*")) {
        continue; // It is refused.
      }
      compare(
          text, Instant.ofEpochSecond(1_767_225_600L + random.nextInt(200_000_000)), differences);
    }
    assertThat(differences).isEmpty();
  }

  private static void compare(String text, Instant from, List<String> differences) {
    CronExpression spring = CronExpression.parse(text);
    Instant at = from;
    for (int i = 0; i < 4 && at != null; i++) {
      ZonedDateTime theirs = spring.next(at.atZone(ZoneOffset.UTC));
      Instant ours = next(text, at);
      if (!Objects.equals(ours, theirs == null ? null : theirs.toInstant())) {
        differences.add("%s after %s: %s, but Spring %s".formatted(text, at, ours, theirs));
        return;
      }
      at = ours == null ? null : ours.plus(Duration.ofDays(i));
    }
  }

  private static @Nullable Instant next(String text, Instant at) {
    try {
      return CronSchedule.parse(text, ZoneOffset.UTC).after(at, at);
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageContaining("never due");
      return null;
    }
  }

  private String dayOfMonth() {
    return switch (random.nextInt(14)) {
      case 0 -> "?";
      case 1 -> "L";
      case 2 -> "L-" + random.nextInt(1, 28);
      case 3 -> "LW";
      case 4 -> random.nextInt(1, 29) + "W";
      case 5 -> random.nextInt(1, 32) + ",L";
      default -> field(1, 31, List.of());
    };
  }

  private String dayOfWeek() {
    return switch (random.nextInt(10)) {
      case 0, 1 -> "?";
      case 2 -> value(random.nextInt(8), DAYS) + "L";
      case 3 -> value(random.nextInt(8), DAYS) + "#" + random.nextInt(1, 6);
      default -> field(0, 7, DAYS);
    };
  }

  private String field(int min, int max, List<String> names) {
    int low = random.nextInt(min, max + 1);
    String from = value(low, names);
    String range = from + "-" + value(random.nextInt(low, max + 1), names);
    String step = "/" + random.nextInt(1, max + 3);
    return switch (random.nextInt(9)) {
      case 0 -> from;
      case 1 -> range;
      case 2 -> range + step;
      case 3 -> from + step;
      case 4 -> "*" + step;
      case 5 -> field(min, max, names) + "," + field(min, max, names);
      default -> "*";
    };
  }

  private String value(int number, List<String> names) {
    return names.isEmpty() || random.nextBoolean() ? Integer.toString(number) : names.get(number);
  }
}
