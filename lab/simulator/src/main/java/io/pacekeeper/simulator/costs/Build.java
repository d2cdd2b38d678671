package io.pacekeeper.simulator.costs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.pacekeeper.simulator.costs.tally.Costs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A compiled build with the play, which runs in JVMs of its own.
 *
 * @param results the file with a line for each seed that this build has played
 */
record Build(String name, String classPath, Path results) {
  private static final String PLAYER = Build.class.getPackageName() + ".play.Player";

  /** The optimizing compiler costs more processor time than it saves in a short batch. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx512m",
          "-Xmn128m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-Dslf4j.internal.verbosity=ERROR");

  private static final int SEEDS_BETWEEN_REPORTS = 100;

  /**
   * Returns the costs of at least these seeds. Plays those that have no result yet, on all
   * processors.
   */
  Map<Long, Costs> costs(List<Long> seeds) throws IOException, InterruptedException {
    Map<Long, Costs> known = readResults();
    Queue<Long> open =
        new ConcurrentLinkedQueue<>(
            seeds.stream().filter(seed -> !known.containsKey(seed)).toList());
    int players = Math.min(open.size(), Runtime.getRuntime().availableProcessors());
    if (players == 0) {
      return known;
    }
    System.err.println("playing " + open.size() + " seeds on " + name);
    AtomicInteger left = new AtomicInteger(open.size());
    Callable<Boolean> player =
        () -> {
          play(open, left);
          return true;
        };
    ExecutorService threads = Executors.newFixedThreadPool(players);
    try {
      for (Future<Boolean> ended : threads.invokeAll(Collections.nCopies(players, player))) {
        ended.get();
      }
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Refusal refusal ? refusal : new IllegalStateException(e);
    } finally {
      threads.shutdown();
    }
    return readResults();
  }

  /** Each result is stored at once, so the next call continues a comparison that was cut off. */
  private void play(Queue<Long> open, AtomicInteger left) throws IOException {
    Process player = player(List.of()).start();
    try (Writer seeds = player.outputWriter(UTF_8);
        BufferedReader answers = player.inputReader(UTF_8)) {
      for (Long seed = open.poll(); seed != null; seed = open.poll()) {
        seeds.write(seed + "\n");
        seeds.flush();
        String answer = answers.readLine();
        if (answer == null) {
          open.clear();
          throw unfinished(seed);
        }
        Files.writeString(results, seed + " " + Costs.parse(answer) + "\n", CREATE, APPEND);
        int rest = left.decrementAndGet();
        if (rest > 0 && rest % SEEDS_BETWEEN_REPORTS == 0) {
          System.err.println(rest + " seeds are left");
        }
      }
    } finally {
      player.destroy();
    }
  }

  private Map<Long, Costs> readResults() throws IOException {
    Map<Long, Costs> costs = new HashMap<>();
    if (Files.exists(results)) {
      for (String line : Files.readAllLines(results)) {
        try {
          int space = line.indexOf(' ');
          costs.put(Long.valueOf(line.substring(0, space)), Costs.parse(line.substring(space + 1)));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
          throw new Refusal(results + " is damaged: delete it.");
        }
      }
    }
    return costs;
  }

  /** Prints what happens in a seed, or in one of its incidents. */
  void trace(long seed, @Nullable Integer incident, PrintStream out)
      throws IOException, InterruptedException {
    out.println("==== " + name);
    Process player =
        player(Stream.of(seed, incident).filter(Objects::nonNull).map(String::valueOf).toList())
            .start();
    player.getInputStream().transferTo(out);
    if (player.waitFor() != 0) {
      throw unfinished(seed);
    }
  }

  private Refusal unfinished(long seed) {
    return new Refusal(
        "Seed "
            + seed
            + " has not come to its end on "
            + name
            + ": mend the error above, or choose other seeds.");
  }

  private ProcessBuilder player(List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    command.addAll(List.of("-cp", classPath, PLAYER));
    command.addAll(arguments);
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
  }
}
