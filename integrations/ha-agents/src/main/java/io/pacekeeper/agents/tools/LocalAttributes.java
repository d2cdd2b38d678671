package io.pacekeeper.agents.tools;

import com.google.common.base.Ascii;
import com.google.common.collect.Sets;
import io.pacekeeper.agents.tools.Attribute.Scope;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.UnsupportedCalls;
import io.pacekeeper.runtime.file.NodeFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The attributes of this node that are not in the store, because that is away. The node reports
 * them like those of its application. Thread-safe.
 */
final class LocalAttributes {
  private static final Logger LOG = LoggerFactory.getLogger(LocalAttributes.class);

  /** The same limits as for the attributes that an application sets. */
  private static final int MAX_REPORTED = 100;

  private static final int MAX_REPORTED_LENGTH = 128;

  private final ToolFiles files;
  private final BiConsumer<String, @Nullable String> report;

  /** A deletion needs no file: what it deletes ends with this incarnation. */
  private final Map<Attribute, Unsent> values = new HashMap<>();

  private Map<String, String> reported = Map.of();

  LocalAttributes(String node, ToolFiles files, BiConsumer<String, @Nullable String> report)
      throws IOException {
    this.files = files;
    this.report = report;
    for (Scope scope : List.of(Scope.PERMANENT, Scope.TRANSIENT)) {
      NodeFiles.createFolder(folder(scope));
      for (Path file : ToolFiles.list(folder(scope))) {
        try {
          Attribute attribute = new Attribute(scope, node, file.getFileName().toString());
          values.put(
              attribute,
              Unsent.filed(
                  attribute, new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
        } catch (IOException e) {
          // That must not keep a stop from running.
          LOG.warn("the attribute in {} cannot be read, and is left out: {}", file, e.toString());
        }
      }
    }
    report();
  }

  /** Returns the value of an attribute, given what the store has. */
  synchronized @Nullable String over(Attribute attribute, @Nullable String stored) {
    Unsent own = values.get(attribute);
    return own == null ? stored : own.value();
  }

  /** Returns the value that the store will have once it has got this node's. */
  synchronized @Nullable String merged(Attribute attribute, @Nullable String stored) {
    Unsent own = values.get(attribute);
    return own == null ? stored : own.over(stored);
  }

  /** Returns the attributes that belong into the store. */
  synchronized List<Attribute> unsent() {
    return values.keySet().stream().filter(one -> !isNote(one.name())).toList();
  }

  synchronized void set(Attribute attribute, @Nullable String value)
      throws IOException, ToolFailure {
    attribute.set(of(attribute.scope()), value); // Throws if there is no room.
    if (value == null) {
      Files.deleteIfExists(file(attribute));
    } else {
      ToolFiles.replace(file(attribute), value);
    }
    values.put(attribute, Unsent.filed(attribute, value));
    report();
  }

  /** Sets a value that ends with this process. */
  synchronized void setInMemory(Attribute attribute, Unsent value) throws IOException, ToolFailure {
    attribute.set(of(attribute.scope()), value.value()); // Throws if there is no room.
    Files.deleteIfExists(file(attribute));
    values.put(attribute, value);
    report();
  }

  synchronized void forget(Attribute attribute) throws IOException {
    if (values.containsKey(attribute)) {
      Files.deleteIfExists(file(attribute));
      values.remove(attribute);
      report();
    }
  }

  private Map<String, String> of(Scope scope) {
    Map<String, String> found = new TreeMap<>();
    values.forEach((attribute, value) -> {
      String text = value.value();
      if (attribute.scope() == scope && text != null) {
        found.put(attribute.name(), text);
      }
    });
    return found;
  }

  private void report() {
    Map<String, String> all = of(Scope.PERMANENT);
    all.putAll(of(Scope.TRANSIENT));
    Map<String, String> found = new TreeMap<>();
    // These have a limit of their own, so that they displace nothing that a rule needs.
    Map<String, String> notes = new TreeMap<>();
    all.forEach((name, value) -> {
      Map<String, String> kind = isNote(name) ? notes : found;
      if (!name.startsWith(NodeDocument.Transients.SCORE) && kind.size() < MAX_REPORTED) {
        kind.put(name, Ascii.truncate(value, MAX_REPORTED_LENGTH, ""));
      }
    });
    found.putAll(notes);
    Set<String> names = Sets.union(reported.keySet(), found.keySet());
    for (String name : names) {
      if (!Objects.equals(reported.get(name), found.get(name))) {
        report.accept(name, found.get(name));
      }
    }
    reported = found;
  }

  private static boolean isNote(String name) {
    return name.startsWith(UnsupportedCalls.ATTRIBUTE);
  }

  private Path file(Attribute attribute) {
    return folder(attribute.scope()).resolve(attribute.name());
  }

  private Path folder(Scope scope) {
    return scope == Scope.TRANSIENT ? files.transients() : files.permanents();
  }
}
