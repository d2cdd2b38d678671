package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.json.DocumentChunks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A document with its bytes in ZooKeeper. It need not be parsed again while they are unchanged.
 *
 * @param own the content of its own znode
 * @param children the content of its parts or chunks, by name
 * @param codeList the name of the code list that a member points to, or null
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are never changed or compared by equals().
record StoredForm(
    byte[] own, Map<String, byte[]> children, @Nullable String codeList, Document document) {

  static StoredForm inChunks(Document document, byte[] json, @Nullable StoredForm before) {
    List<String> names = new ArrayList<>();
    Map<String, byte[]> chunks = new LinkedHashMap<>();
    for (byte[] chunk : DocumentChunks.cut(json)) {
      String name = DocumentChunks.name(chunk);
      byte[] known = before == null ? null : before.children.get(name);
      names.add(name);
      chunks.put(name, known == null ? DocumentChunks.compress(chunk) : known);
    }
    return new StoredForm(
        DocumentChunks.header(DocumentFormat.kindOf(document), names), chunks, null, document);
  }

  boolean hasChunks() {
    return children.keySet().stream().anyMatch(DocumentChunks::isName);
  }

  boolean holds(byte[] otherOwn, Map<String, byte[]> others) {
    return Arrays.equals(own, otherOwn)
        && children.size() == others.size()
        && children.entrySet().stream()
            .allMatch(child -> Arrays.equals(child.getValue(), others.get(child.getKey())));
  }
}
