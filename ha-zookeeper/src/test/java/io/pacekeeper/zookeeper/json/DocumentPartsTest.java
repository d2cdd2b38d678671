package io.pacekeeper.zookeeper.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import org.junit.jupiter.api.Test;

/** Reads large documents as releases up to 0.2.0 have split them. */
class DocumentPartsTest {
  private final JsonObject document =
      json("{'parts': {'count': 2, 'stamp': 's'}, 'list': [1], 'map': {'a': {'x': 1}}}");
  private final DocumentParts.Header header = DocumentParts.takeHeader(document);

  private static JsonObject json(String text) {
    return DocumentFormat.parse(text.replace('\'', '"').getBytes(UTF_8));
  }

  private void join(int number, String part) {
    DocumentParts.join(document, header, number, json(part));
  }

  @Test
  void listsAndObjectsContinueInTheParts() {
    join(0, "{'stamp': 's', 'part': 0, 'content': {'list': [2], 'map': {'a': {'y': 2}}}}");
    join(1, "{'stamp': 's', 'part': 1, 'content': {'list': [3], 'map': {'b': 3}, 'more': 4}}");

    assertThat(document)
        .isEqualTo(json("{'list': [1, 2, 3], 'map': {'a': {'x': 1, 'y': 2}, 'b': 3}, 'more': 4}"));
  }

  @Test
  void partsOfTwoWritingsAreNotMixed() {
    assertThatThrownBy(() -> join(1, "{'stamp': 'other', 'part': 1, 'content': {}}"))
        .hasMessage("its part 1 belongs to another version of the document");
  }
}
