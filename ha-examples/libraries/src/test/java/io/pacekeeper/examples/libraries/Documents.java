package io.pacekeeper.examples.libraries;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FSDirectory;

/** Writes and reads the documents of the tests, which have only an id. */
final class Documents {
  private Documents() {}

  /** Returns a document that does some work when the writer first reads it. */
  static Iterable<IndexableField> slow(String id, Runnable work) {
    var read = new AtomicBoolean();
    return () -> {
      if (!read.getAndSet(true)) {
        work.run();
      }
      return of(id).iterator();
    };
  }

  static List<IndexableField> of(String id) {
    return List.of(new StringField("id", id, Field.Store.YES));
  }

  static Set<String> committedIn(Path folder) throws IOException {
    Set<String> ids = new HashSet<>();
    try (Directory directory = FSDirectory.open(folder);
        DirectoryReader reader = DirectoryReader.open(directory)) {
      for (int i = 0; i < reader.maxDoc(); i++) {
        ids.add(reader.storedFields().document(i).get("id"));
      }
    }
    return ids;
  }
}
