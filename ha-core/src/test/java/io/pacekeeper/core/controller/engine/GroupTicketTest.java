package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.Prohibitions;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A ticket of a group is stored with one member, and binds them all. */
class GroupTicketTest {
  private final TinyHosts hosts = new TinyHosts();

  private static Resource.Builder member(String id, int position) {
    return Resource.of(id, new AgentDefinition("ocf:test:Agent")).group("g", position);
  }

  private void theGroupRunsAndThenLosesTheTicket(String holder, String named) {
    hosts.declare(member("g1", 0), member("g2", 1));
    hosts.start("n1");
    hosts.ticket("T", TicketStatus.GRANTED);
    hosts.override(holder, "constraint.ticket-T-" + named, "ticket T loss-policy=freeze");
    hosts.ticket("T", TicketStatus.REVOKED);
    hosts.calls.clear();
  }

  private void standby(boolean on) {
    hosts.cluster.write(DocumentKey.node("n1"), new NodeDocument(on, false, new TreeMap<>(), null));
    hosts.pass(1);
  }

  @ParameterizedTest
  @CsvSource({"g1,g", "g2,g", "g1,g-clone"})
  void aStandbyStopsNoMemberOfAFrozenGroup(String holder, String named) {
    theGroupRunsAndThenLosesTheTicket(holder, named);

    standby(true);
    standby(false);

    assertThat(hosts.calls).isEmpty();
    assertThat(hosts.running).containsExactly("g1@n1", "g2@n1");
    assertThat(List.of("g1", "g2"))
        .allMatch(id -> hosts.explain(id).summary().contains("frozen without the ticket T"));
  }

  @Test
  void aNodeBeginsNoStartOfALaterMemberThatWasOrderedBefore() {
    theGroupRunsAndThenLosesTheTicket("g1", "g");

    Prohibitions forbidden =
        Prohibitions.of(
            EffectiveResources.of(hosts.cluster.read(DocumentKey.CONFIG, ConfigDocument.class)),
            "n1",
            new NodeDocument(false, false, new TreeMap<>(), null),
            null,
            hosts.view().now());

    assertThat(forbidden.forbids(Operation.START, "g2")).isTrue();
  }

  @Test
  void aMemberThatIsAddedLaterWaitsForTheTicket() {
    theGroupRunsAndThenLosesTheTicket("g1", "g");

    Resource.Builder added = member("g3", 2);
    hosts.declare(member("g1", 0), member("g2", 1), added);
    hosts.cluster.node("n1").tell(new Input.ResourceAdded(added.build().definition()));
    hosts.start("n2");
    assertThat(hosts.calls).isEmpty();

    hosts.ticket("T", TicketStatus.GRANTED);
    assertThat(hosts.calls).containsExactly("start g3@n1");
  }

  @Test
  void aTicketOfOneMemberFreezesOnlyThatMember() {
    theGroupRunsAndThenLosesTheTicket("g1", "g1");

    standby(true);

    assertThat(hosts.calls).containsExactly("stop g2@n1");
  }
}
