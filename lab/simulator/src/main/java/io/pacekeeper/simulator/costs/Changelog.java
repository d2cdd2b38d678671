package io.pacekeeper.simulator.costs;

import java.util.List;
import java.util.regex.Pattern;

/** The table of releases in CHANGELOG.md. */
record Changelog(String text) {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| (\\d\\S*) \\| `(\\p{XDigit}+)` \\|");

  /** A row of the table of releases. */
  record Release(String name, String commit) {}

  /** Returns the releases, the newest first. */
  List<Release> releases() {
    return ROW.matcher(text).results().map(row -> new Release(row.group(1), row.group(2))).toList();
  }

  /** Returns the names of the releases, the newest first. */
  List<String> names() {
    return releases().stream().map(Release::name).toList();
  }
}
