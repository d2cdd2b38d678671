package io.pacekeeper.lab.application;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Appends a node's evidence to the files that all nodes share. They stay open until its JVM ends.
 */
public final class Recorder {
  public static final String ACTIVATIONS = "evidence";
  public static final String FACTS = "evidence-facts";

  private final String node;
  private final EvidenceFile activations;

  /** Not a channel, which the interrupt of a run would close. */
  private final FileOutputStream facts;

  Recorder(String node, Path folder) throws IOException {
    this.node = node;
    this.activations = EvidenceFile.append(folder.resolve(ACTIVATIONS));
    this.facts = new FileOutputStream(folder.resolve(FACTS).toFile(), true);
  }

  /** Records that a service is active, and does its work, until the result is closed. */
  AutoCloseable active(String service, long token) throws IOException {
    activations.write(node, service, Event.START, token);
    Work work = Work.begin(node, service, token, Duration.ofMillis(50), activations);
    return () -> {
      work.end();
      activations.write(node, service, Event.STOP, token);
    };
  }

  void note(Kind kind, String subject) {
    note(kind, subject, 0, 0, "");
  }

  void note(Kind kind, String subject, long token, long value, Object text) {
    Fact fact =
        new Fact(
            System.nanoTime(),
            node,
            kind,
            subject,
            token,
            value,
            text.toString().replace('\n', ' '));
    try {
      facts.write((fact + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
