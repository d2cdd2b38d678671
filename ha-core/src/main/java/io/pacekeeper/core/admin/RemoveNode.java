package io.pacekeeper.core.admin;

import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.constraint.RuleLocation;
import io.pacekeeper.core.constraint.RuleText;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.policy.working.Discovery;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Removes a node from the list and deletes its documents in one transaction, once nothing can run
 * there. The lease and the election record are left to the DC, which knows when it is safe to
 * delete them.
 *
 * @param force whether to remove it even if a request to fence its host is pending
 */
public record RemoveNode(String node, boolean force) implements Verb {
  @Override
  public Plan plan(ClusterView view, Requester caller) {
    if (ClusterLookup.stored(view, DocumentKey.CONFIG) == null) {
      throw Refusals.notPossible(node + " was not deleted: the cluster is not set up");
    }
    requireGone(view);
    ChangeNote note = caller.note(view, "node delete " + node + lastDeath(view));
    Edits edits = new Edits(view);
    edits.config(config -> without(config, view, note));
    edits.directives(all -> MoveConstraints.without(all, this::isOnNode, note));
    List<Transaction.Step> steps = new ArrayList<>(edits.plan(List.of()).writes());
    steps.addAll(deletions(node, key -> ClusterLookup.stored(view, key)));
    return Plan.writing(steps, List.of(node + ": deleted"));
  }

  /** The reason of a halt is in the fencing history, which is deleted. So the note keeps it. */
  private String lastDeath(ClusterView view) {
    return Optional.ofNullable(
            ClusterLookup.readable(view, DocumentKey.fencing(node), FencingDocument.class))
        .flatMap(FencingDocument::lastExplainedDeath)
        .map(death -> ", " + death.deathReport())
        .orElse("");
  }

  private void requireGone(ClusterView view) {
    NodeState state = view.cib().nodes().get(node);
    if (state != null && state.membership() != NodeState.Membership.OFFLINE) {
      throw Refusals.notPossible(
          state.membership() == NodeState.Membership.UNCLEAN
              ? "%s was not deleted: it is unclean; check that nothing runs there, run pk fence confirm %1$s and try again"
                  .formatted(node)
              : node + " was not deleted: it takes part; stop it and try again");
    }
    FencingDocument fencing =
        ClusterLookup.readable(view, DocumentKey.fencing(node), FencingDocument.class);
    // A request for the process of an offline node is only a precaution.
    if (fencing != null
        && fencing.request() != null
        && fencing.request().scope() == FencingDocument.Scope.HOST
        && !force) {
      throw Refusals.notPossible(
          "%s was not deleted: %s has requested to fence it; wait for that, cancel it with pk fence withdraw %s, or use --force"
              .formatted(node, fencing.request().by(), node));
    }
  }

  private ConfigDocument without(ConfigDocument config, ClusterView view, ChangeNote note) {
    TreeMap<String, Participation> participation = new TreeMap<>(config.participation());
    // What was kept for the JVMs of nodes that were removed earlier ends with those JVMs.
    participation.keySet().removeIf(name -> !config.admits(name) && waiting(view, name) == null);
    HostDocument waiting = waiting(view, node);
    if (waiting == null) {
      participation.remove(node);
    } else {
      // This keeps the JVM from rejoining an open cluster, and shows that it waits on purpose.
      Participation.Wish stop =
          new Participation.Wish(false, waiting.process(), note.by(), note.at());
      participation.put(node, config.participation(node).withWish(stop));
    }
    ConfigDocument next =
        withoutExtendedLocations(config)
            .withParticipation(participation)
            .withConstraints(config.constraints().stream().filter(one -> !isOnNode(one)).toList())
            .with(note);
    if (config.nodes() == null) {
      return next;
    }
    TreeMap<String, Integer> others = new TreeMap<>(config.nodes());
    others.remove(node);
    return next.withNodes(others);
  }

  private static @Nullable HostDocument waiting(ClusterView view, String name) {
    return ClusterLookup.readable(view, DocumentKey.host(name), HostDocument.class);
  }

  private ConfigDocument withoutExtendedLocations(ConfigDocument config) {
    ConfigDocument next = config;
    for (String holder : config.overrides().keySet()) {
      Map<String, String> settings = Objects.requireNonNull(config.overrides().get(holder));
      for (String name : extendedLocations(settings)) {
        next = GroupSettings.of(next).withOverrides(List.of(holder), Map.of(name, ""));
      }
    }
    return next;
  }

  /** The last exclusive location stays: without it every node could run the resource. */
  private List<String> extendedLocations(Map<String, String> settings) {
    Map<String, Discovery> own = new HashMap<>();
    List<Discovery> others = new ArrayList<>();
    settings.forEach((name, value) -> {
      if (ExtendedConstraint.orNull(name, value) instanceof RuleLocation one) {
        if (RuleText.format(one.rule()).equals(RuleText.NODE_NAME + " eq " + node)) {
          own.put(name, one.discovery());
        } else {
          others.add(one.discovery());
        }
      }
    });
    own.values().removeIf(one -> one == Discovery.EXCLUSIVE && !others.contains(one));
    return List.copyOf(own.keySet());
  }

  private boolean isOnNode(ResourceLocation location) {
    return node.equals(location.location().node());
  }

  /**
   * Returns the steps that delete a node's documents if its lease is unchanged; none if it has
   * none.
   */
  public static List<Transaction.Step> deletions(
      String node, Function<DocumentKey, @Nullable Stored> read) {
    List<Transaction.Step> steps = new ArrayList<>();
    for (DocumentKey.Kind kind : DocumentKey.Kind.TRACES) {
      Stored trace = read.apply(new DocumentKey(kind, node));
      if (trace != null
          && trace.document() instanceof FencingDocument fencing
          && fencing.switching() != null) {
        // The mark keeps the node out until its host has been switched. The DC deletes the rest.
        steps.add(Transaction.write(trace.key(), trace, fencing.withdrawn()));
      } else if (trace != null) {
        steps.add(new Transaction.Delete(trace.key(), trace.version()));
      }
    }
    Stored lease = read.apply(DocumentKey.lease(node));
    if (lease != null && !steps.isEmpty()) {
      steps.add(0, new Transaction.Check(lease.key(), lease.version()));
    }
    return steps;
  }
}
