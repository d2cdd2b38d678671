package io.pacekeeper.simulator.costs;

import static java.util.Objects.requireNonNull;

import io.pacekeeper.simulator.costs.draw.Draw;
import io.pacekeeper.simulator.costs.tally.Costs;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The program behind {@code lab/costs}. It compiles the working tree and an earlier build, lets
 * both play the same seeds, and reports the seeds that now cost clearly more. The simulations judge
 * one build by invariants, so they cannot see that a recovery has become dearer: for example, that
 * a fault which cost no failover now costs 34.
 */
public final class CompareCosts {
  private CompareCosts() {}

  /**
   * Ends with 0 if no seed is worse except as a trade, with 1 if one is, and with 2 without a
   * verdict.
   */
  @SuppressWarnings("CatchAndPrintStackTrace") // An uncaught exception would end with 1.
  public static void main(String[] args) throws InterruptedException {
    int status = 2;
    try {
      Options options = Options.parse(List.of(args));
      Path root = Path.of("").toAbsolutePath();
      status = run(options, root, System.getProperty("costs.libraries", ""), System.out) ? 0 : 1;
    } catch (Refusal e) {
      System.err.println(e.getMessage());
    } catch (IOException | RuntimeException e) {
      e.printStackTrace();
    }
    System.exit(status);
  }

  private static boolean run(Options options, Path root, String libraries, PrintStream out)
      throws IOException, InterruptedException {
    Git git = new Git(root);
    Changelog changelog = new Changelog(Files.readString(root.resolve("CHANGELOG.md")));
    Baseline baseline = Baseline.find(options.build(), changelog, git);
    Trades trades =
        baseline.tradesSince(Files.readString(root.resolve(Trades.FILE)), changelog, git);
    Builds builds = new Builds(git, root.resolve(".costs"), libraries);
    Build tree = builds.ofWorkingTree();
    Build old = builds.of(baseline);

    Long replayed = options.replayed();
    if (replayed != null) {
      old.trace(replayed, options.incident(), out);
      tree.trace(replayed, options.incident(), out);
      return true;
    }
    List<Long> seeds = options.seeds();
    Map<Long, Costs> after = tree.costs(seeds);
    Map<Long, Costs> before = old.costs(seeds);
    Comparison comparison =
        new Comparison(
            seeds.stream()
                .map(seed ->
                    new Difference(
                        seed,
                        Draw.of(seed),
                        requireNonNull(before.get(seed)),
                        requireNonNull(after.get(seed))))
                .toList(),
            trades);
    comparison.report(baseline.name()).forEach(out::println);
    return comparison.failures().isEmpty();
  }
}
