package io.pacekeeper.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The code that keeps the lease waits for nothing that it shares with the application. */
@Tag("slow")
class LeaseKeepingTest {
  /** What runs on the loop, the guard, the companion's threads and ZooKeeper's event thread. */
  private static final List<String> KEEPERS =
      List.of(
          "core.controller.",
          "postgresql.connection.",
          "postgresql.store.",
          "runtime.ClusterReader",
          "runtime.DecisionThread",
          "runtime.IllegalTransitions",
          "runtime.NodeLoop",
          "runtime.NodeThread",
          "runtime.SchedulerInputFiles",
          "runtime.ServiceLocator",
          "runtime.WarmupThread",
          "runtime.companion.CompanionProcess",
          "runtime.fencing.ThreadedFencer",
          "runtime.health.",
          "runtime.lease.",
          "runtime.operation.Observers",
          "runtime.operation.OperationThreads",
          "runtime.peer.",
          "runtime.thread.RestartingRunnable",
          "store.json.",
          "zookeeper.access.",
          "zookeeper.connection.",
          "zookeeper.json.",
          "zookeeper.store.");

  /** Methods that run on a thread for which others wait only briefly. */
  private static final Set<String> ASIDE = Set.of("LastWords.print", "LastWords.speak");

  @Test
  void itUsesNoLoggerPoolOrTimerOfTheApplication() {
    Set<String> sharing = new TreeSet<>();
    for (String keeper : KEEPERS) {
      List<JavaClass> types =
          ProductClasses.ALL.stream()
              .filter(type -> type.getName().startsWith("io.pacekeeper." + keeper))
              .toList();
      assertThat(types).as(keeper).isNotEmpty();
      for (JavaClass type : types) {
        type.getAccessesFromSelf().stream()
            .filter(LeaseKeepingTest::isShared)
            .forEach(use -> sharing.add(type.getSimpleName() + "." + use.getOrigin().getName()));
      }
    }

    assertThat(sharing)
        .as("log with BackgroundLog, and use a thread of the node")
        .containsExactlyInAnyOrderElementsOf(ASIDE);
  }

  private static boolean isShared(JavaAccess<?> use) {
    String name = use.getName();
    boolean ownThread = use.getTarget().getFullName().endsWith(".Executor)");
    return switch (use.getTargetOwner().getSimpleName()) {
      case "Logger", "ForkJoinPool", "ForkJoinTask" -> true;
      case "SafeLog" -> !name.equals("<init>");
      case "System" -> name.matches("out|err");
      case "CompletableFuture", "CompletionStage" ->
          name.matches("delayedExecutor|defaultExecutor|.*Timeout")
              || (name.endsWith("Async") && !ownThread);
      case "Stream", "IntStream", "LongStream" -> name.equals("parallel");
      default -> name.matches("parallelStream|onExit|printStackTrace");
    };
  }
}
