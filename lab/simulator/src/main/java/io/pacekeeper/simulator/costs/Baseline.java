package io.pacekeeper.simulator.costs;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The release or commit with which the working tree is compared. */
record Baseline(String name, String commit) {
  /** Finds a release of the changelog or a commit, or without a name the newest release. */
  static Baseline find(@Nullable String name, Changelog changelog, Git git)
      throws IOException, InterruptedException {
    for (Changelog.Release release : changelog.releases()) {
      if (name == null || name.equals(release.name())) {
        String commit =
            git.commit(release.commit())
                .orElseThrow(() ->
                    new Refusal(
                        "This checkout lacks commit "
                            + release.commit()
                            + " of "
                            + release.name()
                            + ": get the whole history with git fetch --unshallow."));
        return new Baseline(release.name(), commit);
      }
    }
    if (name == null) {
      throw new Refusal("CHANGELOG.md lists no release: name a commit.");
    }
    return new Baseline(
        name,
        git.commit(name)
            .orElseThrow(() ->
                new Refusal(
                    "'"
                        + name
                        + "' is neither a release nor a commit: give a release from the table in CHANGELOG.md, or a commit such as HEAD.")));
  }

  /**
   * Returns the accepted regressions that are newer than this baseline build.
   *
   * @param text the content of {@link Trades#FILE}
   */
  Trades tradesSince(String text, Changelog changelog, Git git)
      throws IOException, InterruptedException {
    List<String> newer = new ArrayList<>();
    for (Changelog.Release release : changelog.releases()) {
      if (!git.isMissingFrom(release.commit(), commit)) {
        break;
      }
      newer.add(release.name());
    }
    return Trades.namedIn(text, changelog.names(), newer);
  }
}
