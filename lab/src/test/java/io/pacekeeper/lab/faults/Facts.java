package io.pacekeeper.lab.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.application.Recorder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the application's facts while they are written. */
final class Facts {
  private final Path file;
  private final List<Fact> read = new ArrayList<>();
  private long position;

  Facts(Path folder) {
    file = folder.resolve(Recorder.FACTS);
  }

  List<Fact> all() {
    if (Files.exists(file)) {
      try (InputStream in = Files.newInputStream(file)) {
        in.skipNBytes(position);
        byte[] bytes = in.readAllBytes();
        int whole = Bytes.lastIndexOf(bytes, (byte) '\n') + 1;
        new String(bytes, 0, whole, UTF_8).lines().map(Fact::parse).forEach(read::add);
        position += whole;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return read;
  }

  /** Returns the newest fact of each node that has one after a moment. */
  Collection<Fact> latest(Kind kind, String subject, long since) {
    Map<String, Fact> latest = new TreeMap<>();
    for (Fact fact : all()) {
      if (fact.nanos() > since && fact.kind() == kind && fact.subject().equals(subject)) {
        latest.put(fact.node(), fact);
      }
    }
    return latest.values();
  }
}
