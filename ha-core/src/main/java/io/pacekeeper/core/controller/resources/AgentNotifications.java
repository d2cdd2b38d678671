package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.Notification;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.document.CloneTransition;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.OrdersDocument.Peer;
import io.pacekeeper.core.document.OrdersDocument.Planned;
import java.util.List;
import java.util.Objects;

/**
 * Turns the difference between two views of a clone into the notifications of an external agent.
 */
final class AgentNotifications {
  private AgentNotifications() {}

  /** Returns what has happened, and then what is about to happen, each with its transition. */
  static List<Callback.Notify> between(CloneView told, CloneView now) {
    List<Peer> before = told.active().stream().map(peer -> asFound(peer, now)).toList();
    CloneTransition happened = CloneTransition.between(before, now.active());
    // Agents note the lists before an operation, so they have to hear of new ones.
    boolean sameLists = Objects.equals(told.transition(), now.transition());
    return CloneChanges.between(new CloneView(before, sameLists ? told.planned() : List.of()), now)
        .stream()
        .map(news ->
            new Callback.Notify(
                news,
                news.when() == Notification.When.BEFORE
                    ? now.lists()
                    : after(news.operation(), told.lists(), happened, now)))
        .toList();
  }

  /** An instance that a new JVM has taken over has other tokens, but has not restarted. */
  private static Peer asFound(Peer peer, CloneView now) {
    boolean found =
        now.active().stream()
            .anyMatch(one ->
                one.token() == LocalResource.FOUND
                    && one.node().equals(peer.node())
                    && one.name().equals(peer.name())
                    && one.promotion() <= LocalResource.FOUND);
    return found
        ? new Peer(
            peer.name(),
            peer.node(),
            LocalResource.FOUND,
            Math.min(peer.promotion(), LocalResource.FOUND))
        : peer;
  }

  private static CloneTransition after(
      Operation operation, CloneTransition announced, CloneTransition happened, CloneView now) {
    if (!announced.steps().containsAll(happened.stepsOf(operation))) {
      return happened;
    }
    // Instances that start side by side are reported one by one.
    List<Planned> open = announced.open(now.active());
    return new CloneTransition(
        announced.active(),
        announced.steps().stream()
            .filter(step ->
                step.operation() != operation
                    || !open.contains(step)
                    || happened.steps().contains(step))
            .toList());
  }
}
