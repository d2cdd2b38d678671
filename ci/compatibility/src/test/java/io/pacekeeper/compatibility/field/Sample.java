package io.pacekeeper.compatibility.field;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.core.document.DocumentKey.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/**
 * A document, a saved input of the scheduler, a backup, or what a job stores.
 *
 * @param name begins with the word that chooses its format
 */
record Sample(String origin, String name, ObjectNode stored) {
  static final String FILE = "every-field.json";
  static final String TODAY = "every-field-samples.json";

  /** Returns the samples that the next release will record. */
  static List<Sample> ofToday() throws IOException {
    return in(TODAY, Sample.class.getResourceAsStream("/compatibility/" + TODAY));
  }

  static List<Sample> of(Release release) throws IOException {
    return in(release.toString(), release.open(FILE));
  }

  private static List<Sample> in(String origin, InputStream file) throws IOException {
    try (file) {
      return Trees.parse(file.readAllBytes()).properties().stream()
          .map(one -> new Sample(origin, one.getKey(), (ObjectNode) one.getValue()))
          .toList();
    }
  }

  String kind() {
    return name.split(" ", 2)[0];
  }

  Format<?> format(Path folder) {
    return switch (kind()) {
      case "input" -> new JsonFormats.Inputs();
      case "backup" -> new JsonFormats.Backups(folder.resolve("backup"));
      case "job" -> new JobFormat();
      default -> new JsonFormats.Documents(Kind.valueOf(kind().toUpperCase(Locale.ROOT)));
    };
  }

  @Override
  public String toString() {
    return name + " of " + origin;
  }
}
