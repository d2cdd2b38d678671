package io.pacekeeper.core.controller.engine;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Warms up the JVM's failover code by simulating failovers between two nodes in memory. Without
 * that, the first real failover would take many times as long as later ones, while services are
 * down.
 *
 * <p>In the simulation, the other node is the DC and dies, and this node takes over with the orders
 * that were planned in advance for that loss. Then the other node joins and dies again, and finally
 * this node leaves. Real starts and stops are not warmed up, because that does not make a failover
 * clearly faster.
 *
 * <p>See {@code docs/design/build.md#warm-up}.
 */
public final class FailoverWarmup {

  private static final Duration AFTER_JOINING = Duration.ofMillis(2500);
  private static final Duration BEFORE_PLANS = Duration.ofMillis(500);
  private static final Duration AFTER_DEATH = Duration.ofMillis(500);

  /** More resources would not warm up any more code. */
  private static final int MAX_RESOURCES = 100;

  private final ControllerOptions options;
  private final Consumer<? super Transaction> written;
  private final BooleanSupplier goesOn;
  private final Consumer<String> onIllegalTransition;
  private final MemoryCluster cluster = new MemoryCluster((node, step) -> step(step));

  private FailoverWarmup(
      ControllerOptions options,
      Consumer<? super Transaction> written,
      BooleanSupplier goesOn,
      Consumer<String> onIllegalTransition) {
    this.options = options;
    this.written = written;
    this.goesOn = goesOn;
    this.onIllegalTransition = onIllegalTransition;
  }

  /**
   * Simulates once.
   *
   * @param options the node's own; nothing of them is called but the source of incarnations
   * @param written told what would have been written, so that that can be exercised, too
   * @param goesOn asked now and then whether there is a reason to go on
   * @param onIllegalTransition passed to the {@link Controller} of each simulated node
   */
  public static void play(
      ControllerOptions options,
      Consumer<? super Transaction> written,
      BooleanSupplier goesOn,
      Consumer<String> onIllegalTransition) {
    new FailoverWarmup(options, written, goesOn, onIllegalTransition).play();
  }

  private void play() {
    String other = other();
    enter(other, BEFORE_PLANS);
    enter(options.node(), AFTER_JOINING);
    die(other);
    enter(other, BEFORE_PLANS);
    die(other);
    enter(other, AFTER_JOINING);
    cluster.tell(options.node(), new Input.LeaveRequested("the warm-up ends"));
    cluster.pass(AFTER_DEATH, goesOn);
  }

  private ControllerOptions optionsOf(String name) {
    NodeOptions settings = options.settings();
    List<ResourceDefinition> own =
        options.resources().stream()
            .filter(one -> one.agent() == null)
            .limit(MAX_RESOURCES)
            .toList();
    return new ControllerOptions(
        name,
        options.host(),
        options.pid(),
        options.version(),
        options.incarnations(),
        Stream.concat((own.isEmpty() ? samples() : own).stream(), Stream.of(returning())).toList(),
        FencingDefinition.NONE,
        settings
            .withJoining(JoinOptions.DEFAULTS)
            .withTiming(settings.timing().withStartupDelay(TimingOptions.DEFAULTS.startupDelay())),
        /* hostAgents= */ false,
        Machine.UNKNOWN,
        Map.of());
  }

  /** A node without resources is likely to get many later. */
  private List<ResourceDefinition> samples() {
    return IntStream.range(0, MAX_RESOURCES)
        .mapToObj(i ->
            Resource.whileOpen("sample" + i, activation -> () -> {})
                .prefers(options.node(), i % 2)
                .build()
                .definition())
        .toList();
  }

  /**
   * A resource that moves back to the other node. Without it, most clusters would leave the policy
   * engine cold.
   */
  private ResourceDefinition returning() {
    return Resource.whileOpen("warmup-returns", activation -> () -> {})
        .prefers(other(), 100)
        .build()
        .definition();
  }

  private String other() {
    return options.node().equals("other") ? "another" : "other";
  }

  private void enter(String name, Duration stays) {
    cluster.add(name, new Controller(optionsOf(name), onIllegalTransition));
    cluster.pass(stays, goesOn);
  }

  private void die(String name) {
    cluster.kill(name);
    cluster.pass(AFTER_DEATH, goesOn);
  }

  private List<Effect> step(Supplier<List<Effect>> step) {
    List<Effect> effects = step.get();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Commit commit) {
        written.accept(commit.transaction());
      }
    }
    return effects;
  }
}
