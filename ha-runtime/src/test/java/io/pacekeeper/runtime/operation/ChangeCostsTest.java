package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceListener;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A change of one resource costs the same among many others. The bytes that a thread allocates
 * count its work, because they do not depend on the machine's speed.
 */
class ChangeCostsTest extends OperationRunnerFixture {
  private static final int FEW = 20;
  private static final int MANY = 400;

  private final AtomicInteger starts = new AtomicInteger();
  private final ResourceListener listener =
      new ResourceListener() {
        @Override
        public void started(Activation activation) {
          starts.incrementAndGet();
        }
      };

  private static long bytes(Runnable work) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  /** Spring Boot adds a listener to each resource. */
  @Test
  void aStartConcernsOnlyTheListenersOfItsResource() throws Exception {
    for (int i = 0; i < MANY; i++) {
      runner.add(resource("tenant" + i));
    }
    assertEachStartCostsTheSame(i -> {
      active.add("tenant" + i, listener);
      return "tenant" + i;
    });
  }

  @Test
  void theStartOfAShardConcernsNoOtherShard() throws Exception {
    active.add("ledger", listener);

    assertEachStartCostsTheSame(i -> "ledger:" + i);
  }

  private void assertEachStartCostsTheSame(IntFunction<String> names) throws Exception {
    long[] costs = new long[MANY];
    for (int i = 0; i < MANY; i++) {
      assertThat(result(start(names.apply(i), i + 1))).isNull();
      costs[i] = bytes(active::tell);
    }
    assertThat(starts).hasValue(MANY);
    assertThat(median(costs, MANY - FEW)).isLessThan(3 * median(costs, 0));
  }

  @ParameterizedTest
  @ValueSource(strings = {"tenant", "group"})
  void aRemovalReadsNoOtherResource(String prefix) {
    NodeResources resources = new NodeResources("node1", false);
    for (int i = 0; i < MANY; i++) {
      resources.add(
          Resource.whileOpen("tenant" + i, activation -> () -> {}).group("group" + i, 1).build());
    }

    long[] costs = new long[MANY];
    for (int i = 0; i < MANY; i++) {
      String name = prefix + i;
      costs[i] = bytes(() -> resources.remove(name));
    }

    assertThat(resources.all()).isEmpty();
    assertThat(median(costs, 0)).isLessThan(3 * median(costs, MANY - FEW));
  }

  /** A single call may also load a class, or enlarge a table. */
  private static long median(long[] costs, int from) {
    return Arrays.stream(costs, from, from + FEW).sorted().toArray()[FEW / 2];
  }
}
