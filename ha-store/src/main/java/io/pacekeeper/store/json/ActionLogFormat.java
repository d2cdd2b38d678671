package io.pacekeeper.store.json;

import io.pacekeeper.core.document.ActionLog;
import io.pacekeeper.core.document.ActionLog.Inbox;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ClaimNote.State;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.document.OperatorAction;
import io.pacekeeper.core.document.OperatorAction.Request;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The JSON format of what people did. Its fields are at the top of their documents, where older
 * releases keep what they do not know.
 */
final class ActionLogFormat {
  private ActionLogFormat() {}

  static void write(JsonWriter out, ActionLog log) {
    if (log.copied() == 0 && log.actions().isEmpty()) {
      return; // A new cluster then starts without loading the classes of actions.
    }
    out.array("actions", log.actions(), ActionLogFormat::action)
        .number("actionsCopied", log.copied(), 0)
        .text("actionsGoneUntil", log.goneUntil())
        .text("runsGoneUntil", log.runsGoneUntil());
  }

  static ActionLog log(JsonReader fields) {
    return new ActionLog(
        fields.array("actions", ActionLogFormat::action),
        fields.number("actionsCopied", 0),
        fields.instantOrNull("actionsGoneUntil"),
        fields.instantOrNull("runsGoneUntil"));
  }

  static void write(JsonWriter out, Inbox inbox) {
    out.array("actions", inbox.actions(), ActionLogFormat::action)
        .number("actionCount", inbox.count(), 0);
  }

  static Inbox inbox(JsonReader fields) {
    return new Inbox(
        fields.array("actions", ActionLogFormat::action), fields.number("actionCount", 0));
  }

  private static void action(JsonWriter out, OperatorAction action) {
    ChangeNote author = action.author();
    out.text("id", action.id())
        .text("by", author.by())
        .text("via", author.via())
        .text("at", author.at())
        .text("node", author.node())
        .text("lastStep", action.lastStep(), author.at())
        .textArray("deeds", action.deeds())
        .array("requests", action.requests(), ActionLogFormat::request)
        .number("omitted", action.omitted(), 0)
        .flag("run", action.run(), false)
        .text("ending", wordOrNull(action.ending()))
        .text("outcome", action.outcome(), "");
  }

  private static OperatorAction action(JsonReader fields) {
    Instant at = fields.instant("at");
    return new OperatorAction(
        fields.text("id"),
        new ChangeNote(fields.text("by"), fields.text("via"), at, fields.textOrNull("node"), null),
        Objects.requireNonNullElse(fields.instantOrNull("lastStep"), at),
        fields.textArray("deeds"),
        fields.array("requests", ActionLogFormat::request),
        (int) fields.number("omitted", 0),
        fields.flag("run", false),
        fields.textOrNull("ending") == null ? null : fields.word("ending", Ending.class),
        Objects.requireNonNullElse(fields.textOrNull("outcome"), ""));
  }

  private static void request(JsonWriter out, Request request) {
    out.text("state", wordOrNull(request.state()))
        .textArray("subjects", request.subjects())
        .flag("ofJobs", request.ofJobs(), false)
        .text("owner", request.owner())
        .text("reason", request.reason(), "")
        .text("until", request.until())
        .flag("ended", request.ended(), false);
  }

  private static Request request(JsonReader fields) {
    return new Request(
        fields.textOrNull("state") == null ? null : fields.word("state", State.class),
        fields.textArray("subjects"),
        fields.flag("ofJobs", false),
        fields.text("owner"),
        Objects.requireNonNullElse(fields.textOrNull("reason"), ""),
        fields.instantOrNull("until"),
        fields.flag("ended", false));
  }

  private static @Nullable String wordOrNull(@Nullable Enum<?> value) {
    return value == null ? null : JsonWriter.wordOf(value);
  }
}
