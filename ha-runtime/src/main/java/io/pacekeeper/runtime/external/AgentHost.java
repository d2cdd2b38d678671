package io.pacekeeper.runtime.external;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Effect;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ServiceLoader;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Runs external agents for one node. The module {@code ha-agents} implements it. Thread-safe. */
public interface AgentHost extends AutoCloseable {
  /** The service that {@code ha-agents} provides. */
  interface Provider {
    /**
     * Returns the host of a node. Nothing is read or written before its first use.
     *
     * @param folder where the node notes what it has started
     * @param attributes receives the node attributes that agents set, and null for deleted ones
     */
    AgentHost open(String node, Path folder, BiConsumer<String, @Nullable String> attributes);
  }

  /** Returns the provider on the class path, or null if there is none. */
  static @Nullable Provider provider() {
    return ServiceLoader.load(Provider.class, Provider.class.getClassLoader())
        .findFirst()
        .orElse(null);
  }

  /**
   * Runs an operation, and returns the state that a probe or reload has found.
   *
   * @param promotionScore receives the score of a promotable resource
   */
  Found run(Effect.RunOperation operation, IntConsumer promotionScore)
      throws AgentFailure, IOException, InterruptedException;

  /** Lets agents reach the cluster. Called before the first operation, and never in a companion. */
  default void connect(AgentStore store) {}

  /** Returns a device that runs a fence agent. */
  FencingDevice device(AgentDefinition agent);

  /** Returns whether the folder has a list of what was started, which may be empty. */
  boolean hasList();

  /** Stops everything on that list, in order. For the companion, when the JVM is gone. */
  void stopAll(Consumer<String> log) throws AgentFailure, IOException, InterruptedException;

  /** Returns how long {@link #stopAll} takes if each action uses all of its timeout. */
  Duration maxStopAll() throws IOException;

  @Override
  void close();
}
