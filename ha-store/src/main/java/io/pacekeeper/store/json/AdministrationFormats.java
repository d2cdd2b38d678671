package io.pacekeeper.store.json;

import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.CrashedStart.Cause;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.Participation;
import io.pacekeeper.core.document.Participation.Wish;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.ResourceLocation;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The JSON format of the administrative documents, such as roles, directives and requests. */
final class AdministrationFormats {
  private AdministrationFormats() {}

  static void write(JsonWriter out, AccessDocument access) {
    JsonWriter roles = JsonWriter.empty();
    access.identities().forEach((role, ids) -> roles.textArray(JsonWriter.wordOf(role), ids));
    out.objectUnlessEmpty("identities", roles);
    writeChanges(out, access.changes());
  }

  static AccessDocument access(JsonReader fields) {
    SortedMap<Role, SortedSet<String>> identities = new TreeMap<>();
    JsonReader roles = fields.objectOrNull("identities");
    if (roles != null) {
      for (String role : roles.names()) {
        identities.put(JsonReader.wordOf(Role.class, role), new TreeSet<>(roles.textArray(role)));
      }
    }
    return new AccessDocument(identities, readChanges(fields));
  }

  static void write(JsonWriter out, DirectivesDocument directives) {
    out.array("maintenance", directives.maintenance(), AdministrationFormats::claim)
        .objectUnlessEmpty("resourceMaintenance", claims(directives.resourceMaintenance()))
        .objectUnlessEmpty("stopped", claims(directives.stopped()))
        .array("locations", directives.locations(), AdministrationFormats::location)
        .array("crashes", crashes(directives, false), AdministrationFormats::crash)
        // Apart, because an older DC would take them for deaths during a start.
        .array("halts", crashes(directives, true), AdministrationFormats::crash)
        .array("lastPrimaries", directives.lastPrimaries(), AdministrationFormats::lastPrimary)
        .array("replicaScores", directives.replicaScores(), ReplicaScoresFormat::write);
    writeChanges(out, directives.changes());
    ActionLogFormat.write(out, directives.actions());
  }

  static DirectivesDocument directives(JsonReader fields) {
    return new DirectivesDocument(
        fields.array("maintenance", AdministrationFormats::claim),
        claims(fields.objectOrNull("resourceMaintenance")),
        claims(fields.objectOrNull("stopped")),
        fields.array("locations", AdministrationFormats::location),
        readChanges(fields),
        Stream.concat(
                fields
                    .array(
                        "crashes",
                        one ->
                            crash(
                                one, one.flag("failed", false) ? Cause.FAILED_START : Cause.START))
                    .stream(),
                fields.array("halts", one -> crash(one, Cause.FAILED_SERVICE)).stream())
            .toList(),
        fields.array("lastPrimaries", AdministrationFormats::lastPrimary),
        fields.array("replicaScores", ReplicaScoresFormat::read),
        ActionLogFormat.inbox(fields));
  }

  private static void lastPrimary(JsonWriter out, LastPrimary last) {
    out.text("resource", last.resource())
        .text("node", last.node())
        .number("token", last.token())
        .number("awaitedFrom", last.awaitedFrom(), 0)
        .text("awaitedUntil", last.awaitedUntil());
  }

  private static LastPrimary lastPrimary(JsonReader fields) {
    return new LastPrimary(
        fields.text("resource"),
        fields.text("node"),
        fields.number("token"),
        fields.number("awaitedFrom", 0),
        fields.instantOrNull("awaitedUntil"));
  }

  private static List<CrashedStart> crashes(DirectivesDocument directives, boolean afterStart) {
    return directives.crashes().stream().filter(one -> one.isAfterStart() == afterStart).toList();
  }

  private static void crash(JsonWriter out, CrashedStart crash) {
    out.text("name", crash.name())
        .number("token", crash.token())
        .number("deaths", crash.deaths())
        .number("together", crash.together())
        .textArray("nodes", crash.nodes())
        .flag("proven", crash.proven(), false)
        .flag("lasted", crash.lasted(), false)
        .flag("failed", crash.cause() == Cause.FAILED_START, false)
        .text("at", crash.at());
  }

