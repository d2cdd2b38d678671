package io.pacekeeper.agents.host;

import io.pacekeeper.agents.tools.ClusterTools;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.core.controller.AgentCall;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.external.AgentFailure;
import io.pacekeeper.runtime.external.AgentHost;
import io.pacekeeper.runtime.external.AgentStore;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the agents of this host for one node. It opens the node's folder when it first needs it. */
public final class LocalAgentHost implements AgentHost {
  /** How long the companion waits for the folder. Its dead JVM has released it already. */
  private static final Duration COMPANION_TIMEOUT = Duration.ofSeconds(2);

  private final String node;
  private final Path root;
  private final AgentCatalog catalog;
  private final BiConsumer<String, @Nullable String> attributes;
  private final LongSupplier clock;
  private volatile @Nullable AgentStore store;
  private @Nullable Opened opened;

  private record Opened(
      AgentFolder folder, AgentOperations operations, ClusterTools tools, ToolCheck check) {}

  /** What the runtime finds on the class path. */
  public static final class Factory implements AgentHost.Provider {
    @Override
    public AgentHost open(
        String node, Path folder, BiConsumer<String, @Nullable String> attributes) {
      return new LocalAgentHost(node, folder, AgentCatalog.ofHost(), attributes, System::nanoTime);
    }
  }

  LocalAgentHost(
      String node,
      Path root,
      AgentCatalog catalog,
      BiConsumer<String, @Nullable String> attributes,
      LongSupplier clock) {
    this.clock = clock;
    this.node = node;
    this.root = root;
    this.catalog = catalog;
    this.attributes = attributes;
  }

  @Override
  public void connect(AgentStore cluster) {
    store = cluster;
  }

  @Override
  public Found run(Effect.RunOperation operation, IntConsumer promotionScore)
      throws AgentFailure, IOException, InterruptedException {
    AgentCall call = Objects.requireNonNull(operation.external(), "external");
    Opened host = open(call.timeout());
    if (operation.operation() == Operation.MONITOR && call.agent().name().startsWith("ocf:")) {
      host.check().run();
    }
    // A probe that cannot tell has not brought back the score that is kept for a takeover.
    boolean keepsScore = operation.callback() instanceof Callback.Probe;
    try {
      Found found = host.operations().run(operation, call);
      keepsScore = false;
      return found;
    } finally {
      if (operation.operation() != Operation.STOP && call.definition().isPromotable()) {
        String name = operation.resource();
        promotionScore.accept(
            keepsScore ? host.tools().promotionScore(name) : host.operations().noteScore(name));
      }
      if (!host.operations().mayBeActive(operation.resource())) {
        host.tools().forget(operation.resource());
      }
    }
  }

  private synchronized Opened open(Duration timeout)
      throws AgentFailure, IOException, InterruptedException {
    if (opened != null) {
      return opened;
    }
    AgentFolder folder;
    try {
      folder = AgentFolder.open(root, timeout);
    } catch (FileSystemException e) {
      throw new AgentFailure(
          "the folder " + root + " cannot be written to: allow that, or set another agent folder",
          Recovery.ELSEWHERE);
    }
    try {
      folder.prepare();
      opened = use(folder);
      return opened;
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      folder.close();
      throw e;
    }
  }

  private Opened use(AgentFolder folder) throws IOException, InterruptedException {
    ActiveList active = new ActiveList(AgentFolder.list(root));
    // The action of a dead JVM must not go on with calls that fail.
    for (Instance instance : active.inStopOrder()) {
      try {
        AgentProgram.kill(folder.pidFile(instance.name()));
      } catch (IOException e) {
        // The next action of that instance tries again, and reports it.
      }
    }
    ClusterTools tools = new ClusterTools(node, folder.toolFiles(), store, attributes, clock);
    return new Opened(
        folder,
        new AgentOperations(node, catalog, folder, active, tools),
        tools,
        new ToolCheck(folder, attributes));
  }

  @Override
  public FencingDevice device(AgentDefinition agent) {
    return new FenceProgram(catalog, agent);
  }

  @Override
  public boolean hasList() {
    try {
      return Files.exists(AgentFolder.list(root));
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void stopAll(Consumer<String> log) throws AgentFailure, IOException, InterruptedException {
    try (AgentFolder folder = AgentFolder.open(root, COMPANION_TIMEOUT)) {
      Opened host = use(folder);
      try {
        host.operations().stopAll(log);
      } finally {
        host.tools().close();
      }
    }
  }

  @Override
  public Duration maxStopAll() throws IOException {
    // A stop also looks at the state and notifies. The rest is for the folder's lock and leftovers.
    return new ActiveList(AgentFolder.list(root))
        .inStopOrder().stream()
            .map(one -> one.stopTimeout().plus(one.demoteTimeout()).multipliedBy(2))
            .reduce(Duration.ofSeconds(10), Duration::plus);
  }

  @Override
  public synchronized void close() {
    Opened host = opened;
    if (host == null) {
      return;
    }
    host.tools().close();
    try {
      host.operations().release();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    try {
      host.folder().close();
    } catch (IOException e) {
      // Nothing was written to the file, and the lock ends with it in any case.
    }
    opened = null;
  }
}
