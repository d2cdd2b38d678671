package io.pacekeeper.core.document;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.document.OrdersDocument.Peer;
import io.pacekeeper.core.document.OrdersDocument.Planned;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * One change of a clone as external agents see it, such as a whole switchover. They tell a
 * switchover from a failover or a restart by these lists, so the lists outlast each single step.
 *
 * @param active the instances that were active when it began
 * @param steps all its operations, also those that are done
 */
public record CloneTransition(List<Peer> active, List<Planned> steps) {
  public CloneTransition {
    active = List.copyOf(active);
    steps =
        steps.stream()
            .distinct()
            .sorted(
                Comparator.comparing(Planned::operation)
                    .thenComparing(Planned::node)
                    .thenComparing(Planned::name))
            .toList();
  }

  /** Returns the transition that has led from these instances to those. */
  public static CloneTransition between(List<Peer> before, List<Peer> now) {
    List<Planned> steps = new ArrayList<>();
    steps.addAll(only(before, now, Peer::promotion, Operation.DEMOTE));
    steps.addAll(only(before, now, Peer::token, Operation.STOP));
    steps.addAll(only(now, before, Peer::token, Operation.START));
    steps.addAll(only(now, before, Peer::promotion, Operation.PROMOTE));
    return new CloneTransition(before, steps);
  }

  private static List<Planned> only(
      List<Peer> these, List<Peer> notThose, ToLongFunction<Peer> token, Operation operation) {
    Set<Peer> others =
        notThose.stream().map(peer -> identity(peer, token)).collect(Collectors.toSet());
    return these.stream()
        .filter(peer -> token.applyAsLong(peer) != 0 && !others.contains(identity(peer, token)))
        .map(peer -> new Planned(operation, peer.name(), peer.node()))
        .toList();
  }

  private static Peer identity(Peer peer, ToLongFunction<Peer> token) {
    return new Peer(peer.name(), peer.node(), peer.token(), token.applyAsLong(peer));
  }

  /** Returns what has happened since it began, planned or not, if these instances are active. */
  public List<Planned> done(List<Peer> now) {
    return between(active, now).steps();
  }

  /** Returns the steps that are not done if these instances are active. */
  public List<Planned> open(List<Peer> now) {
    Set<Planned> done = Set.copyOf(done(now));
    return steps.stream().filter(step -> !done.contains(step)).toList();
  }

  /** Returns the steps with this operation. */
  public List<Planned> stepsOf(Operation operation) {
    return steps.stream().filter(step -> step.operation() == operation).toList();
  }
}
