package io.pacekeeper.store.json;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.MigrationPolicy;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.ResourceHandling;
import org.jspecify.annotations.Nullable;

/**
 * The JSON format of a resource's live migration, notifications, multiple-active policy and
 * external agent.
 */
final class HandlingFormat {
  private HandlingFormat() {}

  static void write(JsonWriter out, ResourceHandling handling) {
    out.word("multipleActive", handling.multipleActive(), MultipleActive.STOP_START)
        .text("notifyTimeout", handling.notifyTimeout())
        .flag("longStop", handling.longStop(), false)
        // Older versions mark no job, so the mark is on the other long stops.
        .flag("noJob", handling.longStop() && !handling.job(), false)
        .text("service", handling.service());
    writeAgent(out, handling.agent());
    MigrationPolicy migration = handling.migration();
    if (migration != null) {
      out.object(
          "migration",
          JsonWriter.empty()
              .text("toTimeout", migration.toTimeout())
              .text("fromTimeout", migration.fromTimeout()));
    }
  }

  /**
   * Reads the settings, and drops those that do not fit how the resource is cloned. An older node
   * that changes the cloning preserves these fields without understanding them.
   */
  static ResourceHandling read(JsonReader resource, @Nullable ClonePolicy cloning) {
    JsonReader migration = resource.objectOrNull("migration");
    AgentDefinition agent = readAgent(resource);
    boolean canMigrate = cloning == null || (cloning.globallyUnique() && !cloning.isPromotable());
    return new ResourceHandling(
        resource.word("multipleActive", MultipleActive.class, MultipleActive.STOP_START),
        migration == null || !canMigrate
            ? null
            : new MigrationPolicy(
                migration.duration("toTimeout"), migration.duration("fromTimeout")),
        resource.textOrNull("notifyTimeout") == null || cloning == null
            ? null
            : resource.duration("notifyTimeout"),
        agent,
        agent == null && resource.flag("longStop", false),
        !resource.flag("noJob", false),
        resource.textOrNull("service"));
  }

  static void writeAgent(JsonWriter out, @Nullable AgentDefinition agent) {
    if (agent != null) {
      out.object(
          "agent",
          JsonWriter.empty().text("name", agent.name()).texts("parameters", agent.parameters()));
    }
  }

  static @Nullable AgentDefinition readAgent(JsonReader owner) {
    JsonReader agent = owner.objectOrNull("agent");
    return agent == null
        ? null
        : new AgentDefinition(agent.text("name"), agent.texts("parameters"));
  }
}
