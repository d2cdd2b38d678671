package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Effect;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** How the simulated services behave: how long an operation takes, and what comes of it. */
public final class ServiceBehaviour {
  /**
   * What becomes of one operation.
   *
   * @param nanos after how long it returns
   * @param failure what it says then, or null if it succeeds
   * @param heedsInterrupt whether it returns sooner when it is interrupted
   */
  public record Course(long nanos, @Nullable String failure, boolean heedsInterrupt) {}

  private static final long MILLI = 1_000_000;

  private final SeededRandom random;
  private double failing;
  private double hanging;
  private double slow;
  private @Nullable BiFunction<String, Effect.RunOperation, Course> script;
  private BiPredicate<String, Operation> lacking = (resource, operation) -> false;
  private BiFunction<String, String, Optional<Course>> sick =
      (process, resource) -> Optional.empty();

  ServiceBehaviour(SeededRandom random) {
    this.random = random;
  }

  /** Sets how likely it is that an operation fails, hangs, or is slow. */
  public void misbehave(double failing, double hanging, double slow) {
    this.failing = failing;
    this.hanging = hanging;
    this.slow = slow;
  }

  /** Sets which operations of which resources fail because their database is away. */
  public void lackDatabase(BiPredicate<String, Operation> which) {
    lacking = which;
  }

  /** Sets the course of the monitors that are sick, by process and resource. */
  public void sicken(BiFunction<String, String, Optional<Course>> monitors) {
    sick = monitors;
  }

  /** Leaves the course of every operation to a function of its process and itself. */
  public void follow(BiFunction<String, Effect.RunOperation, Course> courses) {
    script = courses;
  }

  public void behave() {
    misbehave(0, 0, 0);
  }

  /** How long it takes until a thread has taken up an operation, or the loop an answer. */
  long threadNanos() {
    return random.between(1_000, MILLI);
  }

  /** Returns how much an instance says that it is worth being promoted, or 0 for nothing said. */
  int promotionScore() {
    return random.below(4);
  }

  Course draw(String process, Effect.RunOperation call) {
    if (script != null) {
      return script.apply(process, call);
    }
    Operation operation = call.operation();
    if (lacking.test(call.resource(), operation)) {
      return new Course(random.logBetween(MILLI, 2_000 * MILLI), "the database is away", true);
    }
    Optional<Course> ailment = sick.apply(process, call.resource());
    if (operation == Operation.MONITOR && call.callback() == null && ailment.isPresent()) {
      return ailment.get();
    }
    if (random.chance(hanging)) {
      long forever =
          random.between(Duration.ofSeconds(5).toNanos(), Duration.ofSeconds(60).toNanos());
      return new Course(forever, random.chance(0.5) ? "it hung" : null, random.chance(0.7));
    }
    boolean ends = operation == Operation.STOP || operation == Operation.DEMOTE;
    double likely = ends ? failing / 4 : failing;
    String failure = random.chance(likely) ? "it broke" : null;
    long nanos =
        random.chance(slow)
            ? random.between(200 * MILLI, Duration.ofSeconds(4).toNanos())
            : random.logBetween(MILLI / 10, 50 * MILLI);
    return new Course(nanos, failure, true);
  }
}
