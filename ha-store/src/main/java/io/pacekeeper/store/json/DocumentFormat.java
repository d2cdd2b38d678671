package io.pacekeeper.store.json;

import com.google.common.base.Ascii;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.ElectedDocument;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.TermDocument;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamConstraintsException;

/**
 * Converts documents to and from JSON. Each document states its {@code type} and its {@code format}
 * number. A later version may add fields to a format, and raises the number if older versions would
 * misread the document. Invalid input causes an {@link IllegalArgumentException} with a
 * one-sentence message.
 */
public final class DocumentFormat {
  /** The format that is written, and the newest that is understood. */
  public static final int FORMAT = 1;

  private static final int MAX_PROBLEM = 300;

  private static final Map<Class<? extends Document>, Kind> KINDS =
      Map.ofEntries(
          Map.entry(ConfigDocument.class, Kind.CONFIG),
          Map.entry(NodeDocument.class, Kind.NODE),
          Map.entry(MemberDocument.class, Kind.MEMBER),
          Map.entry(LeaseDocument.class, Kind.LEASE),
          Map.entry(TermDocument.class, Kind.TERM),
          Map.entry(ElectedDocument.class, Kind.ELECTED),
          Map.entry(OrdersDocument.class, Kind.ORDERS),
          Map.entry(ReportDocument.class, Kind.REPORT),
          Map.entry(FencingDocument.class, Kind.FENCING),
          Map.entry(AccessDocument.class, Kind.ACCESS),
          Map.entry(DirectivesDocument.class, Kind.DIRECTIVES),
          Map.entry(HistoryDocument.class, Kind.HISTORY),
          Map.entry(HostDocument.class, Kind.HOST),
          Map.entry(RequestsDocument.class, Kind.REQUESTS),
          Map.entry(AnswersDocument.class, Kind.ANSWERS),
          Map.entry(PlanDocument.class, Kind.PLAN),
          Map.entry(DeclaredDocument.class, Kind.DECLARED),
          Map.entry(CheckpointsDocument.class, Kind.CHECKPOINTS));

  private DocumentFormat() {}

  /** Returns a document as JSON. */
  public static JsonObject write(Document document) {
    JsonWriter out = JsonWriter.empty().word("type", kindOf(document)).number("format", FORMAT);
    switch (document) {
      case ConfigDocument config -> ConfigFormat.write(out, config);
      case NodeDocument node -> NodeFormats.write(out, node);
      case MemberDocument member -> NodeFormats.write(out, member);
      case LeaseDocument lease -> NodeFormats.write(out, lease);
      case TermDocument term -> NodeFormats.write(out, term);
      case ElectedDocument elected -> NodeFormats.write(out, elected);
      case OrdersDocument orders -> OperationFormats.write(out, orders);
      case ReportDocument report -> OperationFormats.write(out, report);
      case FencingDocument fencing -> FencingFormats.write(out, fencing);
      case PlanDocument plan -> PlanFormat.write(out, plan);
      case DeclaredDocument declared -> ConfigFormat.write(out, declared);
      case CheckpointsDocument checkpoints -> CheckpointsFormat.write(out, checkpoints);
      case AccessDocument access -> AdministrationFormats.write(out, access);
      case DirectivesDocument directives -> AdministrationFormats.write(out, directives);
      case HistoryDocument history -> AdministrationFormats.write(out, history);
      case HostDocument host -> AdministrationFormats.write(out, host);
      case RequestsDocument requests -> AdministrationFormats.write(out, requests);
      case AnswersDocument answers -> AdministrationFormats.write(out, answers);
    }
    return out.node();
  }

  /** Returns the kind of key under which a document is stored. */
  public static Kind kindOf(Document document) {
    Kind kind = KINDS.get(document.getClass());
    if (kind == null) {
      throw new IllegalArgumentException("unknown kind of document: " + document.getClass());
    }
    return kind;
  }

  /** Reads a document of the given kind from JSON. */
  public static Document read(Kind kind, JsonReader fields) {
    requireType(fields, JsonWriter.wordOf(kind), FORMAT);
    return switch (kind) {
      case CONFIG -> ConfigFormat.read(fields);
      case NODE -> NodeFormats.node(fields);
      case MEMBER -> NodeFormats.member(fields);
      case LEASE -> NodeFormats.lease(fields);
      case TERM -> NodeFormats.term(fields);
      case ELECTED -> NodeFormats.elected(fields);
      case ORDERS -> OperationFormats.orders(fields);
      case REPORT -> OperationFormats.report(fields);
      case FENCING -> FencingFormats.fencing(fields);
      case ACCESS -> AdministrationFormats.access(fields);
      case DIRECTIVES -> AdministrationFormats.directives(fields);
      case HISTORY -> AdministrationFormats.history(fields);
      case HOST -> AdministrationFormats.host(fields);
      case REQUESTS -> AdministrationFormats.requests(fields);
      case ANSWERS -> AdministrationFormats.answers(fields);
      case PLAN -> PlanFormat.read(fields);
      case DECLARED -> ConfigFormat.declared(fields);
      case CHECKPOINTS -> CheckpointsFormat.read(fields);
    };
  }

  /** Throws unless a document has the expected type, and a format that this version can read. */
  public static void requireType(JsonReader fields, String expected, int newest) {
    String type = fields.text("type");
    if (!type.equals(expected)) {
      throw new IllegalArgumentException(
          "it should be of type '" + expected + "', but is of type '" + type + "'");
    }
    int format = fields.integer("format");
    if (format < 1 || format > newest) {
      throw new IllegalArgumentException(
          "it has format " + format + ", and this version reads formats up to " + newest);
    }
  }

  /**
   * Checks the size of JSON before it is parsed into a tree, to limit the memory that takes.
   *
   * @param depth the maximum nesting depth
   * @param tokens the maximum number of values, names and braces
   */
  public static void requireWithin(byte[] bytes, int depth, int tokens) {
    try (JsonParser parser = JsonTrees.parser(bytes)) {
      int open = 0;
      int count = 0;
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        open += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
        count++;
        if (open > depth) {
          throw new IllegalArgumentException("it is nested deeper than " + depth + " levels");
        }
        if (count > tokens) {
          throw new IllegalArgumentException("it has more than " + tokens + " parts");
        }
      }
    } catch (JacksonException e) {
      throw new IllegalArgumentException(whyNotParsed(e), e);
    }
  }

  /** Serializes JSON for the store. */
  public static byte[] bytes(JsonObject json) {
    return JsonTrees.bytes(json);
  }

  /** Parses a stored JSON object. */
  public static JsonObject parse(byte[] bytes) {
    if (bytes.length == 0) {
      throw new IllegalArgumentException("it is empty");
    }
    try {
      if (JsonTrees.read(bytes) instanceof JsonObject object) {
        return object;
      }
    } catch (JacksonException e) {
      throw new IllegalArgumentException(whyNotParsed(e), e);
    }
    throw new IllegalArgumentException("it is not a JSON object");
  }

  /** Returns why JSON could not be parsed. */
  public static String whyNotParsed(JacksonException e) {
    String message = String.valueOf(e.getOriginalMessage());
    return e instanceof StreamConstraintsException
        ? "it is past a limit: " + Ascii.toLowerCase(message.replaceAll(", from `[^`]*`", ""))
        : "it is not JSON: " + message;
  }

  /** Returns why something could not be read, as one short line. */
  public static String problem(RuntimeException e) {
    String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
    return UserText.line(message, MAX_PROBLEM);
  }
}
