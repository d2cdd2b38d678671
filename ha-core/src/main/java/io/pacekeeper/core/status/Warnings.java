package io.pacekeeper.core.status;

import com.google.common.collect.Sets;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.document.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the warnings of a status. */
final class Warnings {
  private final List<Warning> all = new ArrayList<>();

  /** The resources that lack a wanted instance. */
  private final Set<String> missing = new HashSet<>();

  Warnings(List<InstanceCount> counts) {
    counts.stream().filter(one -> one.missing() > 0).forEach(one -> missing.add(one.resource()));
  }

  void add(Kind kind, @Nullable String node, String cause, String remedy) {
    add(kind, node, Problem.of(cause, remedy));
  }

  void add(Kind kind, @Nullable String node, Problem problem) {
    Set<String> heldBack = Sets.intersection(problem.heldBack(), missing);
    all.add(new Warning(kind, node, problem.text(), problem.cause(), problem.remedy(), heldBack));
  }

  /** Adds warnings that name no single node. */
  void addAll(Kind kind, Collection<Problem> problems) {
    problems.forEach(problem -> add(kind, null, problem));
  }

  List<Warning> all() {
    return all;
  }

  List<String> texts() {
    return all.stream().map(Warning::text).toList();
  }
}
