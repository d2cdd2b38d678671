package io.pacekeeper.benchmarks.failover;

import io.pacekeeper.benchmarks.failover.ShardJvm.Placer;
import io.pacekeeper.lab.evidence.EvidenceCheck;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures how soon a fourth node has its share of 1,000 shards, and how many move for that, beside
 * Helix. The only option is {@code --repetitions N}, by default 1.
 *
 * <p>The time runs from the order to join, given to a JVM that is up, to the last start of a shard
 * on that node. All contenders use one ZooKeeper server, and their default timeouts.
 */
public final class ShardBenchmark {
  static final int SHARDS = 1000;
  static final int NODES = 4;

  /** How long Pacekeeper waits after a join, in case a deployment goes on. Each run checks it. */
  private static final double DELAY_MILLIS = 30_000;

  /** A cluster in which nothing has started or stopped for so long is at rest. */
  private static final Duration QUIET = Duration.ofSeconds(3);

  /** The figures of one measurement, with times in milliseconds. */
  private record Measurement(
      double joined,
      double firstMove,
      double total,
      double delay,
      int share,
      int moves,
      long twice) {}

  private ShardBenchmark() {}

  /** Prints a table in Markdown. */
  public static void main(String[] args) throws Exception {
    System.setProperty("logback.configurationFile", FailoverBenchmark.LOGGING);
    if (!String.join(" ", args).matches("(--repetitions [1-9]\\d?)?")) {
      System.err.println("ShardBenchmark: the only option is --repetitions, from 1 to 99");
      System.exit(2);
    }
    int repetitions = args.length == 0 ? 1 : Integer.parseInt(args[1]);
    Path folder = Files.createTempDirectory("shard-benchmark");
    System.err.println("The logs are in " + folder);
    Machine machine = new Machine();
    Map<Placer, List<Measurement>> measurements = new EnumMap<>(Placer.class);
    try (ServerJvm server = ServerJvm.start(folder)) {
      for (int repetition = 1; repetition <= repetitions; repetition++) {
        machine.sample();
        // Pacekeeper is first, so Helix gets the warmer server.
        for (Placer placer : Placer.values()) {
          Measurement measurement =
              run(placer, server.store(), folder.resolve(repetition + "-" + placer));
          System.err.println(placer.title + ": " + measurement);
          measurements.computeIfAbsent(placer, _ -> new ArrayList<>()).add(measurement);
          server.store().clear();
          server.forget();
        }
      }
    }
    machine.sample();
    machine.describe("shards", args).forEach(System.out::println);
    System.out.println(
        "\n| | joined, ms | first move, ms | has its share, ms | chosen delay, ms | without the delay, ms | share | moves | active twice |");
    System.out.println("|---".repeat(9) + "|");
    measurements.forEach((placer, own) -> System.out.println(row(placer, own)));
  }

  private static String row(Placer placer, List<Measurement> measurements) {
    return Stream.<ToDoubleFunction<Measurement>>of(
            Measurement::joined,
            Measurement::firstMove,
            Measurement::total,
            Measurement::delay,
            measurement -> measurement.total - measurement.delay,
            Measurement::share,
            Measurement::moves,
            Measurement::twice)
        .map(figure ->
            Summary.of(measurements.stream().map(figure::applyAsDouble).toList()).toString())
        .collect(Collectors.joining(" | ", "| " + placer.title + " | ", " |"));
  }

  private static Measurement run(Placer placer, Store store, Path folder) throws Exception {
    Path evidence = Files.createFile(Files.createDirectories(folder).resolve("evidence"));
    List<DrivenJvm> jvms = new ArrayList<>();
    try {
      for (int i = 0; i < NODES; i++) {
        String name = ParticipantOptions.nameOf(i);
        jvms.add(
            DrivenJvm.start(
                name,
                folder.resolve(name + ".log"),
                ShardJvm.class,
                List.of(placer.name(), store.connectString(), name, evidence.toString())));
        jvms.get(i).hear(ParticipantJvm.UP);
      }
      if (placer == Placer.PACEKEEPER) {
        // Together, or the first would get all shards, and the moves from it would be a rehearsal.
        order(jvms.subList(0, NODES - 1), ParticipantJvm.CONNECT);
      } else {
        order(jvms.subList(0, 1), ParticipantJvm.CONNECT);
        order(jvms.subList(1, NODES - 1), ParticipantJvm.CONNECT);
        order(jvms.subList(0, 1), ParticipantJvm.BEGIN);
      }
      awaitRest(evidence, NODES - 1);
      Waits.awaitIdleJvms();
      long begun = System.nanoTime();
      order(jvms.subList(NODES - 1, NODES), ParticipantJvm.CONNECT);
      long joined = System.nanoTime();
      awaitRest(evidence, NODES);
      return evaluate(placer, EvidenceFile.read(evidence), begun, joined);
    } finally {
      for (DrivenJvm jvm : jvms) {
        jvm.killWithChildren();
      }
    }
  }

  private static void order(List<DrivenJvm> jvms, String line) throws InterruptedException {
    jvms.forEach(jvm -> jvm.say(line));
    for (DrivenJvm jvm : jvms) {
      jvm.hear(ParticipantJvm.DONE);
    }
  }

  /** Not every placer is exact, so four fifths of an even share are enough. */
  private static void awaitRest(Path evidence, int nodes) throws Exception {
    Waits.await(
        "shards on " + nodes + " nodes",
        () -> {
          Waits.keepStill();
          if (Files.getLastModifiedTime(evidence).toInstant().plus(QUIET).isAfter(Instant.now())) {
            return false;
          }
          Activity now = new Activity(EvidenceFile.read(evidence));
          return now.isSettled(SHARDS, 1)
              && IntStream.range(0, nodes)
                  .allMatch(
                      i -> now.on(ParticipantOptions.nameOf(i)).size() >= 0.8 * SHARDS / nodes);
        });
  }

  private static Measurement evaluate(
      Placer placer, List<EvidenceLine> all, long begun, long joined) {
    String newcomer = ParticipantOptions.nameOf(NODES - 1);
    List<EvidenceLine> since = all.stream().filter(line -> line.nanos() - begun > 0).toList();
    List<EvidenceLine> starts = since.stream().filter(line -> line.event() == Event.START).toList();
    long first = since.stream().mapToLong(EvidenceLine::nanos).min().orElseThrow();
    long last =
        starts.stream()
            .filter(line -> line.node().equals(newcomer))
            .mapToLong(EvidenceLine::nanos)
            .max()
            .orElseThrow();
    EvidenceCheck check = EvidenceCheck.of(all, List.of());
    if (placer == Placer.PACEKEEPER && !check.violations().isEmpty()) {
      throw new IllegalStateException("what must never be: " + check.violations());
    }
    Measurement measurement =
        new Measurement(
            (joined - begun) / 1e6,
            (first - begun) / 1e6,
            (last - begun) / 1e6,
            placer == Placer.PACEKEEPER ? DELAY_MILLIS : 0,
            new Activity(all).on(newcomer).size(),
            starts.size(),
            check.gaps().stream()
                .filter(gap -> gap.nanos() < 0 && gap.since() - begun > 0)
                .count());
    if (measurement.firstMove < measurement.delay) {
      throw new IllegalStateException("a shard has moved within the delay: correct DELAY_MILLIS");
    }
    return measurement;
  }
}
