package io.pacekeeper.core.admin;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ClaimNote;
import io.pacekeeper.core.document.ClaimNote.State;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OperatorAction.Request;
import io.pacekeeper.core.document.ResourceLocation;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;

/** Finds the claims, moves and bans that a write makes or ends, by comparing the documents. */
final class RequestChanges {
  private final Instant now;
  private final Predicate<String> isJob;

  /** The subjects of each request. The keys have none, so that equal requests share an entry. */
  private final ListMultimap<Request, String> found = LinkedListMultimap.create();

  RequestChanges(Instant now, Predicate<String> isJob) {
    this.now = now;
    this.isJob = isJob;
  }

  List<Request> requests() {
    return found.keySet().stream().map(one -> one.withSubjects(found.get(one))).toList();
  }

  void compare(String node, NodeDocument before, NodeDocument after) {
    compare(State.STANDBY, node, before.standby(), after.standby());
    compare(State.MAINTENANCE, node, before.maintenance(), after.maintenance());
  }

  void compare(DirectivesDocument before, DirectivesDocument after) {
    compare(State.MAINTENANCE, ClaimNote.CLUSTER, before.maintenance(), after.maintenance());
    compare(State.MAINTENANCE, before.resourceMaintenance(), after.resourceMaintenance());
    compare(State.DISABLED, before.stopped(), after.stopped());
    addTimed(before.locations(), after.locations(), /* ended= */ true);
    addTimed(after.locations(), before.locations(), /* ended= */ false);
  }

  private void compare(
      State state, SortedMap<String, List<Claim>> before, SortedMap<String, List<Claim>> after) {
    Set<String> subjects = Sets.union(before.keySet(), after.keySet());
    for (String subject : subjects) {
      compare(
          state,
          subject,
          DirectivesDocument.of(before, subject),
          DirectivesDocument.of(after, subject));
    }
  }

  private void compare(State state, String subject, List<Claim> before, List<Claim> after) {
    for (Claim claim : before) {
      if (after.stream().noneMatch(left -> left.owner().equals(claim.owner()))) {
        add(state, subject, claim, /* ended= */ true);
      }
    }
    for (Claim claim : after) {
      if (!before.contains(claim)) {
        add(state, subject, claim, /* ended= */ false);
      }
    }
  }

  private void add(State state, String subject, Claim claim, boolean ended) {
    // The claim of a restart is only its means.
    if (claim.holds(now) && !claim.isOfRestart()) {
      boolean job = state == State.DISABLED && isJob.test(subject);
      String reason = ended ? "" : claim.reason();
      Instant until = ended ? null : claim.until();
      found.put(new Request(state, List.of(), job, claim.owner(), reason, until, ended), subject);
    }
  }

  /** The note of a move or ban says all but its end, so only those with an end are of interest. */
  private void addTimed(List<ResourceLocation> some, List<ResourceLocation> others, boolean ended) {
    Set<ResourceLocation> changed =
        Sets.difference(Sets.newLinkedHashSet(some), Sets.newHashSet(others));
    for (ResourceLocation one : changed) {
      if (one.until() != null && one.holds(now)) {
        found.put(
            new Request(null, List.of(), false, one.id(), "", ended ? null : one.until(), ended),
            one.resource());
      }
    }
  }
}
