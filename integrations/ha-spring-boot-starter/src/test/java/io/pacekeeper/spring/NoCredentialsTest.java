package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.programs.OwnNetwork;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

/** The property {@code pacekeeper.no-credentials}. */
class NoCredentialsTest {
  private final MockEnvironment environment =
      new MockEnvironment()
          .withProperty("pacekeeper.cluster", "shop")
          .withProperty("pacekeeper.node", "node1")
          .withProperty("pacekeeper.companion", "OFF");

  private HaNode build() {
    PacekeeperProperties properties =
        Binder.get(environment).bindOrCreate("pacekeeper", PacekeeperProperties.class);
    return new NodeFactory(properties, environment, new DefaultListableBeanFactory()).build();
  }

  private void join() {
    try (HaNode node = build()) {
      node.join();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"pacekeeper.no-credentials", "pacekeeper.credentials-file"})
  @Tag("slow")
  void eitherAdvisedPropertyLetsANodeCreateItsCluster(String key, @TempDir Path folder)
      throws Exception {
    assumeTrue(OwnNetwork.exists(), OwnNetwork.MISSING);
    Path secret = Files.writeString(folder.resolve("secret"), "shop:pw\n");
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      try (TcpProxy network = OwnNetwork.to(server.connectString())) {
        environment.setProperty("pacekeeper.servers", network.connectString());
        assertThatThrownBy(this::join).hasMessageContaining(key);

        environment.setProperty(key, key.endsWith("file") ? secret.toString() : "true");

        join();
      }
    }
  }

  @Test
  @Tag("slow")
  void anEmptyValueUnsetsTheFileButOpensNoClusterToTheNetwork(@TempDir Path folder) {
    assumeTrue(OwnNetwork.exists(), OwnNetwork.MISSING);
    environment.setProperty("pacekeeper.credentials-file", "");
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      try (TcpProxy network = OwnNetwork.to(server.connectString())) {
        environment.setProperty("pacekeeper.servers", network.connectString());
        assertThatThrownBy(this::join).hasMessageContaining("would be open to everybody");
      }

      environment.setProperty("pacekeeper.servers", server.connectString());
      join();
    }
  }
}
