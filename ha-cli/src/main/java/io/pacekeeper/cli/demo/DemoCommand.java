package io.pacekeeper.cli.demo;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.Logging;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.controller.LeaseOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk demo}: a cluster to look at, with nothing to set up. */
@Command(
    name = "demo",
    sortOptions = false,
    description =
        "Runs a cluster of four JVMs on this host, kills one, shuts one down, puts one in standby"
            + " and ends that, makes a service sick, has a frozen JVM fenced, and shows how the"
            + " services move. Takes about half a minute and leaves only a class archive behind.")
public final class DemoCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private RootCommand pk;

  @Option(
      names = "--keep",
      description = "Keeps the cluster running afterwards until you press Enter or Ctrl-C.")
  private boolean keep;

  @Option(
      names = "--lease",
      paramLabel = "DURATION",
      description = "The length of a node's lease; by default 6s.")
  private @Nullable String lease;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Keeps ZooKeeper's data in this folder for the next demo.")
  private @Nullable Path data;

  @Override
  public Integer call() throws DemoFailure, InterruptedException {
    pk.requireNoTarget("pk demo starts its own ZooKeeper and cluster, and cannot use another one");
    Duration length =
        lease == null ? DemoOptions.DEFAULT_LEASE : CommandInput.duration("--lease", lease);
    requireValid(length);
    Path folder = TemporaryFolder.create("pacekeeper-demo-");
    Logging.configure(folder.resolve("demo.log"));
    Demo.run(
        new DemoOptions(folder, data, length, keep),
        spec.commandLine().getOut(),
        spec.commandLine().getErr());
    return ExitStatus.DONE;
  }

  private static void requireValid(Duration lease) {
    try {
      LeaseOptions.ofLength(lease);
    } catch (IllegalArgumentException e) {
      throw new HaException(String.valueOf(e.getMessage()), e);
    }
  }
}
