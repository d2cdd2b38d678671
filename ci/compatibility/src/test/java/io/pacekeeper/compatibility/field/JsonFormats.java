package io.pacekeeper.compatibility.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.runtime.SavedInput;
import io.pacekeeper.store.backup.Backup;
import io.pacekeeper.store.backup.BackupFile;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.SavedInputFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The formats that are stored as JSON. */
final class JsonFormats {
  private JsonFormats() {}

  record Documents(Kind kind) implements Format<Document> {
    @Override
    public Document read(ObjectNode stored) {
      return DocumentFormat.read(kind, Trees.reader(stored));
    }

    @Override
    public ObjectNode write(Document read) {
      return Trees.editable(DocumentFormat.write(read));
    }
  }

  record Inputs() implements Format<SavedInput> {
    @Override
    public SavedInput read(ObjectNode stored) throws IOException {
      return SavedInputFormat.read(new ByteArrayInputStream(Trees.bytes(stored)));
    }

    @Override
    public ObjectNode write(SavedInput read) {
      return Trees.parse(SavedInputFormat.write(read));
    }
  }

  record Backups(Path file) implements Format<Backup> {
    static final String CHECKSUM = "sha256";

    /** Adds a missing checksum, so that an edited backup is not refused for that alone. */
    @Override
    public Backup read(ObjectNode stored) throws IOException {
      ObjectNode signed = stored.deepCopy();
      if (!signed.has(CHECKSUM)) {
        String sorted =
            new ObjectMapper()
                .configure(JsonNodeFeature.WRITE_PROPERTIES_SORTED, true)
                .writeValueAsString(stored);
        signed.put(CHECKSUM, Hashing.sha256().hashString(sorted, UTF_8).toString());
      }
      Backup read = BackupFile.read(Files.write(file, Trees.bytes(signed)));
      return new Backup(
          read.cluster(),
          read.takenAt(),
          read.wasProtected(),
          read.users(),
          read.retirement(),
          read.documents(),
          /* unknownFields= */ Map.of());
    }

    @Override
    public ObjectNode write(Backup read) throws IOException {
      BackupFile.write(file, read);
      return Trees.parse(Files.readAllBytes(file));
    }
  }
}
