package io.pacekeeper.agents.host;

import com.google.common.base.Ascii;
import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.core.status.UnsupportedCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls a cluster tool as an agent would, until that has worked once. It fails in a folder that is
 * mounted with noexec, and agents take a failed call for a missing value. Thread-safe.
 */
final class ToolCheck {
  private static final Logger LOG = LoggerFactory.getLogger(ToolCheck.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int MAX_REASON = 128;

  private final AgentFolder folder;
  private final BiConsumer<String, @Nullable String> attributes;
  private boolean passed;
  private boolean warned;

  ToolCheck(AgentFolder folder, BiConsumer<String, @Nullable String> attributes) {
    this.folder = folder;
    this.attributes = attributes;
  }

  synchronized void run() throws IOException, InterruptedException {
    if (passed) {
      return;
    }
    Map<String, String> environment = new HashMap<>(folder.environment(""));
    environment.put("PK_INSTANCE", "");
    List<String> command = List.of(folder.tools().resolve("crm_node").toString(), "--name");
    ProgramExecution execution =
        ProgramExecution.of(new AgentProgram(command, environment).builder(), "", TIMEOUT);
    // A tool that waits for its answer does run.
    passed = execution.timedOut() || execution.status() == 0;
    if (passed && warned) {
      attributes.accept(UnsupportedCalls.NO_TOOLS, null);
    } else if (!passed && !warned) {
      warned = true;
      LOG.warn("agents cannot run the cluster tools: {}", execution.err().strip());
      attributes.accept(
          UnsupportedCalls.NO_TOOLS, Ascii.truncate(folder.tools().toString(), MAX_REASON, "..."));
    }
  }
}
