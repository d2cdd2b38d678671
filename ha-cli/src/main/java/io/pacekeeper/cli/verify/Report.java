package io.pacekeeper.cli.verify;

import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.verify.Finding.Result;
import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.StatusJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The findings about a cluster, the worst first, as text, JSON and an exit status. */
final class Report {
  /** The exit status if no problem was found, but a check could not be made. */
  static final int INCOMPLETE = 3;

  /** The exit status if a problem was found. */
  static final int PROBLEMS = 4;

  private static final int SCHEMA = 1;

  /** How many subjects of a finding the text names. JSON has all. */
  private static final int MAX_NAMED = 5;

  private final String cluster;
  private final List<Finding> findings = new ArrayList<>();

  /** Creates a report in which findings that differ only in their subjects are one. */
  Report(String cluster, List<Finding> all) {
    this.cluster = cluster;
    Map<Finding, List<String>> subjects = new LinkedHashMap<>();
    for (Finding finding : all) {
      subjects
          .computeIfAbsent(finding.about(List.of()), first -> new ArrayList<>())
          .addAll(finding.subjects());
    }
    subjects.forEach((finding, names) -> findings.add(finding.about(names)));
    findings.sort(Comparator.comparing(Finding::result));
  }

  int exitStatus() {
    if (!with(Result.PROBLEM).isEmpty()) {
      return PROBLEMS;
    }
    return with(Result.UNCHECKED).isEmpty() ? ExitStatus.DONE : INCOMPLETE;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("Cluster name: " + cluster));
    for (Result result : Result.values()) {
      lines.addAll(List.of("", heading(result) + (with(result).isEmpty() ? ": none" : ":")));
      for (Finding finding : with(result)) {
        lines.add("  * %s%s: %s".formatted(finding.check(), subjects(finding), finding.text()));
        if (finding.remedy() != null) {
          lines.add("      to do: " + finding.remedy());
        }
      }
    }
    return lines;
  }

  String json() {
    JsonObject root = new JsonObject();
    JsonArray array = root.put("schema", SCHEMA).put("cluster", cluster).putArray("findings");
    for (Finding finding : findings) {
      JsonObject one = array.addObject();
      one.put("check", finding.check()).put("result", DisplayText.word(finding.result()));
      finding.subjects().forEach(one.putArray("subjects")::add);
      one.put("text", finding.text()).put("remedy", finding.remedy());
    }
    return StatusJson.pretty(root);
  }

  private List<Finding> with(Result result) {
    return findings.stream().filter(finding -> finding.result() == result).toList();
  }

  private static String heading(Result result) {
    return switch (result) {
      case PROBLEM -> "Problems";
      case UNCHECKED -> "Not checked";
      case MANUAL -> "Not checked, because only you can";
      case OK -> "Fine";
    };
  }

  private static String subjects(Finding finding) {
    List<String> all = finding.subjects();
    if (all.isEmpty()) {
      return "";
    }
    int named = Math.min(all.size(), MAX_NAMED);
    String more = named == all.size() ? "" : " and " + (all.size() - named) + " more";
    return " (" + String.join(", ", all.subList(0, named)) + more + ")";
  }
}
