package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.verify.Finding.ok;
import static io.pacekeeper.cli.verify.Finding.problem;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.document.Witnesses;
import java.util.List;

/** Checks that the nodes would keep each other's leases, if any of them has a peer port. */
final class PeerChecks {
  private static final String CHECK = "peers";

  private PeerChecks() {}

  static List<Finding> of(List<Member> members) {
    return members.stream().allMatch(member -> member.document().peer() == null)
        ? List.of()
        : members.stream().map(member -> check(member, members).about(member.name())).toList();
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
