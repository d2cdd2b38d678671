package io.pacekeeper.cli.resource;

import io.pacekeeper.cli.shared.ClaimOptions;
import io.pacekeeper.cli.shared.ReleaseOptions;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.RestartResource;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that stop and start resources, and put them in maintenance. */
final class ResourceSwitch {
  private ResourceSwitch() {}

  /** A command for one or more resources. */
  private abstract static class ResourcesCommand implements Callable<Integer> {
    @Spec CommandSpec spec;

    @Parameters(arity = "1..*", paramLabel = "RESOURCE", description = "The resources or groups.")
    List<String> resources;
  }

  /** {@code pk resource disable}. */
  @Command(
      name = "disable",
      sortOptions = false,
      description = "Stops resources until they are enabled again.")
  static final class Disable extends ResourcesCommand {
    @Mixin private ClaimOptions options;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = ResourceMove.TIMEOUT,
        description = "Waits until they have stopped, for 2m by default.")
    private @Nullable String timeout;

    @Option(
        names = "--safe",
        description = "Changes nothing if other resources would stop, move or be demoted.")
    private boolean safe;

    @Override
    public Integer call() {
      AddClaim verb = options.verb(Claimable.DISABLED, resources);
      return new VerbRunner(spec, timeout).run(safe ? verb.withoutSideEffects() : verb);
    }
  }

  /** {@code pk resource enable}. */
  @Command(
      name = "enable",
      sortOptions = false,
      description =
          "Lets the cluster run resources again, unless somebody else still wants them stopped.")
  static final class Enable extends ResourcesCommand {
    @Mixin private ReleaseOptions options;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = ResourceMove.TIMEOUT,
        description = "Waits until they have started, for 2m by default.")
    private @Nullable String timeout;

    @Override
    public Integer call() {
      return new VerbRunner(spec, timeout).run(options.verb(Claimable.DISABLED, resources));
    }
  }

  /** {@code pk resource maintenance}. */
  @Command(
      name = "maintenance",
      sortOptions = false,
      description = "Does not start, stop or monitor these resources. Running ones keep running.")
  static final class Maintenance extends ResourcesCommand {
    @Mixin private ClaimOptions options;

    @Override
    public Integer call() {
      return new VerbRunner(spec).run(options.verb(Claimable.RESOURCE_MAINTENANCE, resources));
    }
  }

  /** {@code pk resource unmaintenance}. */
  @Command(
      name = "unmaintenance",
      sortOptions = false,
      description =
          "Manages resources again, unless somebody else still wants them in maintenance.")
  static final class Unmaintenance extends ResourcesCommand {
    @Mixin private ReleaseOptions options;

    @Override
    public Integer call() {
      return new VerbRunner(spec).run(options.verb(Claimable.RESOURCE_MAINTENANCE, resources));
    }
  }

  /** {@code pk resource restart}. */
  @Command(
      name = "restart",
      sortOptions = false,
      description = {
        "Stops a resource or group and starts it again, in order with its dependents, and waits"
            + " until it has started.",
        "If this is interrupted, the cluster starts it again."
      })
  static final class Restart implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(paramLabel = "RESOURCE", description = "The resource, group or shard.")
    private String resource;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        defaultValue = ResourceMove.TIMEOUT,
        description = "How long to wait for the stop, and again for the start; by default 2m.")
    private String timeout;

    @Override
    public Integer call() {
      return new VerbRunner(spec, timeout).run(new RestartResource(resource));
    }
  }
}
