package io.pacekeeper.store.json;

import io.pacekeeper.api.Names;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PlanDocument;
import java.util.SortedMap;
import java.util.TreeMap;

/** The JSON format of a succession plan. */
final class PlanFormat {
  private PlanFormat() {}

  static void write(JsonWriter out, PlanDocument plan) {
    JsonWriter term = JsonWriter.empty();
    NodeFormats.write(term, plan.term());
    JsonWriter basis = JsonWriter.empty();
    plan.basis().forEach((key, version) -> basis.number(key.path(), version));
    out.text("incarnation", plan.incarnation())
        .object("dc", term)
        .text("number", plan.number())
        .text("until", plan.until())
        .flag("forLeave", plan.forLeave(), false)
        .object("basis", basis)
        .objects("orders", plan.orders(), OperationFormats::write);
  }

  static PlanDocument read(JsonReader fields) {
    SortedMap<DocumentKey, Integer> basis = new TreeMap<>();
    fields.integers("basis").forEach((path, version) -> basis.put(key(path), version));
    return new PlanDocument(
        fields.text("incarnation"),
        NodeFormats.term(fields.object("dc")),
        OperationFormats.number(fields, "number"),
        basis,
        fields.objects("orders", (node, orders) -> OperationFormats.orders(orders)),
        fields.instantOrNull("until"),
        fields.flag("forLeave", false));
  }

  private static DocumentKey key(String path) {
    String node = path.substring(path.indexOf('/') + 1);
    Names.requireValid("node", node);
    for (DocumentKey.Kind kind : DocumentKey.Kind.values()) {
      DocumentKey key = new DocumentKey(kind, kind.isSingle() ? "" : node);
      if (key.path().equals(path)) {
        return key;
      }
    }
    throw new IllegalArgumentException("it depends on '" + path + "', which is not a document");
  }
}
