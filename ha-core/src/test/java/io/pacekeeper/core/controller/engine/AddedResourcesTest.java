package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class AddedResourcesTest {
  @Test
  void manyResourcesInARowAreDeclaredTogether() {
    TinyCluster cluster = new TinyCluster();
    TinyCluster.Node node = cluster.join("n1");
    cluster.pass(Duration.ofSeconds(3));

    for (int number = 0; number < 200; number++) {
      node.tell(new Input.ResourceAdded(ResourceDefinition.ofDefaults("r" + number)));
      cluster.settle();
    }
    cluster.pass(Duration.ofMillis(200));

    assertThat(node.active).hasSize(200);
    assertThat(cluster.writes)
        .filteredOn(write -> write.keys().contains(DocumentKey.CONFIG))
        .hasSizeLessThan(15);
  }
}
