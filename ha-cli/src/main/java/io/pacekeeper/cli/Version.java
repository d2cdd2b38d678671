package io.pacekeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IVersionProvider;

/** What {@code pk --version} prints: the Maven version, and the commit if the build knew it. */
final class Version implements IVersionProvider {
  private static final int SHOWN_DIGITS = 12;

  @Override
  public String[] getVersion() throws IOException {
    // The file is missing where an IDE has compiled the classes.
    try (InputStream file = Version.class.getResourceAsStream("commit.txt")) {
      String commit = file == null ? "" : new String(file.readAllBytes(), UTF_8);
      return new String[] {line(Version.class.getPackage().getImplementationVersion(), commit)};
    }
  }

  /**
   * Returns the line to print.
   *
   * @param commit what {@code src/main/ant/commit.xml} has written
   */
  static String line(@Nullable String version, String commit) {
    String start = "pk " + (version == null ? "(unpackaged)" : version);
    if (commit.isBlank()) {
      return start;
    }
    String changes = commit.contains("changed") ? ", with uncommitted changes" : "";
    return start + " (commit " + commit.substring(0, SHOWN_DIGITS) + changes + ")";
  }
}
