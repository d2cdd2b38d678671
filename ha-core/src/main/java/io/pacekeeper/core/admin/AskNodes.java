package io.pacekeeper.core.admin;

import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.resources.AdministratorRequests;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.AnswersDocument.Answer;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request to the JVMs of nodes, and waits for their answers. Afterwards the requests are
 * deleted, answered or not, so that no node carries one out when nobody waits for it any more.
 *
 * @param resource the resource or group; null for all
 * @param node null for all nodes that are online
 * @param argument the operation of a {@link NodeRequest.Kind#RUN}, the limit of a cleanup, or empty
 */
public record AskNodes(
    NodeRequest.Kind kind, @Nullable String resource, @Nullable String node, String argument)
    implements Verb {
  static final String TRIGGER = "trigger";

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

  /** Returns the verb that forgets failures. */
  public static AskNodes cleanup(@Nullable String resource, @Nullable String node) {
    return new AskNodes(NodeRequest.Kind.CLEANUP, resource, node, "");
  }

  /** Returns the same cleanup, which a job's node refuses if more due times are open. */
  public AskNodes droppingAtMost(long dueTimes) {
    return new AskNodes(kind, resource, node, NodeRequest.droppingAtMost(dueTimes));
  }

  /** Asks each active instance of a resource to begin its work now. */
  public record Trigger(String resource) implements Verb {
    @Override
    public boolean isEarly(ClusterView view) {
      return Activities.isUnreported(view, resource);
    }

    @Override
    public Plan plan(ClusterView view, Requester caller) {
      return whereActive(view, resource, TRIGGER, Verb::saying).plan(view, caller);
    }
  }

  /**
   * Returns the request for work to the nodes on which a resource is active.
   *
   * @param last creates what follows if all of them agree; called only if there is such a node
   */
  static Verb whereActive(ClusterView view, String resource, String argument, Supplier<Verb> last) {
    ResourceTarget target = ResourceTarget.of(view, resource);
    String id = target.single("which has no work of its own");
    if (target.first().agent() != null) {
      throw Refusals.notPossible(
          id + " has an external agent, which has nothing to trigger: name a job");
    }
    List<String> homes =
        Activities.of(view, id).stream()
            .filter(Activities::isStarted)
            .map(activity -> activity.node())
            .distinct()
            .toList();
    if (homes.isEmpty()) {
      boolean stopping =
          Activities.of(view, id).stream().anyMatch(one -> one.phase() == Phase.STOPPING);
      throw Refusals.notPossible(
          "%s is %s: pk resource explain %s says why"
              .formatted(id, stopping ? "being stopped" : "not active", id));
    }
    // A pause counts before the job has stopped.
    if (target.first().handling().job() && target.first().targetRole() == TargetRole.STOPPED) {
      throw Refusals.notPossible(
          "%s is paused: run pk job resume %1$s, and try again".formatted(id));
    }
    AskNodes asked = new AskNodes(NodeRequest.Kind.RUN, id, null, argument);
    return new Round(asked, homes, List.of(id), 0, List.of(), last.get());
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    return new Round(this, online(view), resources(view), 0, List.of(), Verb.saying())
        .plan(view, caller);
  }

  @Override
  public List<String> preview(ClusterView view, Requester caller) {
    List<String> online = online(view);
    List<String> resources = resources(view);
    SortedMap<String, NodeState> nodes = new TreeMap<>(view.cib().nodes());
    nodes.replaceAll(
        (name, state) -> online.contains(name) ? withoutFailures(state, resources) : state);
    return Verb.transition(view, view.cib().withNodes(nodes));
  }

  private static NodeState withoutFailures(NodeState node, List<String> resources) {
    SortedMap<String, ResourceState> states = new TreeMap<>(node.resources());
    states.replaceAll((name, state) -> {
      if (state.failure() == null
          || !(resources.isEmpty() || InstanceName.isOfAny(name, resources))) {
        return state;
      }
      ResourceState.Phase phase =
          state.phase() == ResourceState.Phase.BLOCKED ? ResourceState.Phase.FAILED : state.phase();
      // A cleanup ends the delay after failures, but no run, and no wait for a restart.
      return new ResourceState(
          phase,
          state.token(),
          0,
          null,
          state.since(),
          state.promotion(),
          /* lockedSince= */ null,
          /* delayed= */ state.isInRun(),
          state.leftRunning(),
          state.outdated(),
          /* unproven= */ false,
          /* failedAfter= */ null);
    });
    return node.withResources(states);
  }

  /** Returns the resource or the members of the group; none for all. */
  private List<String> resources(ClusterView view) {
    return resource == null ? List.of() : ResourceTarget.orShard(view, resource).ids();
  }

  private List<String> online(ClusterView view) {
    if (node != null) {
      ClusterLookup.requireNode(view, node);
    }
    List<String> online =
        view.cib().nodes().values().stream()
            .filter(state -> state.membership() == NodeState.Membership.ONLINE)
            .map(NodeState::name)
            .filter(name -> node == null || node.equals(name))
            .toList();
    if (online.isEmpty()) {
      throw Refusals.notPossible(
          node == null
              ? "no node takes part in the cluster"
              : node + " does not take part in the cluster; failures there ended with its JVM");
    }
    return online;
  }

  /**
   * The request about one member of a group.
   *
   * @param refused the answers of earlier rounds that report a failure
   * @param last what follows if no round has such an answer
   */
  private record Round(
      AskNodes asked,
      List<String> nodes,
      List<String> resources,
      int index,
      List<String> refused,
      Verb last)
      implements Verb {
    @Override
    public Plan plan(ClusterView view, Requester caller) {
      boolean isMember = resource() != null && !Objects.equals(resource(), asked.resource);
      String argument =
          isMember && asked.kind == NodeRequest.Kind.CLEANUP
              ? NodeRequest.OF_GROUP
              : asked.argument;
      NodeRequest request =
          new NodeRequest(id(caller), asked.kind, resource(), argument, caller.name(), view.now());
      Edits edits = new Edits(view);
      nodes.forEach(node -> change(edits, node, open -> with(open, request, node)));
      Duration timeout = caller.timeoutOr(DEFAULT_TIMEOUT);
      return edits
          .plan(isMember ? List.of(resource() + ":") : List.of())
          .awaiting(
              new Goal(
                  timeout,
                  later -> lines(answers(later, caller), true),
                  later -> answers(later, caller).size() == nodes.size(),
                  later -> silent(answers(later, caller), timeout),
                  id -> asked.kind == NodeRequest.Kind.RUN && resources.contains(id)),
              (later, by) -> withdraw(later, by).then(afterwards(answers(later, by))))
          .undoneBy(
              this::withdraw,
              asked.kind == NodeRequest.Kind.RUN
                  ? "the request was withdrawn, but its work may have begun: check that before you repeat it"
                  : "the request was withdrawn",
              "the nodes may still carry out the request for "
                  + Durations.format(AdministratorRequests.MAX_AGE));
    }

    private String id(Requester caller) {
      return caller.id() + "-" + index;
    }

    private @Nullable String resource() {
      return resources.isEmpty() ? null : resources.get(index);
    }

    private static List<NodeRequest> with(
        List<NodeRequest> open, NodeRequest request, String node) {
      Instant oldest = request.at().minus(AdministratorRequests.MAX_AGE);
      List<NodeRequest> all = new ArrayList<>(open);
      all.removeIf(other -> other.at().isBefore(oldest) || other.id().equals(request.id()));
      if (all.size() >= RequestsDocument.LIMIT) {
        throw Refusals.notPossible(
            "%s has %s unanswered requests; try again in %s minutes, when they expire"
                .formatted(node, all.size(), AdministratorRequests.MAX_AGE.toMinutes()));
      }
      all.add(request);
      return all;
    }

    private static void change(Edits edits, String node, UnaryOperator<List<NodeRequest>> change) {
      edits.change(
          DocumentKey.requests(node),
          RequestsDocument.class,
          RequestsDocument.EMPTY,
          before -> new RequestsDocument(change.apply(before.requests())));
    }

    private SortedMap<String, Answer> answers(ClusterView view, Requester caller) {
      SortedMap<String, Answer> answers = new TreeMap<>();
      for (Stored stored : view.stored()) {
        if (stored.document() instanceof AnswersDocument document) {
          document.answers().stream()
              .filter(answer -> answer.request().equals(id(caller)))
              .forEach(answer -> answers.put(stored.key().node(), answer));
        }
      }
      return answers;
    }

    private static Map<Object, String> lines(SortedMap<String, Answer> answers, boolean done) {
      Map<Object, String> lines = new LinkedHashMap<>();
      answers.forEach((node, answer) -> {
        if (answer.done() == done) {
          lines.put(node, node + ": " + answer.text());
        }
      });
      return lines;
    }

    private String silent(SortedMap<String, Answer> answers, Duration timeout) {
      return "%s%s did not answer within %s: its JVM is paused or disconnected"
          .formatted(
              refusals(answers).stream().map(one -> one + "; ").collect(Collectors.joining()),
              nodes.stream()
                  .filter(node -> !answers.containsKey(node))
                  .collect(Collectors.joining(", ")),
              Durations.format(timeout));
    }

    /** Deletes the requests, and puts the command in the history if it has changed anything. */
    private Plan withdraw(ClusterView view, Requester caller) {
      Edits edits = new Edits(view);
      for (String node : nodes) {
        change(
            edits,
            node,
            open -> open.stream().filter(one -> !one.id().equals(id(caller))).toList());
      }
      // A repair must also work while the directives are damaged.
      boolean damaged =
          view.stored().stream()
              .anyMatch(one -> one.key().equals(DocumentKey.DIRECTIVES) && one.problem() != null);
      if (!edits.isEmpty()
          && !damaged
          && !asked.argument.equals("monitor")
          && answers(view, caller).values().stream().anyMatch(Answer::done)) {
        DirectivesDocument before =
            edits.get(DocumentKey.DIRECTIVES, DirectivesDocument.class, DirectivesDocument.EMPTY);
        List<CrashedStart> crashes = new ArrayList<>();
        List<String> ended = new ArrayList<>();
        for (CrashedStart crash : before.crashes()) {
          CrashedStart left = cleanedUp(crash, view);
          crashes.add(left);
          if (!left.equals(crash) && holdsBack(crash, view.now())) {
            ended.add(
                holdsBack(left, view.now())
                    ? "%s is now held back only on %s"
                        .formatted(crash.name(), String.join(", ", left.nodes()))
                    : crash.name() + " is not held back any more");
          }
        }
        edits.directives(all -> all.withCrashes(crashes).with(caller.note(view, deed())));
        return edits.plan(ended);
      }
      return edits.plan(List.of());
    }

    /** Returns what this request leaves of the deaths during a start. */
    private CrashedStart cleanedUp(CrashedStart crash, ClusterView view) {
      String name = crash.name();
      if (asked.kind != NodeRequest.Kind.CLEANUP
          || !(resources.isEmpty() || InstanceName.isOfAny(name, resources))) {
        return crash;
      }
      if (asked.node == null) {
        return crash.forgiven();
      }
      NodeState node = view.cib().nodes().get(asked.node);
      return crash.cleanedUpOn(asked.node, node != null && node.resource(name).pausesAfterDeath());
    }

    private static boolean holdsBack(CrashedStart crash, Instant now) {
      return crash.heldUntil(now) != null || crash.avoidedUntil(now) != null;
    }

    private String deed() {
      Callback.RunOpen open = Callback.RunOpen.of(asked.argument);
      if (open != null) {
        return "request for the " + open.runsOf(String.valueOf(resource()));
      }
      return "%s of %s%s"
          .formatted(
              asked.kind == NodeRequest.Kind.RUN
                  ? asked.argument
                  : asked.kind.name().toLowerCase(Locale.ROOT),
              Objects.requireNonNullElse(resource(), "all resources"),
              asked.node == null ? "" : " on " + asked.node);
    }

    private List<String> refusals(SortedMap<String, Answer> answers) {
      List<String> all = new ArrayList<>(refused);
      all.addAll(lines(answers, false).values());
      return all;
    }

    private Verb afterwards(SortedMap<String, Answer> answers) {
      List<String> all = refusals(answers);
      if (index + 1 < resources.size()) {
        return new Round(asked, nodes, resources, index + 1, all, last);
      }
      if (all.isEmpty()) {
        return last;
      }
      return (view, caller) -> {
        throw new HaException(String.join("; ", all));
      };
    }
  }
}
