package io.pacekeeper.core.promise;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WitnessChoiceTest {
  @ParameterizedTest
  @CsvSource({"a a a b c a, n1 n4 n5", "a a a a b a, n1 n2 n5", "a a a a a a, n1 n2 n3"})
  void otherHostsComeBeforeOlderMembers(String hosts, String witnesses) {
    List<Peer> peers = new ArrayList<>();
    for (String host : hosts.split(" ", -1)) {
      peers.add(reached(peers.size() + 1, host));
    }

    assertThat(WitnessChoice.of(peers, "n6", "n1").listed()).containsOnlyKeys(witnesses.split(" "));
  }

  private static Peer reached(int number, String host) {
    String name = "n" + number;
    MemberDocument member =
        new MemberDocument(name, host, 1, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>());
    Peer peer =
        new Peer(name, member, new PeerEndpoint(host + ":7400", "key", Duration.ofMinutes(1)), 0);
    peer.joined = number;
    peer.answered(1);
    return peer;
  }
}
