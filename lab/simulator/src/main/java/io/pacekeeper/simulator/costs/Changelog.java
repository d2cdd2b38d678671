package io.pacekeeper.simulator.costs;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The releases and the sections of CHANGELOG.md. */
record Changelog(String text) {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d\\S*) \\| `(\\p{XDigit}+)` \\|");

  /** A row of the table of releases. */
  record Release(String name, String commit) {}

  /** Returns the releases, the newest first. */
  List<Release> releases() {
    return ROW.matcher(text).results().map(row -> new Release(row.group(1), row.group(2))).toList();
  }

  /** Returns the sections above that of a release, which are the newer ones. */
  String above(Release release) {
    Matcher heading =
        Pattern.compile("(?m)^## " + Pattern.quote(release.name) + "(?!\\S)").matcher(text);
    if (!heading.find()) {
      throw new Refusal(
          "CHANGELOG.md lists "
              + release.name
              + " without a section: add the heading '## "
              + release.name
              + "'.");
    }
    return text.substring(0, heading.start());
  }
}
