package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.shared.EscapingWriter;
import io.pacekeeper.testkit.junit.VirtualCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code pk} shows the values of users in full, and a terminal only prints them. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnprintableTextTest {
  private static final String VALUE = "Z\u00fcrich  a\u001b[1m\0\r\n\u009b\u202e\udb40\udc41z";
  private static final String SHOWN =
      "Z\u00fcrich  a\\u001B[1m\\u0000\\u000D\\u000A\\u009B\\u202E\\uDB40\\uDC41z";
  private static final String ONLY_PRINTABLE = "[ -~\u00fc\n]*";

  private final VirtualCluster virtual = new VirtualCluster();

  @BeforeAll
  void start() {
    Resource ledger =
        Resource.whileOpen(
                "ledger",
                activation -> {
                  activation.publish("note", VALUE);
                  activation.checkpoints().save("note", VALUE);
                  return () -> {};
                })
            .checkpoints()
            .build();
    virtual.cluster().start(node -> node.attribute("note", VALUE).resource(ledger));
    virtual.cluster().advance(Duration.ofSeconds(3));
  }

  @AfterAll
  void close() {
    virtual.cluster().close();
  }

  @ParameterizedTest
  @CsvSource({"node attribute", "resource locate ledger"})
  void aValueKeepsItsSpacesAndStaysOnItsLine(String command) {
    assertThat(virtual.pk(command.split(" ")).out())
        .contains("note=" + SHOWN + "\n")
        .matches(ONLY_PRINTABLE);
  }

  @Test
  void aCheckpointIsEscaped() {
    assertThat(virtual.pk("checkpoint", "show").out())
        .contains("\\u009B\\u202E")
        .matches(ONLY_PRINTABLE);
  }

  @ParameterizedTest
  @CsvSource({"status, /nodes/0/attributes/note", "checkpoint show, /checkpoints/0/values/note"})
  void jsonIsEscapedAndKeepsTheValue(String command, String field) throws IOException {
    String json = virtual.pk((command + " --json").split(" ")).out();

    assertThat(json).matches(ONLY_PRINTABLE);
    assertThat(new ObjectMapper().readTree(json).at(field).asText()).isEqualTo(VALUE);
  }

  @Test
  void anErrorThatQuotesAnArgumentIsEscaped() {
    assertThat(PkCall.pk(Map.of(), "a\u001b[1m").err()).contains("unknown command 'a\\u001B[1m'");
  }

  @Test
  void pkItselfCanStillClearTheScreen() {
    StringWriter terminal = new StringWriter();
    EscapingWriter out = new EscapingWriter(new PrintWriter(terminal));

    out.clearScreen();
    out.print("\u001b[2J\ta\r\n");

    assertThat(terminal.toString()).startsWith("\u001b[H").endsWith("\\u001B[2J\ta\r\n");
  }
}
