package io.pacekeeper.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class EscapingWriterTest {
  @Test
  void theNeighboursOfPlainCharactersAreEscaped() {
    StringWriter text = new StringWriter();
    PrintWriter out = new EscapingWriter(new PrintWriter(text));

    List.of(" ~\n", "\037", "\177", "\r", "\t").forEach(out::print);

    assertThat(text).hasToString(" ~\n\\u001F\\u007F\\u000D\t");
  }

  @Test
  void plainTextIsNotTakenApartIntoLines() {
    String text = "  \"a\" : 1,\n".repeat(100_000);
    PrintWriter out = new EscapingWriter(new PrintWriter(Writer.nullWriter()));
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    out.print(text);

    // One copy as characters, and one as a string.
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(5L * text.length());
  }
}
