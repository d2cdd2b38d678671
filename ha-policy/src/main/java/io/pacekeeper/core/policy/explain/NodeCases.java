package io.pacekeeper.core.policy.explain;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.explain.Verdict.Excluded;
import io.pacekeeper.core.policy.explain.Verdict.Here;
import io.pacekeeper.core.policy.explain.Verdict.Outcome;
import io.pacekeeper.core.policy.explain.Verdict.PassedOver;
import io.pacekeeper.core.policy.explain.Verdict.Promotion;
import io.pacekeeper.core.policy.explain.Verdict.Term;
import io.pacekeeper.core.policy.working.Choice;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.PlacementStrategy;
import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.Reason.Kind;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explains for each node why a resource runs there or not, from the reasons that the engine
 * recorded.
 */
public final class NodeCases {
  private final WorkingSet working;
  private final Reasons reasons;
  private final Phrases phrases;
  private final Wording wording;
  private final Waits waits;
  private final Parts parts;

  private NodeCases(
      WorkingSet working, Reasons reasons, Phrases phrases, WorkingResource resource) {
    this.working = working;
    this.reasons = reasons;
    this.phrases = phrases;
    this.wording = new Wording(working, phrases);
    this.waits = new Waits(working, phrases);
    this.parts = Parts.of(resource);
  }

  /**
   * Returns the cases of a resource that has been decided about, while reasons were written down.
   *
   * @param resource a primitive, a group, of which the first member counts, or a clone
   */
  public static NodeCases of(
      WorkingSet working, Reasons reasons, Phrases phrases, WorkingResource resource) {
    return new NodeCases(working, reasons, phrases, resource);
  }

  /** Returns the explanation of each node, the most relevant first. */
  public List<Verdict> all() {
    if (parts.leads().isEmpty()) {
      return List.of();
    }
    Comparator<Verdict> order =
        Comparator.<Verdict, Boolean>comparing(node -> !node.isHere())
            .thenComparing(Comparator.comparingInt(Verdict::score).reversed())
            .thenComparing(Verdict::node);
    return working.nodes().stream().map(this::of).sorted(order).toList();
  }

  /** Returns what the resource waits for on its node, or null if it does not wait. */
  public @Nullable Cause waiting() {
    for (WorkingPrimitive part : parts.placed()) {
      Cause cause = waits.start(part);
      if (cause != null) {
        return cause;
      }
    }
    return null;
  }

  /** Returns what a stop of the resource waits for, or null if nothing prevents it. */
  public @Nullable Cause stopWaits() {
    for (WorkingPrimitive part : parts.leads()) {
      Cause cause = waits.stop(part);
      if (cause != null) {
        return cause;
      }
    }
    return null;
  }

  /** Returns what has to change before any node can run the resource. */
  public Remedy remedy() {
    if (working.nodes().isEmpty() || parts.leads().isEmpty()) {
      return new Remedy.Text("start a node");
    }
    List<Set<Remedy>> remedies = new ArrayList<>();
    int offline = 0;
    for (WorkingNode node : working.nodes()) {
      Set<Remedy> remedy = remedies(parts.forCase(node), node);
      // List the advice to start an offline node before the advice to change a constraint, because
      // the constraint probably exists for a reason.
      boolean onlyOffline = !node.online() && remedy.size() == 1;
      remedies.add(onlyOffline ? offline++ : remedies.size(), remedy);
    }
    Set<Remedy> everywhere = new LinkedHashSet<>(remedies.get(0));
    remedies.forEach(everywhere::retainAll);
    remedies.forEach(remedy -> remedy.removeAll(everywhere));
    if (working.options().stopAll()) {
      everywhere.add(new Remedy.Text("set stop-all-resources to false"));
    }
    Remedy all = everywhere.isEmpty() ? null : Remedy.joined(" and ", everywhere);
    if (remedies.stream().anyMatch(Set::isEmpty)) {
      return all == null ? new Remedy.Text("look at what it is tied to") : all;
    }
    Remedy one =
        Remedy.oneOf(remedies.stream().map(remedy -> Remedy.joined(" and ", remedy)).toList());
    return all == null ? one : Remedy.all(List.of(all, one));
  }

