package io.pacekeeper.agents.host;

import io.pacekeeper.api.internal.process.ProgramExecution;
import io.pacekeeper.runtime.external.AgentFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the actions of OCF resource agents, in the environment that Pacemaker gives them. */
record OcfActions(String node, AgentCatalog catalog, AgentFolder folder) {
  private static final Logger LOG = LoggerFactory.getLogger(OcfActions.class);
  private static final Path BASH = Path.of("/bin/bash");
  private static final String REASON = "ocf-exit-reason:";
  private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";

  /**
   * The CRM feature set that agents see, which is that of Pacemaker 3.0. They choose the options of
   * its tools by it. It is unrelated to our {@code FeatureSet}.
   */
  private static final String FEATURE_SET = "3.20.0";

  /** Runs an action. Unless it is part of an ending, its tools wait for an answer. */
  OcfStatus run(
      Instance instance, String action, Duration timeout, Duration interval, boolean ending)
      throws AgentFailure, IOException, InterruptedException {
    ParameterValues values = new ParameterValues(instance.agent());
    Map<String, String> environment =
        environment(
            instance.with(
                Map.of(
                    "name",
                    action,
                    "timeout",
                    Long.toString(timeout.toMillis()),
                    "interval",
                    Long.toString(interval.toMillis()),
                    "on_node",
                    node,
                    "on_node_uuid",
                    node)));
    values
        .all()
        .forEach((name, value) -> {
          if (!name.equals(CHECK_LEVEL) || !interval.isZero()) {
            environment.put("OCF_RESKEY_" + name, value);
          }
        });
    environment.put("PK_WAITS", Boolean.toString(!ending));
    // With level 10, validate-all also checks the host.
    String level = action.equals("validate-all") ? "10" : "0";
    environment.put(CHECK_LEVEL, environment.getOrDefault("OCF_RESKEY_" + CHECK_LEVEL, level));
    List<String> command = List.of(catalog.program(instance.agent().name()).toString(), action);
    ProgramExecution execution =
        new AgentProgram(command, environment)
            .run(folder.pidFile(instance.name()), timeout)
            .masked(values.secrets());
    LOG.debug(
        "{} of {} exits with status {}: {}{}",
        action,
        instance.name(),
        execution.status(),
        execution.out(),
        execution.err());
    return new OcfStatus(execution.status(), reason(execution.err()));
  }

  private Map<String, String> environment(Instance instance) {
    String[] name = instance.agent().name().split(":", -1);
    Map<String, String> environment = new HashMap<>(folder.environment(name[1]));
    environment.put("PK_INSTANCE", instance.name());
    if (Files.isExecutable(BASH)) {
      environment.put("SHELL", BASH.toString()); // The agents' library runs crm_mon through it.
    }
    environment.put("OCF_ROOT", catalog.ocfRoot().toString());
    environment.put("OCF_RA_VERSION_MAJOR", "1");
    environment.put("OCF_RA_VERSION_MINOR", "1");
    environment.put("OCF_RESOURCE_INSTANCE", instance.name());
    environment.put("OCF_RESOURCE_PROVIDER", name[1]);
    environment.put("OCF_RESOURCE_TYPE", name[2]);
    environment.put("OCF_EXIT_REASON_PREFIX", REASON);
    environment.put("OCF_RESKEY_crm_feature_set", FEATURE_SET);
    environment.put("HA_LOGFACILITY", "none");
    instance.meta().forEach((key, value) -> environment.put("OCF_RESKEY_CRM_meta_" + key, value));
    return environment;
  }

  /** Returns the last reason that the agent gave, or else its last error. */
  private static String reason(String errors) {
    for (String mark : List.of(REASON, "ERROR: ")) {
      int at = errors.lastIndexOf(mark);
      if (at >= 0) {
        return errors.substring(at + mark.length()).lines().findFirst().orElse("").strip();
      }
    }
    return errors
        .lines()
        .filter(line -> !line.isBlank() && !line.matches(".*(INFO|DEBUG): .*"))
        // pgsqlms dumps its data over several lines.
        .filter(line -> !line.matches("\\s*([\\[\\]{},]+|'.*',?)"))
        .reduce("", (earlier, last) -> last.strip());
  }
}
