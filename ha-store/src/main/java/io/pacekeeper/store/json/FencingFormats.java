package io.pacekeeper.store.json;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Attempt;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.LeftOff;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseAge;
import io.pacekeeper.core.document.PendingDeviceCall;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The JSON format of fencing documents, devices and topologies. */
final class FencingFormats {
  private FencingFormats() {}

  static void write(JsonWriter out, FencingDocument fencing) {
    Request request = fencing.request();
    if (request != null) {
      out.object("request", request(request));
    }
    out.array("attempts", fencing.attempts(), FencingFormats::attempt)
        .array("confirmations", fencing.confirmations(), FencingFormats::confirmation);
    PendingDeviceCall pending = fencing.switching();
    if (pending != null) {
      out.object(
          "switching",
          JsonWriter.empty()
              .text("incarnation", pending.incarnation())
              .text("by", pending.by())
              .text("process", pending.process())
              .number("number", pending.number())
              .text("lasts", pending.lasts()));
    }
    out.number("sparedLease", fencing.sparedLease(), 0);
    LeaseAge age = fencing.leaseAge();
    if (age != null) {
      out.object(
          "leaseAge",
          JsonWriter.empty()
              .text("incarnation", age.incarnation())
              .number("written", age.written())
              .text("atLeast", age.atLeast()));
    }
  }

  static FencingDocument fencing(JsonReader fields) {
    JsonReader request = fields.objectOrNull("request");
    return new FencingDocument(
        request == null ? null : request(request),
        fields.array("attempts", FencingFormats::attempt),
        fields.array("confirmations", FencingFormats::confirmation),
        leaseAge(fields.objectOrNull("leaseAge")),
        switching(fields.objectOrNull("switching")),
        fields.number("sparedLease", 0));
  }

  private static @Nullable PendingDeviceCall switching(@Nullable JsonReader fields) {
    return fields == null
        ? null
        : new PendingDeviceCall(
            fields.text("incarnation"),
            fields.text("by"),
            fields.text("process"),
            fields.number("number"),
            fields.duration("lasts"));
  }

  private static @Nullable LeaseAge leaseAge(@Nullable JsonReader fields) {
    return fields == null
        ? null
        : new LeaseAge(
            fields.text("incarnation"), fields.number("written"), fields.duration("atLeast"));
  }

  private static JsonWriter request(Request request) {
    return JsonWriter.empty()
        .text("incarnation", request.incarnation())
        .word("scope", request.scope(), Scope.PROCESS)
        .word("action", request.action())
        .text("reason", request.reason())
        .text("by", request.by())
        .text("at", request.at())
        .number("term", request.term(), 0)
        .text("candidate", request.candidate());
  }

  private static Request request(JsonReader fields) {
    return new Request(
        fields.text("incarnation"),
        fields.word("scope", Scope.class, Scope.PROCESS),
        fields.word("action", FencingAction.class),
        fields.text("reason"),
        fields.text("by"),
        fields.instant("at"),
        fields.number("term", 0),
        fields.textOrNull("candidate"));
  }

  private static void attempt(JsonWriter out, Attempt attempt) {
    out.text("incarnation", attempt.incarnation())
        .text("device", attempt.device())
        .number("level", attempt.level())
        .word("action", attempt.action())
        .word("outcome", attempt.outcome())
        .text("detail", attempt.detail(), "")
        .text("by", attempt.by())
        .text("at", attempt.at())
        .flag("splitsReboot", attempt.splitsReboot(), false);
  }

  private static Attempt attempt(JsonReader fields) {
    return new Attempt(
        fields.text("incarnation"),
        fields.text("device"),
        fields.integer("level"),
        fields.word("action", FencingAction.class),
        fields.word("outcome", FencingResult.Outcome.class),
        optional(fields, "detail"),
        fields.text("by"),
        fields.instant("at"),
        fields.flag("splitsReboot", false));
  }