  /** Returns why a node cannot run the resource, as a clause that follows the node's name. */
  public String whyNot(String name) {
    WorkingNode node = working.nodeByName(name);
    if (node == null || parts.leads().isEmpty()) {
      return "cannot run it";
    }
    WorkingPrimitive part = parts.forCase(node);
    List<Cause> causes = exclusions(part, node);
    Colocation unpartnered = reasons.unpartnered(part);
    if (causes.isEmpty() && unpartnered != null) {
      causes =
          List.of(
              new Cause(
                  phrases.name(unpartnered.primary())
                      + " is not there"
                      + phrases.reference(unpartnered.id())));
    }
    if (!causes.isEmpty()) {
      return new Excluded(causes).words();
    }
    if (score(part, node) >= 0) {
      return "cannot run all that belongs to it";
    }
    return "has a score below 0"
        + reasons(part, node).stream()
            .filter(reason -> reason.score() < 0)
            .map(reason -> wording.of(reason, part, node).words())
            .distinct()
            .collect(Collectors.joining("; ", ": ", ""));
  }

  private Verdict of(WorkingNode node) {
    WorkingPrimitive part = parts.forCase(node);
    List<Term> terms = new ArrayList<>();
    Cause obstacle = phrases.obstacle(node);
    for (Reason reason : reasons(part, node)) {
      add(terms, wording.of(reason, part, node), reason.score());
    }
    if (obstacle != null) {
      add(terms, obstacle, -Score.INFINITY);
    }
    return new Verdict(
        node.name(),
        terms,
        score(part, node),
        outcome(part, node),
        remedy(part, node),
        promotion(node));
  }

  /**
   * Returns what added to a score, without what only repeats something else; that a clone as a
   * whole cannot be somewhere is replaced by why it cannot.
   */
  private List<Reason> reasons(WorkingPrimitive part, WorkingNode node) {
    List<Reason> all = reasons.of(part, node.index());
    boolean obstacle = phrases.obstacle(node) != null;
    boolean banned =
        all.stream().anyMatch(one -> one.score() <= -Score.INFINITY && one.kind() != Kind.CLONE);
    List<Reason> telling = new ArrayList<>();
    for (Reason reason : all) {
      if (reason.kind() == Kind.CLONE && parts.whole() != null) {
        if (!banned) {
          telling.add(ofClone(reason, parts.whole(), node));
        }
      } else if (reason.kind() != Kind.NODE || !obstacle) {
        telling.add(reason);
      }
    }
    telling.removeIf(reason -> phrases.isGuess(reason, part, node));
    return telling;
  }

  private Reason ofClone(Reason otherwise, WorkingClone clone, WorkingNode node) {
    return reasons.of(clone, node.index()).stream()
        .filter(reason -> reason.score() < 0)
        .min(Comparator.comparingInt(Reason::score))
        .map(one -> new Reason(one.kind(), one.detail(), one.other(), otherwise.score()))
        .orElse(otherwise);
  }

  /** Adds a term, unless it repeats the last one. */
  private static void add(List<Term> terms, Cause cause, int score) {
    Term last = terms.isEmpty() ? null : terms.getLast();
    if (last == null || !last.cause().words().equals(cause.words())) {
      terms.add(new Term(cause, score));
    } else if (Math.abs(score) < Score.INFINITY) {
      terms.set(terms.size() - 1, new Term(cause, Score.add(last.score(), score)));
    } else if (last.score() != score) {
      terms.add(new Term(cause, score));
    }
  }

  private int score(WorkingPrimitive part, WorkingNode node) {
    return phrases.obstacle(node) == null ? part.allowed().score(node.index()) : -Score.INFINITY;
  }

