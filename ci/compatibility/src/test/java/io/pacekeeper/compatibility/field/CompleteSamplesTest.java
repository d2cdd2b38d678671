package io.pacekeeper.compatibility.field;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.internal.JobStatusKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.JsonWriter;
import io.pacekeeper.store.json.SavedInputFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples have each field that a reader knows, so that the next release records them all. */
class CompleteSamplesTest {
  private static final String REMEDY =
      "fields that " + Sample.TODAY + " lacks: add each with a value other than its default";

  @TempDir private Path folder;

  /** Says of each field, by its reader, whether some sample has it. */
  private final Map<String, Boolean> sampled = new TreeMap<>();

  @Test
  void eachKindOfDocumentHasASample() throws IOException {
    assertThat(Sample.ofToday())
        .extracting(Sample::kind)
        .containsAll(Stream.of(Kind.values()).map(JsonWriter::wordOf).toList());
  }

  @Test
  void eachFieldThatAReaderOfJsonAsksForIsInASample() throws IOException {
    for (Sample sample : Sample.ofToday()) {
      JsonObject watched = watched(Trees.stored(sample.stored()));
      if (sample.format(folder) instanceof JsonFormats.Documents documents) {
        DocumentFormat.read(documents.kind(), JsonReader.of(watched));
      } else if (sample.kind().equals("input")) {
        Internals.call(SavedInputFormat.class.getName(), "read", JsonReader.of(watched));
      }
    }

    assertThat(sampled).as("what the readers have asked for").isNotEmpty();
    assertThat(sampled.keySet()).filteredOn(field -> !sampled.get(field)).as(REMEDY).isEmpty();
  }

  /** Their readers cannot be watched, so this test looks for gaps in what they return. */
  @Test
  void eachPartOfAJobAndOfABackupHasAValueInASample() throws IOException {
    for (Sample sample : Sample.ofToday()) {
      if (List.of("job", "backup").contains(sample.kind())) {
        for (String entry : Meanings.of(sample.format(folder).read(sample.stored()))) {
          String[] sides = entry.split("=", 2);
          sampled.merge(
              sample.kind() + sides[0].replaceAll("/\\d+", ""),
              !Set.of("null", "", "0", "false", "PT0S", "[]", "{}").contains(sides[1]),
              Boolean::logicalOr);
        }
      }
    }

    assertThat(sampled.keySet())
        .filteredOn(
            part -> !sampled.get(part) && !part.matches("backup/(documents|unknownFields).*"))
        .filteredOn(part -> sampled.keySet().stream().noneMatch(one -> one.startsWith(part + "/")))
        .as(REMEDY)
        .isEmpty();
  }

  @Test
  void eachCheckpointOfAJobIsInASample() throws IOException {
    List<Sample> samples = Sample.ofToday();

    assertThat(JobStatusKey.values())
        .filteredOn(
            key -> samples.stream().noneMatch(one -> one.stored().path("values").has(key.text())))
        .as(REMEDY)
        .isEmpty();
  }

  /** Returns a copy that notes which line of which reader asks for which field. */
  private JsonObject watched(JsonObject json) {
    JsonObject copy =
        new JsonObject() {
          @Override
          public Object get(String name) {
            sampled.merge(name + " in " + reader(), has(name), Boolean::logicalOr);
            return super.get(name);
          }
        };
    json.fields().forEach((name, value) -> copy.put(name, watchedPart(value)));
    return copy;
  }

  private Object watchedPart(Object json) {
    if (json instanceof JsonArray array) {
      array.replaceAll(this::watchedPart);
    }
    return json instanceof JsonObject object ? watched(object) : json;
  }

  private static String reader() {
    return Stream.of(new Throwable().getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("io.pacekeeper.store."))
        .filter(frame -> !frame.getClassName().equals(JsonReader.class.getName()))
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .findFirst()
        .orElseThrow();
  }
}
