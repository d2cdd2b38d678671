package io.pacekeeper.core.status;

import com.google.common.collect.Lists;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.TicketConstraint;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Colocation;
import io.pacekeeper.core.constraint.Edge.Wait;
import io.pacekeeper.core.constraint.Groups;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The stops and demotions that somebody asked for, and what may depend on them. This follows from
 * the constraints alone, so it also holds if the stopped resource could not run anyway.
 */
final class RequestedStops {
  /** How somebody asked for a stop. */
  enum Cause {
    TARGET_ROLE,
    TICKET,
    DATE
  }

  private final Cib cib;
  private final Groups groups;
  private final Map<Act, Cause> causes = new HashMap<>();

  /** Maps each prevented start or promotion to the resource whose requested stop prevents it. */
  private final Map<Act, String> sources = new HashMap<>();

  RequestedStops(Cib cib) {
    this.cib = cib;
    this.groups = cib.graph().groups();
    List<Act> disabled = new ArrayList<>();
    List<Act> withoutTicket = new ArrayList<>();
    List<Act> paused = new ArrayList<>();
    for (ResourceDefinition one : cib.resources().values()) {
      if (one.targetRole() == TargetRole.STOPPED || one.targetRole() == TargetRole.UNPROMOTED) {
        disabled.add(Act.reaching(one.id(), one.targetRole() == TargetRole.UNPROMOTED));
      }
      if (cib.graph().locations().pauses(one.id(), true)) {
        paused.add(Act.reaching(one.id(), !cib.graph().locations().pauses(one.id(), false)));
      }
      for (TicketConstraint needed : one.constraints().tickets()) {
        if (cib.tickets().get(needed.ticket()) != TicketStatus.GRANTED) {
          boolean mayStart = Tickets.missing(one, cib.tickets()) == null;
          groups.unit(one.id()).forEach(each -> withoutTicket.add(Act.reaching(each, mayStart)));
        }
      }
    }
    spread(disabled, Cause.TARGET_ROLE);
    spread(withoutTicket, Cause.TICKET);
    spread(paused, Cause.DATE);
  }

  /**
   * Computes which starts and promotions would be prevented if the resources in {@code asked} were
   * disabled. All other requested stops are ignored.
   */
  RequestedStops(Cib cib, List<Act> asked) {
    this.cib = cib;
    this.groups = cib.graph().groups();
    spread(asked, Cause.TARGET_ROLE);
  }

  /** Returns what may keep a resource from being started or promoted; null if no request does. */
  @Nullable Cause of(String resource, boolean promoted) {
    return causes.get(Act.reaching(resource, promoted));
  }

  /** Returns the resource whose requested stop keeps {@code resource} from starting, or null. */
  @Nullable String source(String resource) {
    return sources.get(Act.reaching(resource, false));
  }

  /** Returns the resources that may be kept from starting. */
  List<String> stopped() {
    return causes.keySet().stream()
        .filter(act -> act.equals(Act.reaching(act.resource(), false)))
        .map(Act::resource)
        .toList();
  }

  private void spread(List<Act> asked, Cause cause) {
    for (Act one : asked) {
      spread(one, cause);
    }
  }

  private void spread(Act asked, Cause cause) {
    Deque<Act> open = new ArrayDeque<>(List.of(asked));
    while (!open.isEmpty()) {
      Act next = open.remove();
      String id = next.resource();
      if (causes.putIfAbsent(next, cause) == null) {
        sources.put(next, asked.resource());
        groups.around(id).forEach(member -> open.add(Act.reaching(member, true)));
        cib.graph()
            .followers(id, Edge.class)
            .filter(edge -> edge.needed() || awaitsMinimum(edge))
            .filter(edge -> edge.failsWithout(causes::containsKey))
            .forEach(edge -> open.addAll(dependents(edge)));
      }
    }
  }

  /** As in Pacemaker, an order of any kind waits for the {@code clone-min} of a clone. */
  private boolean awaitsMinimum(Edge edge) {
    ClonePolicy cloning =
        Objects.requireNonNull(cib.resources().get(edge.first().resource())).cloning();
    return edge instanceof Wait wait
        && wait.activates()
        && !wait.reverse()
        && cloning != null
        && cloning.min() > 0;
  }

  /** The colocation of a member places its whole group. */
  private List<Act> dependents(Edge edge) {
    Act then = edge.then();
    return edge instanceof Colocation
        ? Lists.transform(groups.around(then.resource()), id -> new Act(id, then.action()))
        : List.of(then);
  }
}