  private Outcome outcome(WorkingPrimitive part, WorkingNode node) {
    if (part.assigned() == node) {
      return new Here((part.managed() ? "chosen" : "left alone here") + which(node) + waits(part));
    }
    if (!part.managed()) {
      return new PassedOver("not considered: it is left alone");
    }
    if (working.options().stopAll()) {
      return new PassedOver("not considered: stop-all-resources is on");
    }
    return score(part, node) < 0 ? excluded(part, node) : new PassedOver(whyPassedOver(part, node));
  }

  private String whyPassedOver(WorkingPrimitive part, WorkingNode node) {
    Colocation unpartnered = reasons.unpartnered(part);
    if (unpartnered != null) {
      return "nothing that it has to be with is there: "
          + phrases.name(unpartnered.primary())
          + phrases.reference(unpartnered.id());
    }
    Choice choice = reasons.choice(part);
    if (choice == null) {
      return "not considered";
    }
    WorkingNode target = part.assigned();
    if (target == null) {
      return choice.chosen() == node
          ? "given up: what it has to be with cannot run there"
          : "not chosen";
    }
    return comparison(part, node, target, choice);
  }

  /** Names the instances on a node, if they are distinguishable. */
  private String which(WorkingNode node) {
    WorkingClone clone = parts.whole();
    if (clone == null || clone.anonymous()) {
      return "";
    }
    if (clone.sharded()) {
      return " for " + shards(clone, node);
    }
    return parts.on(node).stream()
        .map(part -> Parts.instance(part).id())
        .sorted()
        .collect(Collectors.joining(", ", " for ", ""));
  }

  private static String shards(WorkingClone clone, WorkingNode node) {
    int count = clone.allowed().count(node.index());
    return count + (count == 1 ? " shard" : " shards");
  }

  private String waits(WorkingPrimitive part) {
    Cause cause = waits.start(part);
    return cause == null ? "" : ", and waits " + cause.words();
  }

  private Outcome excluded(WorkingPrimitive part, WorkingNode node) {
    Cause obstacle = phrases.obstacle(node);
    List<Reason> all = reasons(part, node);
    if (obstacle == null && all.stream().anyMatch(reason -> reason.kind() == Kind.CLONE_MAX)) {
      return new PassedOver("not needed: all instances have a node");
    }
    List<Cause> causes = exclusions(part, node);
    return new Excluded(causes.isEmpty() ? List.of(new Cause("the score is below 0")) : causes);
  }

  /** Returns all reasons that exclude a node. Of those that read alike, the first counts. */
  private List<Cause> exclusions(WorkingPrimitive part, WorkingNode node) {
    Cause obstacle = phrases.obstacle(node);
    Map<String, Cause> causes = new LinkedHashMap<>();
    if (obstacle != null) {
      causes.put(obstacle.words(), obstacle);
    }
    for (Reason reason : reasons(part, node)) {
      if (reason.score() <= -Score.INFINITY && (obstacle == null || !isTie(reason))) {
        Cause cause = wording.of(reason, part, node);
        causes.putIfAbsent(cause.words(), cause);
      }
    }
    return List.copyOf(causes.values());
  }

  /** Returns whether the reason only repeats that another resource cannot run on this node. */
  private static boolean isTie(Reason reason) {
    return reason.kind() == Kind.WITH || reason.kind() == Kind.WANTED_BY;
  }

  /** Compares the chosen node with this one. */
  private String comparison(
      WorkingPrimitive part, WorkingNode node, WorkingNode target, Choice choice) {
    String best = target.name();
    int score = score(part, node);
    if (part.top().isUnreadyFor(part, node) && !part.top().isUnreadyFor(part, target)) {
      return "has a failed instance of a clone that it starts after";
    }
    if (part.top() instanceof WorkingClone clone
        && clone.sharded()
        && score(part, target) < Score.INFINITY) {
      return "is to have %s, and %s %s".formatted(shards(clone, node), best, shards(clone, target));
    }
    if (score != score(part, target)) {
      return score < score(part, target)
          ? "has a lower score than " + best
          : "was not chosen when " + best + " was";
    }
    boolean stays = target == choice.current();
    if (stays && score > 0) {
      return "has no higher score than " + best + ", where it is";
    }
    if (working.options().placementStrategy() == PlacementStrategy.BALANCED) {
      return "has as high a score, but no more capacity left than " + best;
    }
    int[] counts = choice.counts();
    if (counts[node.index()] != counts[target.index()]) {
      return "has as high a score, but more resources (%s, and %s has %s)"
          .formatted(counts[node.index()], best, counts[target.index()]);
    }
    return stays
        ? "is as good as " + best + ", where it is"
        : "is as good as " + best + ", which comes first by name";
  }

