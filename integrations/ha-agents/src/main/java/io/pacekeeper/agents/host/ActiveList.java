package io.pacekeeper.agents.host;

import io.pacekeeper.agents.tools.ToolFiles;
import io.pacekeeper.api.AgentDefinition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A file that lists the agents' instances that may be active on this host. An instance is added
 * before its start and removed after its stop, so the companion finds everything that a dead JVM
 * has left running. Thread-safe.
 *
 * <p>The list is a file so that it survives the death of both the JVM and its companion, because
 * the next JVM needs the list too.
 */
final class ActiveList {
  private static final String AGENT = "/agent";

  private final Path file;
  private final Map<String, Instance> instances = new TreeMap<>();

  /** Reads the list, which is empty if the file is missing. */
  ActiveList(Path file) throws IOException {
    this.file = file;
    if (Files.exists(file)) {
      Properties stored = new Properties();
      stored.load(new ByteArrayInputStream(Files.readAllBytes(file)));
      for (String key : stored.stringPropertyNames()) {
        if (key.endsWith(AGENT)) {
          String name = key.substring(0, key.length() - AGENT.length());
          instances.put(name, read(name, stored));
        }
      }
    }
  }

  synchronized @Nullable Instance get(String name) {
    return instances.get(name);
  }

  synchronized List<Instance> inStopOrder() {
    return instances.values().stream().sorted(Comparator.comparingInt(Instance::stopRank)).toList();
  }

  synchronized void put(Instance instance) throws IOException {
    if (!instance.equals(instances.get(instance.name()))) {
      Map<String, Instance> next = new TreeMap<>(instances);
      next.put(instance.name(), instance);
      write(next.values());
      instances.put(instance.name(), instance);
    }
  }

  synchronized void remove(String name) throws IOException {
    if (instances.remove(name) != null) {
      write(instances.values());
    }
  }

  /** Writes the file if it is missing. An empty list tells the companion that nothing runs. */
  synchronized void create() throws IOException {
    if (!Files.exists(file)) {
      write(instances.values());
    }
  }

  private void write(Collection<Instance> all) throws IOException {
    Properties stored = new Properties();
    for (Instance instance : all) {
      String name = instance.name();
      stored.setProperty(name + AGENT, instance.agent().name());
      stored.setProperty(name + "/rank", Integer.toString(instance.stopRank()));
      stored.setProperty(name + "/stop", instance.stopTimeout().toString());
      stored.setProperty(name + "/demote", instance.demoteTimeout().toString());
      instance
          .agent()
          .parameters()
          .forEach((key, value) -> stored.setProperty(name + "/parameter." + key, value));
      instance.meta().forEach((key, value) -> stored.setProperty(name + "/meta." + key, value));
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    stored.store(bytes, "What the companion stops if the JVM dies");
    ToolFiles.replace(file, bytes.toByteArray(), "rw-------");
  }

  private static Instance read(String name, Properties stored) {
    return new Instance(
        name,
        new AgentDefinition(
            stored.getProperty(name + AGENT, ""), below(name + "/parameter.", stored)),
        below(name + "/meta.", stored),
        Integer.parseInt(stored.getProperty(name + "/rank", "")),
        Duration.parse(stored.getProperty(name + "/stop", "")),
        Duration.parse(stored.getProperty(name + "/demote", "")));
  }

  private static SortedMap<String, String> below(String prefix, Properties stored) {
    SortedMap<String, String> found = new TreeMap<>();
    for (String key : stored.stringPropertyNames()) {
      if (key.startsWith(prefix)) {
        found.put(key.substring(prefix.length()), stored.getProperty(key, ""));
      }
    }
    return found;
  }
}
