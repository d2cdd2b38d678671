package io.pacekeeper.compatibility.field;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.api.HaException;
import io.pacekeeper.compatibility.FormerFields;
import io.pacekeeper.compatibility.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's readers understand each field that a release has stored.
 *
 * <p>{@code every-field-samples.json} has each field with a value other than its default. A release
 * reads these samples, and writes them again as its {@code every-field.json}.
 */
class EveryFieldTest {
  /** Patterns of the fields that no reader needs, each after the name of its sample. */
  private static final List<String> IGNORED =
      List.of(
          // These two are for older readers, and today's take the value from another field.
          "lease with witnesses/margin=.*",
          "job/ledger/\\d+/open/reason=INTERRUPTED",
          // Only 0.3.0 used it. The store keeps it as an unknown field.
          ".*/stoodBy/.*",
          // Only versions up to 0.10.0 set it, and it is kept in the same way.
          "config/keepsLeases=.*");

  @TempDir private Path folder;

  static List<Sample> samples() throws IOException {
    List<Sample> samples = new ArrayList<>(Sample.ofToday());
    for (Release release : Release.values()) {
      // The newest release has no file while it is being recorded.
      if (release.isAtLeast(Release.V0_10_0) && System.getProperty(Release.RECORD) == null) {
        samples.addAll(Sample.of(release));
      }
    }
    return samples;
  }

  @ParameterizedTest
  @MethodSource("samples")
  void eachFieldIsWrittenAgainAsItWas(Sample sample) throws IOException {
    Format<?> format = sample.format(folder);

    assertThat(Field.allOf(format.named(format.rewritten(sample.stored()))))
        .containsAll(fieldsOf(sample, FormerFields.merged(format.named(sample.stored()))));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void eachFieldArrivesWhereItsNameSays(Sample sample) throws IOException {
    Set<String> read = Meanings.of(sample.format(folder).read(sample.stored()));

    assertThat(fieldsOf(sample))
        .filteredOn(field -> !Meanings.isGuard(sample, field))
        .filteredOn(field -> read.stream().noneMatch(Meanings.expected(sample, field)))
        .as("fields that are misread, or that need an entry in Meanings; what was read is %s", read)
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void changingOrDroppingAFieldChangesWhatIsRead(Sample sample) throws IOException {
    Format<?> format = sample.format(folder);
    Set<String> read = Meanings.of(format.read(sample.stored()));
    ObjectNode unsigned =
        format.named(sample.stored()).deepCopy().without(JsonFormats.Backups.CHECKSUM);
    List<String> unnoticed = new ArrayList<>();

    for (Field field : fieldsOf(sample)) {
      Set<String> changed = readOrRefused(format, field.changedIn(unsigned));
      if (Meanings.isGuard(sample, field)) {
        if (changed.equals(read)) {
          unnoticed.add("changing " + field);
        }
        continue;
      }
      List<String> meaning = read.stream().filter(Meanings.expected(sample, field)).toList();
      if (changed.containsAll(meaning)) {
        unnoticed.add("changing " + field);
      }
      if (readOrRefused(format, field.droppedFrom(unsigned)).containsAll(meaning)) {
        unnoticed.add("dropping " + field);
      }
    }

    assertThat(unnoticed).isEmpty();
  }

  /** A writer leaves a default out, so its reader must assume the same one. */
  @ParameterizedTest
  @MethodSource("samples")
  void aFieldThatIsLeftOutGetsNoValueWhenItIsWrittenAgain(Sample sample) throws IOException {
    Format<?> format = sample.format(folder);
    ObjectNode unsigned =
        format.named(sample.stored()).deepCopy().without(JsonFormats.Backups.CHECKSUM);
    List<Field> invented = new ArrayList<>();

    for (Field field : fieldsOf(sample)) {
      ObjectNode dropped = field.droppedFrom(unsigned);
      if (!Meanings.isGuard(sample, field) && !readOrRefused(format, dropped).isEmpty()) {
        ObjectNode again = format.named(format.rewritten(format.stored(dropped)));
        if (!again.at(field.path()).asText().matches("0?")) {
          invented.add(field);
        }
      }
    }

    assertThat(invented).isEmpty();
  }

  @Test
  @EnabledIfSystemProperty(named = Release.RECORD, matches = ".+")
  void recordsThisVersion() throws IOException {
    StringJoiner json = new StringJoiner(",\n", "{\n", "\n}\n");
    for (Sample sample : Sample.ofToday()) {
      eachFieldIsWrittenAgainAsItWas(sample);
      json.add("\"" + sample.name() + "\":" + sample.format(folder).rewritten(sample.stored()));
    }
    Files.writeString(Release.recorded(Sample.FILE), json.toString());
  }

  private List<Field> fieldsOf(Sample sample) {
    return fieldsOf(sample, sample.format(folder).named(sample.stored()));
  }

  private static List<Field> fieldsOf(Sample sample, ObjectNode json) {
    return Field.allOf(json).stream()
        .filter(field -> IGNORED.stream().noneMatch((sample.name() + field)::matches))
        .toList();
  }

  /** Returns nothing if the reader refuses the data. */
  private static Set<String> readOrRefused(Format<?> format, ObjectNode named) throws IOException {
    ObjectNode stored = format.stored(named);
    try {
      return Meanings.of(format.read(stored));
    } catch (IllegalArgumentException | HaException | NoSuchElementException refused) {
      return Set.of();
    }
  }
}
