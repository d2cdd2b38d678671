package io.pacekeeper.compatibility.field;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pacekeeper.compatibility.Release;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.postgresql.store.Bodies;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.StatusJson;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.zookeeper.json.CodeList;
import io.pacekeeper.zookeeper.json.DocumentChunks;
import io.pacekeeper.zookeeper.json.DocumentParts;
import io.pacekeeper.zookeeper.store.LeaseIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Today's readers understand what the stores of a release have put around its documents. */
class EnvelopesTest {
  private static final String FILE = "every-field-envelopes.json";
  private static final String OVERLAY = "io.pacekeeper.postgresql.store.Overlay";
  private static final String MARK = "mark-1";
  private static final Map<String, String> VALUES = Map.of("shelf", "棚\0");
  private static final DocumentKey KEY = DocumentKey.declared("node1");

  /** It fills more than one chunk, and is small once it is compressed. */
  private static final String LARGE = "shop".repeat(70_000);

  @ParameterizedTest
  @EnumSource(from = "V0_10_0")
  void theChunksOfADocumentAreJoined(Release release) throws IOException {
    List<String> names = DocumentChunks.names(recorded(release, "header"));
    Map<String, byte[]> chunks = new HashMap<>();
    JsonObject recorded = recorded(release, "chunks");
    for (String name : recorded.fields().keySet()) {
      chunks.put(name, Base64.getDecoder().decode(recorded.text(name)));
    }

    assertThat(names).hasSizeGreaterThan(1);
    assertThat(DocumentFormat.parse(DocumentChunks.join(names, chunks))).isEqualTo(large());
  }

  @ParameterizedTest
  @EnumSource(from = "V0_10_0")
  void aMemberNamesItsCodeList(Release release) throws IOException {
    JsonObject member = recorded(release, "member");
    byte[] list = DocumentFormat.bytes(recorded(release, "codeList"));

    assertThat(CodeList.takeName(member)).isEqualTo(DocumentChunks.name(list));
    assertThat(CodeList.read(list)).containsExactly("ledger", "mail");
    assertThat(member.get("format")).isEqualTo(DocumentFormat.FORMAT);
  }

  @ParameterizedTest
  @EnumSource(from = "V0_10_0")
  void aLeaseNamesItsMark(Release release) throws IOException {
    UnknownFields fields = JsonReader.of(recorded(release, "lease")).extras();

    assertThat(Internals.call(LeaseIdentity.class.getName(), "named", fields)).isEqualTo(MARK);
  }

  @ParameterizedTest
  @EnumSource(from = "V0_10_0")
  void aCompressedBodyOfPostgresIsRead(Release release) throws IOException {
    byte[] body = Base64.getDecoder().decode(recorded(release, "row").text("body"));

    assertThat(Internals.callOn(new Bodies(1 << 20, DocumentFormat::parse), "decode", KEY, body))
        .isEqualTo(DocumentFormat.read(KEY.kind(), JsonReader.of(large())));
  }

  @ParameterizedTest
  @EnumSource(from = "V0_10_0")
  void theCheckpointsThatATransactionHasSavedAreRead(Release release) throws IOException {
    assertThat(Internals.call(OVERLAY, "read", StatusJson.line(recorded(release, "overlay"))))
        .isEqualTo(VALUES);
  }

  /** No later release writes parts. */
  @Test
  void thePartsOfADocumentAreJoinedOnlyIfTheyBelongTogether() throws IOException {
    JsonObject whole = znode("directives");
    JsonObject part = znode("directives/part-0");
    DocumentParts.Header header = DocumentParts.takeHeader(whole);

    assertThat(header).isEqualTo(new DocumentParts.Header(1, "4aaed12bb0070b68"));
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            DocumentParts.join(whole, header, 0, znode("directives/part-0").put("stamp", "0")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> DocumentParts.join(whole, header, 1, part));
    assertThat(((JsonObject) whole.get("stopped")).fields()).hasSizeLessThan(300);
    DocumentParts.join(whole, header, 0, part);
    assertThat(((JsonObject) whole.get("stopped")).fields()).hasSize(300);
  }

  @Test
  @EnabledIfSystemProperty(named = Release.RECORD, matches = ".+")
  void recordsThisVersion() throws IOException {
    JsonObject json = new JsonObject();

    List<byte[]> chunks = DocumentChunks.cut(DocumentFormat.bytes(large()));
    List<String> names = chunks.stream().map(DocumentChunks::name).toList();
    json.put("header", DocumentFormat.parse(DocumentChunks.header(KEY.kind(), names)));
    JsonObject children = json.putObject("chunks");
    chunks.forEach(one ->
        children.put(
            DocumentChunks.name(one),
            Base64.getEncoder().encodeToString(DocumentChunks.compress(one))));

    JsonObject member = json.putObject("member");
    member.put("agents", List.of("ledger", "mail"));
    json.put("codeList", DocumentFormat.parse(CodeList.moveOut(member)));

    Object mark = Internals.call(LeaseIdentity.class.getName(), "naming", MARK, UnknownFields.NONE);
    ((UnknownFields) mark).addTo(json.putObject("lease"));

    Object document = DocumentFormat.read(KEY.kind(), JsonReader.of(large()));
    Object body =
        Internals.call(Bodies.class.getName(), "encode", KEY, document, UnknownFields.NONE);
    json.putObject("row")
        .put("body", Base64.getEncoder().encodeToString((byte[]) Internals.callOn(body, "bytes")));
    json.put("overlay", Internals.call(OVERLAY, "write", VALUES));

    Files.writeString(Release.recorded(FILE), StatusJson.pretty(json) + "\n");
  }

  private static JsonObject large() {
    JsonObject json = new JsonObject();
    json.put("type", "declared").put("format", 1).put("application", "shop").put("version", 1);
    json.putObject("refused").put("ledger", LARGE);
    return json;
  }

  private static JsonObject recorded(Release release, String name) throws IOException {
    return (JsonObject) DocumentFormat.parse(release.text(FILE).getBytes(UTF_8)).get(name);
  }

  /** Returns the data of a znode of 0.2.0, which stands in the line after its path. */
  private static JsonObject znode(String path) throws IOException {
    List<String> lines = Release.V0_2_0.lines("large-documents.txt");
    int head =
        IntStream.range(0, lines.size())
            .filter(i -> lines.get(i).startsWith("/pacekeeper/shop/" + path + " "))
            .findFirst()
            .orElseThrow();
    return DocumentFormat.parse(lines.get(head + 1).getBytes(UTF_8));
  }
}