  private static CrashedStart crash(JsonReader fields, Cause cause) {
    return new CrashedStart(
        fields.text("name"),
        fields.number("token"),
        fields.integer("deaths"),
        fields.integer("together"),
        fields.textArray("nodes"),
        fields.flag("proven", false),
        fields.flag("lasted", false),
        cause,
        fields.instant("at"));
  }

  static void write(JsonWriter out, HostDocument host) {
    out.text("process", host.process())
        .text("host", host.host())
        .number("pid", host.pid())
        .text("version", host.version())
        .number("featureSet", host.featureSet())
        .text("since", host.since())
        .text("waitsFor", host.waitsFor());
  }

  static HostDocument host(JsonReader fields) {
    return new HostDocument(
        fields.text("process"),
        fields.text("host"),
        fields.number("pid"),
        fields.text("version"),
        fields.integer("featureSet"),
        fields.instant("since"),
        fields.text("waitsFor"));
  }

  static void write(JsonWriter out, RequestsDocument requests) {
    out.array("requests", requests.requests(), AdministrationFormats::request);
  }

  static RequestsDocument requests(JsonReader fields) {
    return new RequestsDocument(fields.array("requests", AdministrationFormats::request));
  }

  private static void request(JsonWriter out, NodeRequest request) {
    out.text("id", request.id())
        .word("kind", request.kind())
        .text("resource", request.resource())
        .text("argument", request.argument(), "")
        .text("by", request.by())
        .text("at", request.at());
  }

  private static NodeRequest request(JsonReader fields) {
    String argument = fields.textOrNull("argument");
    return new NodeRequest(
        fields.text("id"),
        fields.word("kind", NodeRequest.Kind.class),
        fields.textOrNull("resource"),
        argument == null ? "" : argument,
        fields.text("by"),
        fields.instant("at"));
  }

  static void write(JsonWriter out, AnswersDocument answers) {
    out.text("process", answers.process())
        .array("answers", answers.answers(), AdministrationFormats::answer);
  }

  static AnswersDocument answers(JsonReader fields) {
    return new AnswersDocument(
        fields.text("process"), fields.array("answers", AdministrationFormats::answer));
  }

  private static void answer(JsonWriter out, AnswersDocument.Answer answer) {
    out.text("request", answer.request())
        .flag("done", answer.done(), false)
        .text("text", answer.text())
        .text("at", answer.at());
  }

  private static AnswersDocument.Answer answer(JsonReader fields) {
    return new AnswersDocument.Answer(
        fields.text("request"),
        fields.flag("done", false),
        fields.text("text"),
        fields.instant("at"));
  }

  static void write(JsonWriter out, HistoryDocument history) {
    out.array("entries", history.entries(), AdministrationFormats::entry)
        .array("departed", history.departed(), ActivationLogFormat::departed);
    ActionLogFormat.write(out, history.actions());
  }

  static HistoryDocument history(JsonReader fields) {
    return new HistoryDocument(
        fields.array("entries", AdministrationFormats::entry),
        fields.array("departed", ActivationLogFormat::departed),
        ActionLogFormat.log(fields));
  }

  private static void entry(JsonWriter out, HistoryDocument.Entry entry) {
    out.number("number", entry.number())
        .text("at", entry.at())
        .word("kind", entry.kind())
        .text("dc", entry.dc())
        .text("node", entry.node())
        .text("resource", entry.resource())
        .number("token", entry.token(), 0)
        .text("text", entry.text())
        .flag("goodNews", entry.goodNews(), false)
        .textArray("omitted", entry.omitted());
  }

  private static HistoryDocument.Entry entry(JsonReader fields) {
    // An older DC writes no flag, and drops it from the entries that it keeps.
    HistoryDocument.Entry plain =
        new HistoryDocument.Entry(
            fields.number("number"),
            fields.instant("at"),
            fields.word("kind", HistoryDocument.Kind.class),
            fields.text("dc"),
            fields.textOrNull("node"),
            fields.textOrNull("resource"),
            fields.number("token", 0),
            fields.text("text"));
    return new HistoryDocument.Entry(
        plain.number(),
        plain.at(),
        plain.kind(),
        plain.dc(),
        plain.node(),
        plain.resource(),
        plain.token(),
        plain.text(),
        fields.flag("goodNews", plain.goodNews()),
        fields.textArray("omitted"));
  }

