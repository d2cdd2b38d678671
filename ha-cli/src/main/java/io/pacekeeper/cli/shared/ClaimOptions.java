package io.pacekeeper.cli.shared;

import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.Claimable;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a claim: its owner, reason and duration. */
public final class ClaimOptions {
  @Option(
      names = "--owner",
      paramLabel = "NAME",
      description = "Who wants this; by default you. It lasts until no owner wants it any more.")
  private @Nullable String owner;

  @Option(names = "--reason", paramLabel = "TEXT", description = "The reason, shown to others.")
  private @Nullable String reason;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      description =
          "How long, such as 30m or 2h; then it ends by itself. By default it does not end.")
  private @Nullable String duration;

  /** Returns the verb that claims a state. */
  public AddClaim verb(Claimable state, List<String> names) {
    Duration length = duration == null ? null : CommandInput.duration("--for", duration);
    return new AddClaim(state, names, owner, reason == null ? "" : reason, length);
  }
}
