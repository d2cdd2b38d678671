package io.pacekeeper.core.status;

import io.pacekeeper.api.status.Warning;
import io.pacekeeper.api.status.Warning.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the warnings of a status. */
final class Warnings {
  private final List<Warning> all = new ArrayList<>();

  void add(Kind kind, @Nullable String node, String text) {
    all.add(new Warning(kind, node, text));
  }

  /** Adds warnings that name no single node. */
  void addAll(Kind kind, Collection<String> texts) {
    texts.forEach(text -> add(kind, null, text));
  }

  List<Warning> all() {
    return all;
  }

  List<String> texts() {
    return all.stream().map(Warning::text).toList();
  }
}
