package io.pacekeeper.agents.tools;

import io.pacekeeper.agents.tools.Attribute.Scope;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which instance has set which transient attribute of its node, in a file. They end with the
 * incarnation, and the instance may outlast that. Thread-safe.
 */
final class WrittenAttributes {
  private final String node;
  private final Path file;

  /** For each name, the instance that has set it last, a slash, and the value. */
  private final Map<String, String> written;

  WrittenAttributes(String node, Path file) {
    this.node = node;
    this.file = file;
    this.written = new HashMap<>(ToolFiles.readTexts(file));
  }

  synchronized void note(String instance, Attribute attribute, @Nullable String value)
      throws IOException {
    if (attribute.scope() != Scope.TRANSIENT
        || !attribute.node().equals(node)
        || attribute.isScore()) {
      return;
    }
    String entry = instance + "/" + value;
    if (value == null
        ? written.remove(attribute.name()) != null
        : !entry.equals(written.put(attribute.name(), entry))) {
      save();
    }
  }

  synchronized Map<Attribute, String> of(String instance) {
    Map<Attribute, String> found = new HashMap<>();
    written.forEach((name, entry) -> {
      if (entry.startsWith(instance + "/")) {
        found.put(
            new Attribute(Scope.TRANSIENT, node, name), entry.substring(instance.length() + 1));
      }
    });
    return found;
  }

  synchronized void forget(String instance) throws IOException {
    if (written.values().removeIf(entry -> entry.startsWith(instance + "/"))) {
      save();
    }
  }

  private void save() throws IOException {
    ToolFiles.writeTexts(file, written, "What resources get back if they outlast their node");
  }
}
