package io.pacekeeper.benchmarks.size;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonReader;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** How long it takes to write and to read a document about 1,000 resources. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(3)
@Warmup(iterations = 5, time = 3)
@Measurement(iterations = 3, time = 1)
public class CodecBenchmark {
  /** The kind of document. */
  @Param({"CONFIG", "ORDERS"})
  public DocumentKey.Kind kind = DocumentKey.Kind.CONFIG;

  private Document document;
  private byte[] json;

  /** Takes the document from a cluster. */
  @Setup
  public void makeDocument() {
    document =
        new MeasuredCluster(1000, 1)
            .document(new DocumentKey(kind, kind.isSingle() ? "" : MeasuredCluster.node(0)));
    json = DocumentFormat.bytes(DocumentFormat.write(document));
  }

  /** Writes it. */
  @Benchmark
  public byte[] write() {
    return DocumentFormat.bytes(DocumentFormat.write(document));
  }

  /** Reads it. */
  @Benchmark
  public Document read() {
    return DocumentFormat.read(kind, JsonReader.of(DocumentFormat.parse(json)));
  }
}
