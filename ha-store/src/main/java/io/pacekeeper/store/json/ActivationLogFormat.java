package io.pacekeeper.store.json;

import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LeaseStop;
import io.pacekeeper.core.activations.ActivationLog.LoggedActivation;
import io.pacekeeper.core.activations.ActivationLog.Stamp;
import io.pacekeeper.core.activations.DepartedNode;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The JSON format of a node's run log. Times are in milliseconds, which parse faster, because a
 * failover waits for them.
 */
final class ActivationLogFormat {
  private ActivationLogFormat() {}

  static void write(JsonWriter out, @Nullable ActivationLog log, String incarnation) {
    if (log != null) {
      out.object("log", log(log).text("by", incarnation));
    }
  }

  /** After a rollback, an older version keeps the log of a former incarnation in its report. */
  static @Nullable ActivationLog read(JsonReader report) {
    JsonReader fields = report.objectOrNull("log");
    if (fields == null) {
      return null;
    }
    ActivationLog log = log(fields);
    return fields.text("by").equals(report.text("incarnation")) ? log : null;
  }

  static void departed(JsonWriter out, DepartedNode departed) {
    out.text("node", departed.node()).text("at", departed.at()).object("log", log(departed.log()));
  }

  static DepartedNode departed(JsonReader fields) {
    return new DepartedNode(fields.text("node"), fields.instant("at"), log(fields.object("log")));
  }

  private static JsonWriter log(ActivationLog log) {
    JsonWriter out =
        JsonWriter.empty()
            .number("begun", log.begun().toEpochMilli())
            .number("completeFrom", log.completeFrom().toEpochMilli(), 0)
            .number(
                "servicesCompleteFrom",
                log.servicesCompleteFrom().toEpochMilli(),
                log.completeFrom().toEpochMilli())
            .array("runs", log.activations(), ActivationLogFormat::activation)
            .array(
                "leaseStops",
                log.leaseStops(),
                (one, stop) ->
                    one.number("at", stop.at().toEpochMilli()).text("text", stop.text()));
    Stamp stamp = log.stamp();
    return stamp == null
        ? out
        : out.object(
            "stamp",
            JsonWriter.empty()
                .number("at", stamp.at().toEpochMilli())
                .number("leaseVersion", stamp.leaseVersion())
                .text("renewEvery", stamp.renewEvery()));
  }

  private static ActivationLog log(JsonReader fields) {
    JsonReader stamp = fields.objectOrNull("stamp");
    long complete = fields.number("completeFrom", 0);
    return new ActivationLog(
        time(fields, "begun"),
        Instant.ofEpochMilli(complete),
        Instant.ofEpochMilli(fields.number("servicesCompleteFrom", complete)),
        fields.array("runs", ActivationLogFormat::activation),
        fields.array("leaseStops", stop -> new LeaseStop(time(stop, "at"), stop.text("text"))),
        stamp == null
            ? null
            : new Stamp(
                time(stamp, "at"), stamp.integer("leaseVersion"), stamp.duration("renewEvery")));
  }

  private static void activation(JsonWriter out, LoggedActivation activation) {
    out.text("resource", activation.resource())
        .number("from", activation.from().toEpochMilli())
        .number("until", activation.until().toEpochMilli())
        .number("over", activation.over().toEpochMilli(), activation.until().toEpochMilli());
  }

  private static LoggedActivation activation(JsonReader fields) {
    Instant until = time(fields, "until");
    return new LoggedActivation(
        fields.text("resource"),
        time(fields, "from"),
        until,
        Instant.ofEpochMilli(fields.number("over", until.toEpochMilli())));
  }

  private static Instant time(JsonReader fields, String name) {
    return Instant.ofEpochMilli(fields.number(name));
  }
}
