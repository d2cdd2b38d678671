package io.pacekeeper.benchmarks.size;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.json.DocumentChunks;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Prints what clusters of some sizes cost. Arguments: sizes such as {@code 50000x200}. */
public final class SizeReport {
  private static final Duration REST = Duration.ofSeconds(20);

  private SizeReport() {}

  /** Takes the sizes. */
  public static void main(String[] args) {
    if (!List.of(args).stream()
        .allMatch(size -> size.matches("[1-9]\\d{1,5}x([4-9]|[1-9]\\d{1,3})"))) {
      System.err.println("write each size as RESOURCESxNODES, from 10x4 on");
      System.exit(2);
    }
    System.out.println(
        "| size | start, ms | a node lost with a plan, ms | the DC lost without, ms | longest step, ms | writes/s at rest | config as JSON, KB | compressed, KB |");
    System.out.println("|---|---|---|---|---|---|---|---|");
    for (String size :
        args.length == 0 ? List.of("5000x32", "50000x200", "10000x1000") : List.of(args)) {
      measure(size);
    }
  }

  private static void measure(String size) {
    String[] numbers = size.split("x", -1);
    MeasuredCluster cluster =
        new MeasuredCluster(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    long start = cluster.work.getOrDefault(MeasuredCluster.node(0), 0L);
    cluster.pass(REST);
    cluster.writes = 0;
    cluster.pass(REST);
    long writes = cluster.writes / REST.toSeconds();
    Duration node = cluster.failOver(MeasuredCluster.node(3));
    Duration dc = cluster.failOver(MeasuredCluster.node(0));
    byte[] config =
        DocumentFormat.bytes(DocumentFormat.write(cluster.document(DocumentKey.CONFIG)));
    int compressed =
        DocumentChunks.cut(config).stream()
            .mapToInt(chunk -> DocumentChunks.compress(chunk).length)
            .sum();
    System.out.printf(
        Locale.ROOT,
        "| %s | %,d | %,d | %,d | %,d | %d | %,d | %,d |%n",
        size,
        start / 1_000_000,
        node.toMillis(),
        dc.toMillis(),
        cluster.maxStep / 1_000_000,
        writes,
        config.length / 1024,
        compressed / 1024);
  }
}