  private List<Remedy> remedy(WorkingPrimitive part, WorkingNode node) {
    if (part.assigned() == node) {
      Cause cause = waits.start(part);
      return cause == null || cause.remedy() == null ? List.of() : List.of(cause.remedy());
    }
    return !part.managed() || working.options().stopAll()
        ? List.of()
        : List.copyOf(remedies(part, node));
  }

  private Set<Remedy> remedies(WorkingPrimitive part, WorkingNode node) {
    Set<Remedy> remedies = new LinkedHashSet<>();
    Cause obstacle = phrases.obstacle(node);
    if (obstacle != null && obstacle.remedy() != null) {
      remedies.add(obstacle.remedy());
    }
    List<Reason> all = reasons(part, node);
    boolean banned = all.stream().anyMatch(reason -> reason.score() <= -Score.INFINITY);
    int own = part.allowed().score(node.index());
    for (Reason reason : all) {
      Remedy remedy = wording.of(reason, part, node).remedy();
      boolean counts = banned ? reason.score() <= -Score.INFINITY : own < 0 && reason.score() < 0;
      if (counts && remedy != null && (obstacle == null || !isTie(reason))) {
        remedies.add(remedy);
      }
    }
    if (banned || obstacle != null || !remedies.isEmpty()) {
      return remedies;
    }
    WorkingNode target = part.assigned();
    Colocation unpartnered = reasons.unpartnered(part);
    if (own < 0) {
      remedies.add(new Remedy.Text("a location with a score of at least " + -own));
    } else if (target != null
        && part.top().isUnreadyFor(part, node)
        && !part.top().isUnreadyFor(part, target)) {
      remedies.add(new Remedy.Text("have that clone run there"));
    } else if (target != null && part.top() instanceof WorkingClone clone && clone.sharded()) {
      remedies.add(
          new Remedy.Text(
              parts.whole() == null
                  ? "move " + phrases.name(part) + " there"
                  : "rebalance, or move a shard there"));
    } else if (target != null) {
      remedies.addAll(toBeat(part, target, own));
    } else if (unpartnered != null) {
      remedies.add(new Remedy.Text("have " + phrases.name(unpartnered.primary()) + " run there"));
    }
    return remedies;
  }

  /** Returns what would make this node win over the chosen one. */
  private Set<Remedy> toBeat(WorkingPrimitive part, WorkingNode target, int own) {
    int best = part.allowed().score(target.index());
    if (best < Score.INFINITY) {
      return Set.of(new Remedy.Text("a location with a score above " + Math.max(0, best - own)));
    }
    Set<Remedy> ties = new LinkedHashSet<>();
    for (Reason reason : reasons.of(part, target.index())) {
      if (reason.score() >= Score.INFINITY) {
        Cause cause = wording.of(reason, part, target);
        ties.add(
            reason.kind() == Kind.LOCATION && cause.remedy() != null
                ? cause.remedy()
                : new Remedy.Text("an end of '" + cause.words() + "' on " + target.name()));
      }
    }
    return ties;
  }

  private @Nullable Promotion promotion(WorkingNode node) {
    WorkingClone clone = parts.whole();
    List<WorkingPrimitive> there = parts.on(node);
    if (clone == null || !clone.promotable() || there.isEmpty()) {
      return null;
    }
    WorkingPrimitive part = there.get(0);
    for (WorkingPrimitive other : there) {
      part = Parts.instance(other).sortIndex() > Parts.instance(part).sortIndex() ? other : part;
    }
    return new PromotionCases(clone, reasons, phrases, wording, waits).of(part, node);
  }
}
