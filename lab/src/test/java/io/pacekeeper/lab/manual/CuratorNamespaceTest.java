package io.pacekeeper.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How pk finds a cluster whose nodes were built from a Curator client with a namespace. */
@Tag("slow")
class CuratorNamespaceTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"'', /billing/pacekeeper", "/prod, /prod/billing/pacekeeper"})
  void pkNamesTheOptionThatFindsTheCluster(String pathOfTheClient, String chroot) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      String store = "--zookeeper=" + server.connectString();
      try (CuratorFramework client =
              CuratorFrameworkFactory.builder()
                  .connectString(server.connectString() + pathOfTheClient)
                  .namespace("billing")
                  .retryPolicy(new RetryOneTime(1))
                  .build();
          HaNode node =
              ZooKeeperNode.builder(client)
                  .cluster("shop")
                  .node("node1")
                  .companion(Companion.OFF)
                  .join()) {
        assertThat(pk(store, "status"))
            .contains("no cluster was found", "pk --chroot /NAMESPACE/pacekeeper");
        assertThat(pk(store, "--cluster", "shop", "status"))
            .contains("unknown cluster shop", "pk --chroot /NAMESPACE/pacekeeper");

        assertThat(
                pk(
                    store,
                    "--chroot",
                    pathOfTheClient + "/billing",
                    "property",
                    "set",
                    "cluster-delay=30s"))
            .contains("no cluster was found");
        assertThat(pk(store, "--chroot", chroot, "status")).contains(node.name());
      }
    }
  }

  private String pk(String... arguments) throws Exception {
    return ChildJvm.run(folder, Pk.class, arguments).output();
  }
}