  private static void confirmation(JsonWriter out, Confirmation confirmation) {
    out.text("incarnation", confirmation.incarnation())
        .word("means", confirmation.means())
        .text("by", confirmation.by())
        .text("at", confirmation.at())
        .text("detail", confirmation.detail(), "")
        .word("leftOff", confirmation.leftOff(), LeftOff.NO);
  }

  private static Confirmation confirmation(JsonReader fields) {
    return new Confirmation(
        fields.text("incarnation"),
        fields.word("means", Means.class),
        fields.text("by"),
        fields.instant("at"),
        optional(fields, "detail"),
        fields.word("leftOff", LeftOff.class, LeftOff.NO));
  }

  private static String optional(JsonReader fields, String name) {
    String text = fields.textOrNull(name);
    return text == null ? "" : text;
  }

  /** Returns the declared devices and topologies, or an empty object if there are none. */
  static JsonWriter definition(FencingDefinition fencing) {
    JsonWriter out = JsonWriter.empty();
    if (!fencing.devices().isEmpty()) {
      out.objects("devices", fencing.devices(), FencingFormats::device);
    }
    return out.array("topologies", fencing.topologies(), FencingFormats::topology);
  }

  static FencingDefinition definition(@Nullable JsonReader fields) {
    return fields == null
        ? FencingDefinition.NONE
        : new FencingDefinition(
            fields.objects("devices", FencingFormats::device),
            fields.array("topologies", FencingFormats::topology));
  }

  private static void device(JsonWriter out, FencingDeviceDefinition device) {
    FencingDeviceDefinition absent = FencingDeviceDefinition.builder(device.id()).build();
    JsonWriter delays = JsonWriter.empty();
    device.delays().forEach(delays::text);
    out.textArray("hosts", device.hosts())
        .texts("ports", device.ports())
        .text("delayBase", device.delayBase(), absent.delayBase())
        .objectUnlessEmpty("delays", delays)
        .text("delayMax", device.delayMax(), absent.delayMax())
        .text("timeout", device.timeout(), absent.timeout())
        .number("attempts", device.attempts(), absent.attempts())
        .number("actionLimit", device.actionLimit(), absent.actionLimit())
        .text("monitorInterval", device.monitorInterval(), absent.monitorInterval());
    HandlingFormat.writeAgent(out, device.agent());
  }

  private static FencingDeviceDefinition device(String id, JsonReader fields) {
    FencingDeviceDefinition absent = FencingDeviceDefinition.builder(id).build();
    return new FencingDeviceDefinition(
        id,
        new TreeSet<>(fields.textArray("hosts")),
        fields.texts("ports"),
        fields.duration("delayBase", absent.delayBase()),
        delays(fields.objectOrNull("delays")),
        fields.duration("delayMax", absent.delayMax()),
        fields.duration("timeout", absent.timeout()),
        fields.integer("attempts", absent.attempts()),
        fields.integer("actionLimit", absent.actionLimit()),
        fields.duration("monitorInterval", absent.monitorInterval()),
        HandlingFormat.readAgent(fields));
  }

  private static SortedMap<String, Duration> delays(@Nullable JsonReader fields) {
    SortedMap<String, Duration> delays = new TreeMap<>();
    if (fields != null) {
      fields.names().forEach(node -> delays.put(node, fields.duration(node)));
    }
    return delays;
  }

  private static void topology(JsonWriter out, FencingTopology topology) {
    out.word("match", topology.match(), FencingTopology.Match.NODE)
        .text("target", topology.target())
        .array("levels", topology.levels(), (one, level) -> one.textArray("devices", level));
  }

  private static FencingTopology topology(JsonReader fields) {
    return new FencingTopology(
        fields.word("match", FencingTopology.Match.class, FencingTopology.Match.NODE),
        fields.text("target"),
        fields.array("levels", level -> level.textArray("devices")));
  }
}
