package io.pacekeeper.examples.testing;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Holds a file open while it runs. Its start fails while the file is missing. */
@HaResource("importer")
public class Importer {
  private final Path file;
  private @Nullable InputStream input;

  public Importer(Path file) {
    this.file = file;
  }

  @Start
  public void start() throws IOException {
    input = Files.newInputStream(file);
  }

  @Stop
  public void stop() throws IOException {
    if (input != null) { // A failed start has opened nothing.
      input.close();
      input = null;
    }
  }
}
