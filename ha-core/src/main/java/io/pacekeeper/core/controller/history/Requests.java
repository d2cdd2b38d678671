package io.pacekeeper.core.controller.history;

import com.google.common.collect.Sets;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.controller.history.Request.Kind;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.NotedMove;
import io.pacekeeper.core.document.ResourceLocation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of people that are in force at one moment. The documents do not keep a request that
 * has ended, so ends are found by comparing two moments.
 */
final class Requests {
  private final DirectivesDocument directives;
  private final Map<String, NodeDocument> settings = new HashMap<>();
  private final Instant now;
  private final Ties ties;

  /** When each request expires. A move or ban has no author here, because that takes a search. */
  private final Map<Request, Instant> inForce = new LinkedHashMap<>();

  private final Map<Request, Request> withAuthors = new HashMap<>();
  private final List<Request> standbys = new ArrayList<>();

  /** Made on demand. */
  private @Nullable ByInstance<Request> affecting;

  Requests(DirectivesDocument directives, Map<String, NodeFacts> nodes, Instant now, Ties ties) {
    this.directives = directives;
    this.now = now;
    this.ties = ties;
    // Loops, because each lambda would add a class to every start of a DC.
    for (Map.Entry<String, List<Claim>> stopped : directives.stopped().entrySet()) {
      for (Claim claim : stopped.getValue()) {
        addStop(stopped.getKey(), claim);
      }
    }
    for (Map.Entry<String, NodeFacts> node : nodes.entrySet()) {
      NodeDocument said = node.getValue().node();
      if (said != null) {
        settings.put(node.getKey(), said);
        for (Claim claim : said.standby()) {
          add(new Request(Kind.STANDBY, "", node.getKey(), claim.owner()), claim.until());
        }
      }
    }
    for (ResourceLocation location : directives.locations()) {
      addLocation(location);
    }
  }

  private ByInstance<Request> index() {
    ByInstance<Request> index = new ByInstance<>();
    for (Request request : inForce.keySet()) {
      String subject = request.subject();
      if (request.kind() != Kind.STANDBY) {
        index.put(
            subject, Sets.union(ties.movingWith(subject), ties.stoppingWith(subject)), request);
      }
    }
    return index;
  }

  private void addStop(String subject, Claim claim) {
    if (claim.isOfRestart()) {
      String by = claim.owner().substring(Claim.RESTART.length());
      add(new Request(Kind.RESTART, subject, "", by), claim.until());
    } else {
      Kind kind = ties.isJob(subject) ? Kind.PAUSE : Kind.DISABLE;
      add(new Request(kind, subject, "", claim.owner()), claim.until());
    }
  }

  private void addLocation(ResourceLocation one) {
    String node = one.location().node();
    boolean promoted = one.location().role() == Role.PROMOTED;
    boolean attracts = one.location().score() > 0;
    // A ban from promotion is only a step of a switchover.
    if (node != null && (attracts || !promoted)) {
      Kind kind = promoted ? Kind.SWITCHOVER : attracts ? Kind.MOVE : Kind.BAN;
      add(new Request(kind, one.resource(), node, null), one.until());
    }
  }

  private void add(Request request, @Nullable Instant until) {
    if (until == null || now.isBefore(until)) {
      inForce.put(request, until == null ? Instant.MAX : until);
      if (request.kind() == Kind.STANDBY) {
        standbys.add(request);
      }
    }
  }

  /** Returns the request of the first kind that may affect an instance, and passes a test. */
  Optional<Fact> find(String name, Predicate<Request> test) {
    if (affecting == null) {
      affecting = index();
    }
    return Stream.concat(standbys.stream(), affecting.of(name))
        .filter(test)
        .min(Comparator.comparing(Request::kind))
        .map(request -> new Fact.Asked(withAuthors.computeIfAbsent(request, this::withAuthor)));
  }

  /** Returns the ends of the requests that were in force at an earlier moment. */
  List<Fact.Ended> endedSince(Requests earlier) {
    List<Fact.Ended> ends = new ArrayList<>();
    for (Map.Entry<Request, Instant> one : earlier.inForce.entrySet()) {
      Request request = one.getKey();
      if (!inForce.containsKey(request)) {
        boolean expired = !now.isBefore(one.getValue());
        String by = expired ? null : onlyAuthor(notes(request), earlier.notes(request));
        ends.add(new Fact.Ended(earlier.withAuthor(request), expired, by));
      }
    }
    return ends;
  }

  /** Returns who has changed the document that holds a request. */
  private List<ChangeNote> notes(Request request) {
    return request.kind() == Kind.STANDBY
        ? settings.getOrDefault(request.node(), NodeDocument.EMPTY).changes()
        : directives.changes();
  }

  /** Returns who wrote the new notes, or null if nobody did, or several people. */
  private static @Nullable String onlyAuthor(List<ChangeNote> notes, List<ChangeNote> known) {
    List<String> authors =
        notes.stream().filter(one -> !known.contains(one)).map(ChangeNote::by).distinct().toList();
    return authors.size() == 1 ? authors.getFirst() : null;
  }

  /** A constraint has no owner, so the author of a move or ban is found in the notes. */
  private Request withAuthor(Request request) {
    if (request.by() != null) {
      return request;
    }
    Set<String> names = ties.namesOf(request.subject());
    if (request.kind().attracts()) {
      NotedMove move = NotedMove.last(directives.changes(), names);

      return request.withAuthor(
          move != null && move.node().equals(request.node()) ? move.note().by() : null);
    }
    for (ChangeNote note : directives.changes().reversed()) {
      if (names.stream().anyMatch(one -> StoredText.ban(one, request.node()).equals(note.what()))) {
        return request.withAuthor(note.by());
      }
    }
    return request;
  }
}