  static void claim(JsonWriter out, Claim claim) {
    out.text("owner", claim.owner())
        .text("reason", claim.reason(), "")
        .text("since", claim.since())
        .text("until", claim.until())
        .flag("outlived", claim.outlived(), false);
  }

  static Claim claim(JsonReader fields) {
    String reason = fields.textOrNull("reason");
    return new Claim(
        fields.text("owner"),
        reason == null ? "" : reason,
        fields.instant("since"),
        fields.instantOrNull("until"),
        fields.flag("outlived", false));
  }

  private static JsonWriter claims(SortedMap<String, List<Claim>> claims) {
    JsonWriter out = JsonWriter.empty();
    claims.forEach((name, all) -> out.array(name, all, AdministrationFormats::claim));
    return out;
  }

  private static SortedMap<String, List<Claim>> claims(@Nullable JsonReader fields) {
    SortedMap<String, List<Claim>> claims = new TreeMap<>();
    if (fields != null) {
      for (String name : fields.names()) {
        claims.put(name, fields.array(name, AdministrationFormats::claim));
      }
    }
    return claims;
  }

  static void location(JsonWriter out, ResourceLocation constraint) {
    out.text("id", constraint.id()).text("resource", constraint.resource());
    ConfigFormat.location(out, constraint.location());
    out.text("until", constraint.until());
  }

  static ResourceLocation location(JsonReader fields) {
    return new ResourceLocation(
        fields.text("id"),
        fields.text("resource"),
        ConfigFormat.location(fields),
        fields.instantOrNull("until"));
  }

  static void participation(JsonWriter out, Participation participation) {
    out.flag("enabled", participation.enabled(), true);
    Wish wish = participation.wish();
    if (wish != null) {
      out.object(
          "wish",
          JsonWriter.empty()
              .flag("started", wish.started(), false)
              .text("process", wish.process())
              .text("by", wish.by())
              .text("at", wish.at()));
    }
  }

  static Participation participation(JsonReader fields) {
    JsonReader wish = fields.objectOrNull("wish");
    return new Participation(
        fields.flag("enabled", true),
        wish == null
            ? null
            : new Wish(
                wish.flag("started", false),
                wish.text("process"),
                wish.text("by"),
                wish.instant("at")));
  }

  /**
   * Writes the change notes: the whole list, and the newest note in the form that older versions
   * read. That form has no newer fields, because older versions would preserve them and so attach
   * them to their own changes.
   */
  static void writeChanges(JsonWriter out, List<ChangeNote> changes) {
    if (!changes.isEmpty()) {
      ChangeNote newest = changes.getLast();
      out.object(
          "change",
          JsonWriter.empty()
              .text("by", newest.by())
              .text("via", newest.via())
              .text("at", newest.at()));
      out.array("changes", changes, AdministrationFormats::change);
    }
  }

  /**
   * Reads the change notes. Older versions write only the newest note and leave the list unchanged.
   */
  static List<ChangeNote> readChanges(JsonReader fields) {
    List<ChangeNote> changes = fields.array("changes", AdministrationFormats::change);
    JsonReader newest = fields.objectOrNull("change");
    if (newest != null) {
      ChangeNote change =
          new ChangeNote(newest.text("by"), newest.text("via"), newest.instant("at"));
      if (changes.isEmpty() || !isSame(changes.getLast(), change)) {
        changes.add(change);
      }
    }
    return changes;
  }

  private static boolean isSame(ChangeNote one, ChangeNote other) {
    return one.by().equals(other.by())
        && one.via().equals(other.via())
        && one.at().equals(other.at());
  }

  private static void change(JsonWriter out, ChangeNote change) {
    out.text("by", change.by())
        .text("via", change.via())
        .text("at", change.at())
        .text("node", change.node())
        .text("what", change.what());
  }

  private static ChangeNote change(JsonReader fields) {
    return new ChangeNote(
        fields.text("by"),
        fields.text("via"),
        fields.instant("at"),
        fields.textOrNull("node"),
        fields.textOrNull("what"));
  }
}
