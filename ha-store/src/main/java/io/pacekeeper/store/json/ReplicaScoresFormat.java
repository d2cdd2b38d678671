package io.pacekeeper.store.json;

import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ReplicaScores.Absent;
import io.pacekeeper.core.document.ReplicaScores.Vacancy;

/** The stored form of {@link ReplicaScores}. */
final class ReplicaScoresFormat {
  /** Stands for a score that is forgotten, and is left out. */
  private static final long NO_SCORE = Long.MIN_VALUE;

  private ReplicaScoresFormat() {}

  static void write(JsonWriter out, ReplicaScores scores) {
    out.text("resource", scores.resource())
        .number("promotion", scores.promotion())
        .number("followedUpTo", scores.followedUpTo())
        .array("absent", scores.absent(), ReplicaScoresFormat::writeAbsent);
    Vacancy vacancy = scores.vacancy();
    if (vacancy != null) {
      out.object(
          "vacancy",
          JsonWriter.empty()
              .number("from", vacancy.from())
              .text("until", vacancy.until())
              .flag("served", vacancy.served(), false)
              .flag("over", vacancy.over(), false));
    }
  }

  private static void writeAbsent(JsonWriter out, Absent absent) {
    Long score = absent.score();
    out.text("node", absent.node())
        .number("score", score == null ? NO_SCORE : score, NO_SCORE)
        .number("forgetAt", absent.forgetAt(), 0);
  }

  static ReplicaScores read(JsonReader fields) {
    JsonReader vacancy = fields.objectOrNull("vacancy");
    return new ReplicaScores(
        fields.text("resource"),
        fields.number("promotion"),
        fields.number("followedUpTo"),
        fields.array("absent", ReplicaScoresFormat::readAbsent),
        vacancy == null
            ? null
            : new Vacancy(
                vacancy.number("from"),
                vacancy.instant("until"),
                vacancy.flag("served", false),
                vacancy.flag("over", false)));
  }

  private static Absent readAbsent(JsonReader fields) {
    long score = fields.number("score", NO_SCORE);
    return new Absent(
        fields.text("node"), score == NO_SCORE ? null : score, fields.number("forgetAt", 0));
  }
}
