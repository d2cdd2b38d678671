package io.pacekeeper.core.policy.history;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.WorkingNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The fail counts on a node, and the time of each last failure. */
final class FailureAttributes {
  private static final String COUNT = "fail-count-";
  private static final String LAST = "last-failure-";
  private static final Pattern OPERATION = Pattern.compile(".+_[0-9]+");
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_:@%&~<>=,;/ -]*");

  private final List<Entry> entries;
  private final Map<String, Tally> exact = new HashMap<>();
  private final Map<String, Tally> anyInstance = new HashMap<>();

  /** A fail count and the time of the last failure. */
  record Tally(int count, long lastFailure) {
    static final Tally NONE = new Tally(0, 0);

    Tally plus(Tally other) {
      return new Tally(Score.add(count, other.count), Math.max(lastFailure, other.lastFailure));
    }
  }

  private record Entry(String resource, Tally tally) {}

  private FailureAttributes(List<Entry> entries) {
    this.entries = entries;
    for (Entry entry : entries) {
      exact.merge(entry.resource, entry.tally, Tally::plus);
      anyInstance.merge(FailCounts.withoutNumber(entry.resource), entry.tally, Tally::plus);
    }
  }

  /** Returns the failures on a node, which are known or among its attributes. */
  static FailureAttributes of(WorkingNode node) {
    List<Entry> entries = new ArrayList<>(0);
    node.failCounts().forEach((name, count) -> entries.add(new Entry(name, new Tally(count, 0))));
    node.attributes()
        .forEach((name, value) -> {
          if (name.startsWith(COUNT)) {
            Tally tally = new Tally(Words.score(value), 0);
            add(entries, name.substring(COUNT.length()), tally);
          } else if (name.startsWith(LAST)) {
            Long time = Words.leadingInteger(value);
            Tally tally = new Tally(0, time == null ? 0 : time);
            add(entries, name.substring(LAST.length()), tally);
          }
        });
    return new FailureAttributes(entries);
  }

  /** Attributes that name no operation are of versions before Pacemaker 2: they do not count. */
  private static void add(List<Entry> entries, String rest, Tally tally) {
    int hash = rest.indexOf('#');
    if (hash > 0 && OPERATION.matcher(rest.substring(hash + 1)).matches()) {
      entries.add(new Entry(rest.substring(0, hash), tally));
    }
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /**
   * Returns the fail count of a resource.
   *
   * @param asPattern whether the name is a regular expression, as in Pacemaker
   */
  Tally tally(String resource, boolean unique, boolean asPattern) {
    if (!asPattern || PLAIN.matcher(resource).matches()) {
      return (unique ? exact : anyInstance).getOrDefault(resource, Tally.NONE);
    }
    Tally tally = Tally.NONE;
    try {
      Pattern pattern = Pattern.compile(unique ? resource : "(?:" + resource + ")(:[0-9]+)?");
      for (Entry entry : entries) {
        if (pattern.matcher(entry.resource).matches()) {
          tally = tally.plus(entry.tally);
        }
      }
    } catch (PatternSyntaxException e) {
      return Tally.NONE;
    }
    return tally;
  }
}
