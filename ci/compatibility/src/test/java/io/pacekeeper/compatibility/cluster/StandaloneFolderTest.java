package io.pacekeeper.compatibility.cluster;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.compatibility.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A standalone node starts in the folder that a killed one of a released version has left. */
class StandaloneFolderTest {
  private static final String FILE = "standalone.zip";

  @TempDir private Path folder;

  @ParameterizedTest
  @EnumSource(from = "V0_4_0")
  void theWorkGoesOnWithoutWaitingForTheOldLease(Release release) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(release.open(FILE))) {
      for (ZipEntry next = zip.getNextEntry(); next != null; next = zip.getNextEntry()) {
        Path file = folder.resolve(next.getName());
        Files.createDirectories(file.getParent());
        Files.copy(zip, file);
      }
    }
    Office office = new Office();
    try (HaNode node = office.standalone(folder).join()) {
      office.assertThatTheWorkGoesOn(node);
    }
  }

  /** The first node's state is in a snapshot. That of the second, which still runs, is in a log. */
  @Test
  @EnabledIfSystemProperty(named = Release.RECORD, matches = ".+")
  void recordsThisVersion() throws IOException {
    try (HaNode node = new Office().standalone(folder).join()) {
      Office.awaitFirstRuns(node);
      node.admin().as("ann").disable("nightly").applyAndWait(Office.TIMEOUT);
    }
    try (HaNode node = new Office().standalone(folder).join()) {
      Office.awaitFirstRuns(node);
      node.admin().as("ann").disable("front").applyAndWait(Office.TIMEOUT);
      try (ZipOutputStream zip =
              new ZipOutputStream(Files.newOutputStream(Release.recorded(FILE)));
          Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
          zip.putNextEntry(new ZipEntry(folder.relativize(file).toString()));
          Files.copy(file, zip);
        }
      }
    }
  }
}
