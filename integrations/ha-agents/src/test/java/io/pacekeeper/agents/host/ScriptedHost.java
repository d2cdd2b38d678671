package io.pacekeeper.agents.host;

import io.pacekeeper.agents.tools.ToolFiles;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.AgentCall;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A host whose agents are scripts of the test. */
final class ScriptedHost implements AutoCloseable {
  final Map<String, String> attributes = new ConcurrentHashMap<>();
  final AtomicInteger score = new AtomicInteger();
  final ScriptedStore store = new ScriptedStore();
  final AtomicLong nanos = new AtomicLong();
  final AgentCatalog catalog;
  Duration timeout = Duration.ofSeconds(20);
  int stopRank;
  @Nullable CloneView peers;

  private final Path folder;
  private final LocalAgentHost host;

  ScriptedHost(Path folder) {
    this(folder, new AgentCatalog(folder, folder, folder.resolve("systemctl"), folder));
  }

  ScriptedHost(Path folder, AgentCatalog catalog) {
    this.folder = folder;
    this.catalog = catalog;
    this.host = anotherProcess();
    host.connect(store);
  }

  LocalAgentHost anotherProcess() {
    return new LocalAgentHost(
        "node1",
        folder.resolve("node1"),
        catalog,
        (name, value) -> attributes.compute(name, (key, before) -> value),
        nanos::get);
  }

  /** Installs a script that runs in the test's folder, and notes its calls. */
  AgentDefinition install(String name, String script) throws IOException {
    Path file = catalog.program(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    String text =
        "#!/bin/sh\ncd '%s'\necho $1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_ip >>calls\n%s\n"
            .formatted(folder, script);
    ToolFiles.replace(file, text.getBytes(StandardCharsets.UTF_8), "rwx------");
    return new AgentDefinition(name);
  }

  List<String> lines(String file) throws IOException {
    return Files.readAllLines(folder.resolve(file));
  }

  Found run(Resource.Builder resource, Operation operation) throws Exception {
    return run(resource, operation, null, Role.STARTED);
  }

  Found run(Resource.Builder resource, Callback callback) throws Exception {
    return run(resource, Operation.MONITOR, callback, Role.STARTED);
  }

  Found run(Resource.Builder resource, Operation operation, @Nullable Callback callback, Role role)
      throws Exception {
    ResourceDefinition definition = resource.build().definition();
    AgentCall call = new AgentCall(definition, timeout, Duration.ofSeconds(10), stopRank, 3, peers);
    return host.run(
        new Effect.RunOperation(
            1,
            operation,
            definition.id(),
            new Effect.Grant(role, 1, true),
            "test",
            callback,
            call,
            timeout),
        score::set);
  }

  @Override
  public void close() {
    host.close();
  }
}
