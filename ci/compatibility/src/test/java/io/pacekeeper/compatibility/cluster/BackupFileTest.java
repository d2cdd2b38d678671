package io.pacekeeper.compatibility.cluster;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The file that a released {@code pk cluster backup} wrote is restored, and its work goes on. */
@Tag("slow")
class BackupFileTest {
  static final String FILE = "office.backup";

  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void itIsRestoredInZooKeeperAndRuns(Release release, @TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      String servers = server.connectString();
      restore(release, FILE, new Pk(servers, Shop.CHROOT), folder);

      Office office = new Office();
      try (HaNode node = office.declare(Shop.plainNode(servers, Shop.CHROOT, "node1")).start();
          HaNode other = office.declare(Shop.plainNode(servers, Shop.CHROOT, "node2")).join()) {
        node.join();
        office.assertThatTheWorkGoesOn(node);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_6_0")
  void itsOpenDueTimesAreWithheldInZooKeeper(Release release, @TempDir Path folder)
      throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      String servers = server.connectString();
      restore(release, Arrears.BACKUP, new Pk(servers, Shop.CHROOT), folder);

      new Arrears().assertThatItGoesOnAfterARestore(Shop.plainNode(servers, Shop.CHROOT, "node2"));
    }
  }

  static void restore(Release release, String backup, Pk target, Path folder)
      throws IOException, ReflectiveOperationException {
    Path file = Files.writeString(folder.resolve(backup), release.text(backup));
    target.run("cluster", "restore", file.toString(), "--source-is-dead");
  }
}
