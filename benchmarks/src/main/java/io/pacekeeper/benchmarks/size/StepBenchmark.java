package io.pacekeeper.benchmarks.size;

import io.pacekeeper.core.controller.Effect;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** How long a step of the DC takes in which nothing is to be done. Every input costs that much. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(3)
@Warmup(iterations = 5, time = 3)
@Measurement(iterations = 3, time = 1)
public class StepBenchmark {
  private Supplier<List<Effect>> step;

  /** Starts 1,000 resources on 32 nodes. */
  @Setup
  public void makeCluster() {
    step = new MeasuredCluster(1000, 32).idleStepOfDc();
  }

  /** Makes the step. */
  @Benchmark
  public List<Effect> step() {
    return step.get();
  }
}
