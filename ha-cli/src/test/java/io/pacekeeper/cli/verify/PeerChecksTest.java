package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.verify.Finding.Result.OK;
import static io.pacekeeper.cli.verify.Finding.Result.PROBLEM;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.core.protocol.FeatureSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PeerChecksTest {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  @Test
  void aClusterWithoutPeerPortsIsNotChecked() {
    assertThat(check(List.of(withoutPort("n1", "a")))).isEmpty();
  }

  @Test
  void aPromotableDaemonNeedsPeers() {
    List<ResourceDefinition> resources =
        List.of(
            daemon("db").promotable(_ -> {}).build().definition(),
            daemon("address").build().definition(),
            Resource.whileOpen("ledger", _ -> () -> {}).build().definition());

    assertThat(PeerChecks.of(List.of(withoutPort("n1", "a")), resources))
        .singleElement()
        .matches(finding -> finding.result() == PROBLEM)
        .asString()
        .contains("db", "PACEKEEPER_PEER_PORT");
    assertThat(
            PeerChecks.of(
                List.of(
                    node("n1", "a", Set.of("n2"), Set.of()),
                    node("n2", "b", Set.of("n1"), Set.of())),
                resources))
        .extracting(Finding::result)
        .containsExactly(OK, OK);
  }

  @Test
  void nodesOnTwoHostsThatAnswerEachOtherAreFine() {
    assertThat(
            check(
                List.of(
                    node("n1", "a", Set.of("n2"), Set.of("gone")),
                    node("n2", "b", Set.of("n1"), Set.of()))))
        .extracting(Finding::result)
        .containsExactly(OK, OK);
  }

  @Test
  void eachGapIsAProblemOfItsOwn() {
    List<Finding> found =
        check(
            List.of(
                withoutPort("n1", "a"),
                node("n2", "b", Set.of(), Set.of("n3")),
                node("n3", "c", Set.of(), Set.of()),
                node("n4", "c", Set.of("n3"), Set.of())));

    assertThat(found).extracting(Finding::result).containsOnly(PROBLEM);
    assertThat(found)
        .extracting(finding -> finding.text().replaceAll("[,;].*", ""))
        .containsExactly(
            "it has no peer port",
            "it gets no answer from n3",
            "it has no witnesses",
            "all its witnesses are on its own host");
  }

  @Test
  void podsOfOneMachineAreNotApart() {
    assertThat(check(List.of(pod("n1", "n2"), pod("n2", "n1"))))
        .extracting(Finding::result)
        .containsExactly(PROBLEM, PROBLEM);
  }

  private static List<Finding> check(List<Member> members) {
    return PeerChecks.of(members, List.of());
  }

  private static Resource.Builder daemon(String id) {
    return Resource.of(id, new AgentDefinition("ocf:heartbeat:Stateful"));
  }

  private static Member pod(String name, String witness) {
    Member plain = node(name, name, Set.of(witness), Set.of());
    PeerEndpoint port = new PeerEndpoint(name + ":7400", "key", LIMIT, "one boot");
    return new Member(name, document(name, name, port), Duration.ofSeconds(3), plain.witnesses());
  }

  private static Member withoutPort(String name, String host) {
    return new Member(name, document(name, host, null), Duration.ofSeconds(3), Witnesses.NONE);
  }

  private static Member node(String name, String host, Set<String> listed, Set<String> unreached) {
    MemberDocument document = document(name, host, new PeerEndpoint(host + ":7400", "key", LIMIT));
    return new Member(
        name,
        document,
        Duration.ofSeconds(3),
        new Witnesses(
            LIMIT,
            listed.stream().collect(Collectors.toMap(one -> one, one -> one)),
            unreached,
            Machine.UNKNOWN,
            ""));
  }

  private static MemberDocument document(String name, String host, PeerEndpoint port) {
    return new MemberDocument(
        name,
        host,
        2,
        "1",
        Instant.EPOCH,
        new TreeSet<>(),
        new TreeMap<>(),
        /* obstacle= */ null,
        new TreeMap<>(),
        "",
        FeatureSet.NEWEST,
        /* unguarded= */ null,
        /* uncovered= */ null,
        /* notice= */ null,
        new TreeMap<>(),
        MemberDocument.LeftAlone.NOTHING,
        new TreeMap<>(),
        /* kinds= */ null,
        port,
        /* sessionTimeout= */ null,
        /* upSince= */ 0,
        ImmutableSortedMap.of());
  }
}
