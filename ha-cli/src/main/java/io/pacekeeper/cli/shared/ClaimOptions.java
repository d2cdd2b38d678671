package io.pacekeeper.cli.shared;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.Claim;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Who wants something, why, and for how long. */
public final class ClaimOptions {
  private static final int LONGEST_OWNER = 64;
  private static final int LONGEST_REASON = 200;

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

  /** Returns the claim, which begins now. */
  public Claim claim() {
    Instant now = Instant.now();
    Duration length = duration == null ? null : CommandInput.duration("--for", duration);
    return new Claim(
        owner(owner),
        text("reason", reason == null ? "" : reason, LONGEST_REASON),
        now,
        length == null ? null : now.plus(length));
  }

  /** Returns the owner that was named; by default the user. */
  static String owner(@Nullable String named) {
    String owner = text("owner", named == null ? CommandAuthor.name() : named, LONGEST_OWNER);
    if (owner.isBlank()) {
      throw new HaException("the owner's name must not be empty");
    }
    return owner;
  }

  private static String text(String what, String text, int longest) {
    if (text.length() > longest || text.chars().anyMatch(Character::isISOControl)) {
      throw new HaException(
          "--%s takes one line of at most %s characters, not %s"
              .formatted(what, longest, text.length()));
    }
    return text;
  }
}
