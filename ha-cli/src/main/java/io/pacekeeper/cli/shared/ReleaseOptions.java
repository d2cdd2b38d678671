package io.pacekeeper.cli.shared;

import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.EndClaims;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select whose claims end. */
public final class ReleaseOptions {
  @Option(
      names = "--owner",
      paramLabel = "NAME",
      description = "Whose request to end; by default yours.")
  private @Nullable String owner;

  @Option(names = "--everybody", description = "Ends everybody's requests.")
  private boolean everybody;

  /** Returns the verb that ends claims to a state. */
  public EndClaims verb(Claimable state, List<String> names) {
    return new EndClaims(state, names, owner, everybody);
  }
}
