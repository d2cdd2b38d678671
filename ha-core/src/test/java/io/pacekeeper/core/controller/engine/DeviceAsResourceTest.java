package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ResourceTarget;
import org.junit.jupiter.api.Test;

/** In Pacemaker a fencing device is a resource, so its users name it as one. */
class DeviceAsResourceTest {
  private final TinyHosts hosts = new TinyHosts();

  @Test
  void theRefusalNamesTheCommandsForDevices() {
    hosts.declare();
    hosts.start("n1");
    String[] advice = {"power is a fencing device", "needs no constraint", "pk fence device"};

    assertThatThrownBy(() -> ResourceTarget.of(hosts.view(), "power"))
        .hasMessageContainingAll(advice);
    assertThatThrownBy(() -> ClusterLookup.resource(hosts.view(), "power"))
        .hasMessageContainingAll(advice);
    assertThatThrownBy(() -> hosts.explain("power")).hasMessageContainingAll(advice);
  }

  @Test
  void aResourceOfTheSameNameComesFirst() {
    hosts.declare(Resource.of("power", new AgentDefinition("ocf:test:Agent")));
    hosts.start("n1");

    assertThat(hosts.explain("power").assignedTo()).isEqualTo("n1");
  }
}
