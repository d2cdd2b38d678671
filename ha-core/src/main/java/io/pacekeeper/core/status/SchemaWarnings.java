package io.pacekeeper.core.status;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Finds installations that are kept apart by their database schemas, but share a cluster. */
@ToolApi
public final class SchemaWarnings {
  /** The node attribute in which a framework names the schema of the application's tables. */
  public static final String ATTRIBUTE = "database-schema";

  private SchemaWarnings() {}

  static void addTo(Warnings warnings, DocumentSet documents) {
    // One node for each application and schema.
    Map<String, Map<String, String>> found = new TreeMap<>();
    for (DocumentKey key : documents.keys(DocumentKey.Kind.MEMBER)) {
      MemberDocument member = documents.get(key, MemberDocument.class);
      DeclaredDocument declared =
          documents.get(DocumentKey.declared(key.node()), DeclaredDocument.class);
      String schema = member == null ? null : member.attributes().get(ATTRIBUTE);
      if (schema != null && declared != null) {
        found
            .computeIfAbsent(declared.application(), name -> new TreeMap<>())
            .putIfAbsent(schema, key.node());
      }
    }
    for (Map<String, String> schemas : found.values()) {
      if (schemas.size() > 1) {
        StringJoiner uses = new StringJoiner(", ");
        schemas.forEach((schema, node) -> uses.add(node + " uses " + schema));
        warnings.add(
            Warning.Kind.CONFIGURATION,
            null,
            "the nodes work in different database schemas (%s), but each service and job runs in only one"
                .formatted(uses),
            "give each installation its own pacekeeper.cluster");
      }
    }
  }
}
