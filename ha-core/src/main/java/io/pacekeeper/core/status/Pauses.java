package io.pacekeeper.core.status;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.document.ClaimNote;
import io.pacekeeper.core.document.OperatorAction.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * When resources were stopped on purpose. If {@code billing} needs {@code books}, a disable of
 * {@code books} counts for both. The constraints are those of today.
 */
public final class Pauses {
  /** A disable or pause, or its end. */
  public record Switch(Instant at, boolean disables) {}

  private final ListMultimap<String, Switch> switches = ArrayListMultimap.create();
  private final RequestedStops present;

  public Pauses(ClusterView view) {
    present = new RequestedStops(view.cib());
    ActionHistory history = ActionHistory.of(view.stored());
    ListMultimap<String, Switch> bySubject = ArrayListMultimap.create();
    for (ActionHistory.Entry entry : history.entries()) {
      for (Request request : entry.action().requests()) {
        add(request, new Switch(entry.action().at(), !request.ended()), bySubject);
      }
    }
    for (ActionHistory.Expiry expiry : history.expiries(view.now())) {
      add(expiry.request(), new Switch(expiry.at(), false), bySubject);
    }
    for (String subject : bySubject.keySet()) {
      List<Act> disabled =
          Stream.concat(Stream.of(subject), view.groups().members(subject).stream())
              .filter(id -> view.cib().resources().containsKey(id))
              .map(id -> Act.reaching(id, false))
              .toList();
      for (String id : new RequestedStops(view.cib(), disabled).stopped()) {
        switches.putAll(id, bySubject.get(subject));
      }
    }
  }

  private static void add(Request request, Switch change, ListMultimap<String, Switch> all) {
    if (request.state() == ClaimNote.State.DISABLED) {
      request.subjects().forEach(subject -> all.put(subject, change));
    }
  }

  /** Returns the switches of a resource, of its group and of what it needs, oldest first. */
  public List<Switch> of(String resource) {
    List<Switch> all = new ArrayList<>(switches.get(resource));
    // At the same time, a disable wins: a member gets a copy of the claim that its group loses.
    all.sort(Comparator.comparing(Switch::at).thenComparing(Switch::disables));
    return all;
  }

  /** Returns whether a request keeps a resource, or something that it needs, stopped now. */
  public boolean lasts(String resource) {
    return present.of(resource, false) != null;
  }
}
