package io.pacekeeper.store.json;

import io.pacekeeper.api.internal.JobHost.TurnedOff;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Grace;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON format of checkpoints. */
final class CheckpointsFormat {
  private CheckpointsFormat() {}

  static void write(JsonWriter out, CheckpointsDocument checkpoints) {
    out.number("token", checkpoints.token())
        .texts("values", checkpoints.values())
        .textArray("ledger", checkpoints.ledger())
        .text("savedAt", checkpoints.savedAt())
        .text("undeclaredSince", checkpoints.undeclaredSince())
        .number("instances", checkpoints.instances(), 0)
        .array(
            "turnedOff",
            checkpoints.turnedOff(),
            (note, off) ->
                note.text("from", off.from())
                    .text("until", off.until())
                    .text("savedAt", checkpoints.savedAt()));
    Grace grace = checkpoints.grace();
    if (grace != null) {
      out.object(
          "grace",
          JsonWriter.empty()
              .text("node", grace.node())
              .text("incarnation", grace.incarnation())
              .text("length", grace.length()));
    }
  }

  static CheckpointsDocument read(JsonReader fields) {
    Instant savedAt = fields.instantOrNull("savedAt");
    JsonReader grace = fields.objectOrNull("grace");
    return new CheckpointsDocument(
        fields.number("token"),
        fields.texts("values"),
        savedAt,
        fields.instantOrNull("undeclaredSince"),
        fields.integer("instances", 0),
        fields.textArray("ledger"),
        fields.array("turnedOff", note -> turnedOff(note, savedAt)).stream()
            .flatMap(Optional::stream)
            .toList(),
        grace == null
            ? null
            : new Grace(grace.text("node"), grace.text("incarnation"), grace.duration("length")));
  }

  /** A save ends the note. An older node keeps it, so it names the save that it follows. */
  private static Optional<TurnedOff> turnedOff(JsonReader note, @Nullable Instant savedAt) {
    TurnedOff off = new TurnedOff(note.instant("from"), note.instantOrNull("until"));
    return Objects.equals(note.instantOrNull("savedAt"), savedAt)
        ? Optional.of(off)
        : Optional.empty();
  }
}
