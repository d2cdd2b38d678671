package io.pacekeeper.cli.resource;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.Interruption;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Model.CommandSpec;

/**
 * A move that a command waits for.
 *
 * @param resource the resource or group, as the user named it
 */
record AwaitedMove(CommandSpec spec, String resource) {
  /** How much longer the constraint lasts if the command dies and cannot remove it. */
  static final Duration GRACE = Duration.ofMinutes(1);

  static boolean isOn(ClusterView view, List<String> members, String to) {
    return members.stream().allMatch(member -> ResourceProgress.isOnlyOn(view, member, to));
  }

  static boolean arrives(ResourceProgress waiting, List<String> moving, String to, Duration limit)
      throws InterruptedException {
    return waiting.await(
        moving,
        limit,
        view -> {
          moving.forEach(member -> waiting.requireNoFailedStart(view, member, to));
          return isOn(view, moving, to);
        });
  }

  void moveAndForget(
      ZooKeeperClusterClient client,
      ResourceProgress waiting,
      ResourceLocation location,
      List<String> moving,
      Duration limit,
      ChangeNote note)
      throws InterruptedException {
    String to = String.valueOf(location.location().node());
    boolean arrived;
    try {
      MoveConstraints.put(client, location, note);
      arrived = arrives(waiting, moving, to, limit);
    } catch (InterruptedException | RuntimeException e) {
      boolean interrupted = Interruption.isRequested();
      undo(client, location, to, "taken back");
      if (interrupted) {
        throw new HaException(
            "interrupted: the move of %s to %s was undone".formatted(resource, to), e);
      }
      throw e;
    }
    undo(client, location, to, arrived ? "done" : "taken back");
    if (!arrived) {
      throw late(to, limit, "the move was undone");
    }
  }

  private void undo(
      ZooKeeperClusterClient client, ResourceLocation location, String to, String how) {
    try {
      MoveConstraints.takeBack(
          client,
          location,
          CommandAuthor.note(spec, "move of %s to %s: %s".formatted(resource, to, how)));
    } catch (HaException e) {
      throw new HaException(
          "%s; the constraint %s stays until %s: remove it with pk resource clear %s"
              .formatted(
                  e.getMessage(),
                  location.id(),
                  DisplayText.time(Objects.requireNonNull(location.until())),
                  resource),
          e);
    }
  }

  HaException late(String to, Duration limit, String outcome) {
    return new HaException(
        "%s is not on %s after %s ms; %s; to see why, run pk resource explain %s"
            .formatted(resource, to, limit.toMillis(), outcome, resource));
  }
}
