package io.pacekeeper.core.release;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Says for the history what has changed in the declarations in force. */
public final class ReleaseNote {
  private ReleaseNote() {}

  public static String of(Map<String, Application> before, Map<String, Application> after) {
    List<String> notes = new ArrayList<>();
    Application nothing = new Application(1, ImmutableSortedMap.of());
    for (String name : new TreeSet<>(Sets.union(before.keySet(), after.keySet()))) {
      if (!Objects.equals(before.get(name), after.get(name))) {
        Application next = after.get(name);
        notes.add(
            "application %s: %s"
                .formatted(
                    name,
                    next == null
                        ? "removed"
                        : changes(
                            new Release(name, before.getOrDefault(name, nothing)),
                            new Release(name, next))));
      }
    }
    return String.join("; ", notes);
  }

  private static String changes(Release before, Release after) {
    List<String> changes = new ArrayList<>();
    if (before.version() != after.version()) {
      changes.add("version " + after.version());
    }
    MapDifference<String, Object> parts = Maps.difference(parts(before), parts(after));
    Set<String> wasWithheld = before.declared().withheld();
    Set<String> isWithheld = after.declared().withheld();
    add(changes, "adds", parts.entriesOnlyOnRight().keySet());
    add(changes, "changes", parts.entriesDiffering().keySet());
    add(changes, "drops", parts.entriesOnlyOnLeft().keySet());
    MapDifference<String, String> refusals =
        Maps.difference(before.declared().refused(), after.declared().refused());
    add(
        changes,
        "refuses",
        Sets.union(refusals.entriesOnlyOnRight().keySet(), refusals.entriesDiffering().keySet()));
    add(changes, "no longer refuses", refusals.entriesOnlyOnLeft().keySet());
    add(changes, "holds back", Sets.difference(isWithheld, wasWithheld));
    add(
        changes,
        "resumes",
        Sets.intersection(Sets.difference(wasWithheld, isWithheld), after.services().keySet()));
    return String.join("; ", changes);
  }

  private static Map<String, Object> parts(Release release) {
    Map<String, Object> parts = new TreeMap<>(release.services());
    release.groups().keySet().forEach(name -> parts.put("group " + name, name));
    Application declared = release.declared();
    declared.properties().forEach((name, value) -> parts.put("property " + name, value));
    if (!declared.fencing().isEmpty()) {
      parts.put("fencing devices", declared.fencing());
    }
    return parts;
  }

  private static void add(List<String> changes, String verb, Set<String> names) {
    if (!names.isEmpty()) {
      changes.add(verb + " " + Differences.list(names));
    }
  }
}
