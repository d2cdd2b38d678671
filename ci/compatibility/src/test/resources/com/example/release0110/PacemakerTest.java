package com.example.release0110;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.agents.OcfAgent;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.PolicyDecision;
import io.pacekeeper.core.policy.PolicyEngine;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.pacemaker.CibReader;
import io.pacekeeper.pacemaker.CibWriter;
import io.pacekeeper.pacemaker.InvalidCibException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

/** Pacemaker's scheduler and agents, without a cluster. */
class PacemakerTest {
  private static final RuleTime NOW = new RuleTime(1_700_000_000, ZoneOffset.UTC);
  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
        <configuration>
          <crm_config>
            <cluster_property_set id="options">
              <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
            </cluster_property_set>
          </crm_config>
          <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
          <resources><primitive id="web" class="ocf" provider="heartbeat" type="Dummy"/></resources>
          <constraints><rsc_location id="home" rsc="web" node="node2" score="100"/></constraints>
        </configuration>
        <status>
          <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member"/>
          <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
        </status>
      </cib>
      """;

  @Test
  void theSchedulerStartsAResourceOnItsPreferredNode() throws Exception {
    PolicyInput cluster = read(CIB);

    PolicyDecision decision = PolicyEngine.decide(cluster, NOW);

    assertThat(decision.transition()).singleElement().asString().contains("Start", "web", "node2");
    assertThat(decision.graph().actions()).as("two probes and the start").hasSize(3);
    assertThat(decision.scores()).contains("web", "100");
    assertThat(decision.dot()).contains("web_start_0 node2");
    assertThat(PolicyEngine.decide(read(new CibWriter().write(cluster)), NOW).transition())
        .isEqualTo(decision.transition());
    assertThatThrownBy(() -> read("<cib><nonsense/></cib>"))
        .isInstanceOf(InvalidCibException.class);
  }

  /** The agent is the stand-in below {@code OCF_ROOT}, and nothing starts it. */
  @Test
  void anAgentIsDeclaredWithItsParameters() {
    OcfAgent agent = OcfAgent.of("ocf:heartbeat:IPaddr2").parameter("ip", "192.0.2.1");

    Resource address =
        Resource.of("address", agent)
            .monitor(Duration.ofSeconds(10), Duration.ofSeconds(20))
            .colocate("ledger", Score.INFINITY)
            .build();

    assertThat(address.id()).isEqualTo("address");
    assertThat(agent.parameters()).containsEntry("ip", "192.0.2.1");
  }

  private static PolicyInput read(String cib) throws IOException, InvalidCibException {
    return new CibReader().read(new ByteArrayInputStream(cib.getBytes(UTF_8)));
  }
}
