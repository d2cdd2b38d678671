package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import org.junit.jupiter.api.Test;

/** The test kit leaves the JUnit of an application alone, and works with it. */
class OwnJunitTest {
  @Test
  void theApplicationKeepsItsJunit() {
    assertEquals(
        System.getProperty("own.version"), Test.class.getPackage().getImplementationVersion());
  }

  @Test
  @HaCluster(nodes = 2)
  void aServiceFailsOver(TestCluster cluster) {
    cluster.start(
        node -> node.resource(Resource.whileOpen("ledger", activation -> () -> {}).build()));
    String first = cluster.awaitActive("ledger");
    cluster.crash(first);
    assertNotEquals(first, cluster.awaitMove("ledger", first));
  }
}
