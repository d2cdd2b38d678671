package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.verify.Finding.ok;
import static io.pacekeeper.cli.verify.Finding.problem;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.Witnesses;
import java.util.Collection;
import java.util.List;

/** Checks that the nodes would keep each other's leases, if they have a peer port or a database. */
final class PeerChecks {
  private static final String CHECK = "peers";

  private PeerChecks() {}

  static List<Finding> of(List<Member> members, Collection<ResourceDefinition> resources) {
    if (members.isEmpty() || members.stream().anyMatch(one -> one.document().peer() != null)) {
      return members.stream().map(member -> check(member, members).about(member.name())).toList();
    }
    // A database takes longer to stop than the end of a lease allows, and long to start again.
    return resources.stream()
        .filter(one -> one.agent() != null && one.isPromotable())
        .map(one ->
            problem(
                    CHECK,
                    "no node has a peer port, so a short outage of the store stops it on all hosts",
                    "give every node a peer port, with PACEKEEPER_PEER_PORT=7400 for pk host run")
                .about(one.id()))
        .toList();
  }

  private static Finding check(Member member, List<Member> members) {
    Witnesses witnesses = member.witnesses();
    List<String> unreached =
        members.stream().map(Member::name).filter(witnesses.unreached()::contains).toList();
    if (member.document().peer() == null) {
      return problem(
          CHECK,
          "it has no peer port, so an outage of the store stops its services, and all others if it is the DC",
          "give every node a peer port");
    } else if (!unreached.isEmpty()) {
      return problem(
          CHECK,
          "it gets no answer from " + String.join(", ", unreached),
          "check the peer addresses, and that UDP passes both ways");
    } else if (witnesses.isEmpty()) {
      return problem(
          CHECK,
          "it has no witnesses, so an outage of the store stops its services",
          "run two or more nodes, all upgraded and with a peer port, and wait half a lease");
    }
    String limit = Durations.format(witnesses.limit());
    boolean apart =
        members.stream()
            .anyMatch(other ->
                witnesses.listed().containsKey(other.name())
                    && !other.document().sharesMachineWith(member.document()));
    return apart
        ? ok(CHECK, "its witnesses answer, and keep its lease for up to " + limit)
        : problem(
            CHECK,
            "all its witnesses are on its own host; if that is lost, its services wait for more than "
                + limit,
            "run a node on another host");
  }
}
