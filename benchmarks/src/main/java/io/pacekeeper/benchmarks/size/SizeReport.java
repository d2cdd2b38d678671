package io.pacekeeper.benchmarks.size;

import com.google.common.math.Quantiles;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.json.DocumentChunks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Prints what clusters of some sizes cost, as medians. Arguments: sizes such as {@code 50000x200}.
 */
public final class SizeReport {
  private static final Duration REST = Duration.ofSeconds(20);
  private static final int TRIALS = 5;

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
    List<List<Long>> trials =
        Stream.generate(() -> trial(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1])))
            .limit(TRIALS)
            .toList();
    StringBuilder row = new StringBuilder("| " + size + " |");
    for (int column = 0; column < trials.get(0).size(); column++) {
      List<Long> figures = new ArrayList<>();
      for (List<Long> trial : trials) {
        figures.add(trial.get(column));
      }
      row.append(String.format(Locale.ROOT, " %,.0f |", Quantiles.median().compute(figures)));
    }
    System.out.println(row);
  }

  /** Returns a figure for each column. */
  private static List<Long> trial(int resources, int nodes) {
    MeasuredCluster cluster = new MeasuredCluster(resources, nodes);
    long start = cluster.work.getOrDefault(MeasuredCluster.node(0), 0L);
    cluster.pass(REST);
    cluster.writes = 0;
    cluster.pass(REST);
    long writes = cluster.writes / REST.toSeconds();
    Duration node = cluster.failOver(MeasuredCluster.node(3));
    Duration dc = cluster.failOver(MeasuredCluster.node(0));
    byte[] config =
        DocumentFormat.bytes(DocumentFormat.write(cluster.document(DocumentKey.CONFIG)));
    long compressed =
        DocumentChunks.cut(config).stream()
            .mapToLong(chunk -> DocumentChunks.compress(chunk).length)
            .sum();
    return List.of(
        start / 1_000_000,
        node.toMillis(),
        dc.toMillis(),
        cluster.maxStep / 1_000_000,
        writes,
        config.length / 1024L,
        compressed / 1024);
  }
}
