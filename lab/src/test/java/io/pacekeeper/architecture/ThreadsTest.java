package io.pacekeeper.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every thread in the JVM of a node has a test of its failure. A node survives a dead thread, or
 * ends. Below, a name such as {@code -halt} continues {@code ha-CLUSTER}.
 *
 * <p>These failures end the node:
 *
 * <ul>
 *   <li>If {@code -controller} fails, {@code -decisions} meets a full heap, or a fencing thread
 *       fails outside a device's code, the JVM is halted if a service that must not run twice is
 *       active. Otherwise the node ends with an error. The same holds if a standalone node's server
 *       fails to write, or if a ZooKeeper client cannot be created in 60 attempts, a second apart.
 *   <li>If {@code -guard} fails, the JVM is halted. A halt needs no further thread: without {@code
 *       -halt} only a companion says why, without {@code ha-slow-halt} only a companion cuts a slow
 *       halt short, and without {@code -cpu} the reason does not name a CPU limit.
 *   <li>Without {@code pacekeeper-keep-alive}, a Spring application exits with 1. The start fails
 *       if {@code -peers}, {@code pacekeeper-adapters} or a standalone node's threads cannot start.
 * </ul>
 *
 * <p>The node survives the others:
 *
 * <ul>
 *   <li>A thread that lasts, such as {@code -events}, goes on when memory is free. If a companion's
 *       thread fails for another cause, the node starts another companion.
 *   <li>If {@code -decisions}, {@code -close}, {@code ha-stage}, {@code ha-log}, {@code
 *       ha-postgresql-io} or {@code pacekeeper-adapter} cannot start, the caller does the work, and
 *       may block. A job's run and a device's call wait for a thread. Without {@code -advice}, a
 *       stop or a demotion runs without Spring's advice, and any other operation with advice fails.
 *   <li>A single task, such as an alert, a plan or a call of an agent, is lost or fails. Searches,
 *       trial connections and messages to peers are repeated. Without {@code pacekeeper-ready},
 *       jobs no longer wait for the application, and without PostgreSQL's listener the node polls.
 *   <li>If a thread of ZooKeeper's client dies, the node makes another client within a second, and
 *       the companion within a minute. After a lost answer, that takes the session timeout, and 20
 *       s at least.
 * </ul>
 */
@Tag("slow")
class ThreadsTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

  /** The class that creates a thread, or - for none of its own; a part of its name; its test. */
  private static final String TABLE =
      """
      NodeThread           -controller             FullHeapTest             everyThreadGoesOnOrEndsTheNode
      LeaseWatchdog        -guard                  FullHeapTest             everyThreadGoesOnOrEndsTheNode
      EventDispatcher      -events                 FullHeapTest             everyThreadGoesOnOrEndsTheNode
      OperationThreads     -operation-             FullHeapTest             everyThreadGoesOnOrEndsTheNode
      OperationThreads     -operation-run          SystemTimerTest          aRunGetsTheClassLoader
      LastWords            -halt                   LastWordsTest            withoutAThreadTheJvmIsHalted
      CpuThrottling        -cpu                    CpuThrottlingTest        withoutAThreadNothingIsNamed
      JvmHalter            ha-slow-halt            SlowHaltTest             aHaltNeedsNoFurtherThread
      DecisionThread       -decisions              ThreadFailureTest        aDcWithoutAThreadForItsDecisionsStillDecides
      -                    -planning               DecisionThreadTest       aPlanWhoseThreadIsMissingOrDies
      WarmupThread         -warmup                 ThreadFailureTest        aNodeRunsItsServicesWithoutAWarmUp
      RuntimeNode          -close                  ThreadFailureTest        aNodeClosesWithoutAThreadForThat
      RuntimeNode          -shutdown               ShutdownTest             aJvmThatShutsDownWithoutThreads
      SystemTimer          -service-timer          SystemTimerTest          aTaskWithoutAThread
      DetachedStage        ha-stage                ThreadFailureTest        aNodeClosesWithoutAThreadForThat
      RunningAgent         ha-resource-            ThreadFailureTest        aBodyWhoseThreadDies
      DeviceCalls          -fencing-               ThreadFailureTest        aFencingThreadThatDiesOutsideTheDevice
      DeviceCalls          -fencing-timer          DeviceCallsTest          anErrorOfTheTimer
      AlertRunner          -alert-                 AlertRunnerTest          anAlertWithoutAThread
      SchedulerInputFiles  -inputs                 SchedulerInputFilesTest  aRunWhoseThreadIsMissingOrDies
      RecentClusterStatus  -status                 RecentClusterStatusTest  aStatusWhoseThreadIsMissingOrDies
      Observers            -observers              ObserversTest            aChangeThatNoThreadCouldTell
      BackgroundLog        ha-log                  BackgroundLogTest        aLineWithoutAThread
      ClusterTools         ha-agent-tools          ClusterToolsTest         theThreadSurvivesAnError
      ChangeThreads        ha-change               ChangeThreadsTest        aChangeWhoseThreadIsMissingOrDies
      CompanionProcess     -companion              CompanionProcessTest     anErrorOnItsThread
      CompanionProcess     -companion-answers      CompanionProcessTest     aCompanionWhoseAnswersHaveNoThread
      ZooKeeperConnection  ha-zookeeper-supervisor ZooKeeperConnectionTest  theSupervisorSurvivesAnError
      -                    ha-zookeeper-leave      SilentServerTest         anAttemptToLeaveThatHasNoThread
      PeerPort             -peers                  PeerPortTest             itsThreadsSurviveAnError
      -                    -peer-lookup            PeerPortTest             itsThreadsSurviveAnError
      ServerSearch         ha-zookeeper-search     ServerSearchTest         aSearchWithoutThreads
      ConnectionTrial      ha-zookeeper-trial      OutageReportTest         aTrialWhoseThreadHasDied
      ZooKeeperLayer       ha-zookeeper-proof      ThreadFailureTest        aProofWithoutAThread
      StoreThreads         ha-postgresql-          SessionTest              aLayerSurvivesAnErrorAndNeedsNoFurtherThread
      StandaloneStore      ha-standalone           StandaloneTest           aServerThatCannotStart
      AwakeClock           ha-standalone-clock     AwakeClockTest           itsThreadSurvivesAnError
      -                    SendThread              DeadClientTest           aStandbyStillTakesOver
      -                    EventThread             DeadClientTest           aStandbyStillTakesOver
      AdaptedResources     pacekeeper-adapters     LifecycleAdapterTest     aBeanThatOtherCodeStarts
      GatedPart            pacekeeper-adapter      KafkaAdapterTest         aStopWithoutAThread
      AdviceThread         -advice                 HeldUpAdviceTest         withoutAThreadForItsAdvice
      JobLimits            pacekeeper-ready        JobsInAnApplicationTest  aTimerThatEndsEarly
      WorkerLife           pacekeeper-keep-alive   WorkerTest               itOutlivesItsMainMethod
      """;

  /** These run in the companion's process, which the node replaces as a whole, or in tools. */
  private static final Set<String> NOT_IN_A_NODE =
      Set.of(
          "CompanionDeadline",
          "CompanionLog",
          "CompanionProgram",
          "DelayedTask",
          "HostCleanup",
          "KillNotice",
          "PipeFeed",
          "ZooKeeperDeathReporter",
          "DedicatedSession",
          "BlockingLayer",
          "LocalNetwork");

  /** The JDK shares these among all code in a JVM, and starts as many as it needs. */
  private static final String OF_THE_JDK = "process reaper.*";

  /** The methods of the JDK that use the common pool or virtual threads. */
  private static final String ON_SHARED_THREADS =
      "commonPool|defaultExecutor|delayedExecutor|orTimeout|completeOnTimeout|onExit|fork"
          + "|parallel\\w*|ofVirtual|startVirtualThread|newVirtualThreadPerTaskExecutor";

  private static final DescribedPredicate<JavaClass> IN_A_NODE =
      resideInAnyPackage(
          "io.pacekeeper.api..",
          "io.pacekeeper.runtime..",
          "io.pacekeeper.zookeeper..",
          "io.pacekeeper.postgresql..",
          "io.pacekeeper.agents..",
          "io.pacekeeper.micrometer..",
          "io.pacekeeper.spring..");

  private static final DescribedPredicate<JavaClass> BESIDE_A_NODE =
      resideInAnyPackage(
          "io.pacekeeper.core..",
          "io.pacekeeper.jobs..",
          "io.pacekeeper.jdbc..",
          "io.pacekeeper.store..",
          "io.pacekeeper.pacemaker..",
          "io.pacekeeper.web..",
          "io.pacekeeper.testkit..",
          "io.pacekeeper.cli..");

  private record Known(String creator, String name, String testClass, String test) {}

  private static final List<Known> KNOWN =
      TABLE
          .lines()
          .map(Splitter.on(' ').omitEmptyStrings()::splitToList)
          .map(words -> new Known(words.get(0), words.get(1), words.get(2), words.get(3)))
          .toList();

  @Test
  void everyPlaceThatCreatesAThreadIsKnown() {
    List<String> creators = new ArrayList<>();
    for (JavaClass type : ProductClasses.ALL.that(IN_A_NODE)) {
      String outermost = outermost(type);
      if (!NOT_IN_A_NODE.contains(outermost) && !type.isAssignableTo(Thread.class)) {
        type.getCodeUnitCallsFromSelf().stream()
            .filter(ThreadsTest::needsAThread)
            .forEach(call -> creators.add(outermost));
      }
    }

    assertThat(creators)
        .as("test what happens if a new thread dies or cannot be started, and add it to TABLE")
        .containsExactlyInAnyOrderElementsOf(
            KNOWN.stream().map(Known::creator).filter(name -> !name.equals("-")).toList());
  }

  private static boolean needsAThread(JavaCall<?> call) {
    JavaClass owner = call.getTargetOwner();
    String name = call.getName();
    boolean isGivenThreads =
        call.getTarget().getRawParameterTypes().stream()
            .anyMatch(type ->
                type.isEquivalentTo(ThreadFactory.class) || type.isEquivalentTo(Executor.class));
    if (name.equals("<init>")) {
      return owner.isAssignableTo(Thread.class)
          || owner.isAssignableTo(Timer.class)
          || (owner.isAssignableTo(ExecutorService.class) && !isGivenThreads);
    }
    if (owner.isAssignableTo(Thread.Builder.class)) {
      return name.matches("start|unstarted|factory");
    }
    if (owner.isEquivalentTo(Thread.class) && name.equals("startVirtualThread")) {
      return true;
    }
    boolean pooled =
        owner.isEquivalentTo(Executors.class)
            || owner.isEquivalentTo(ForkJoinPool.class)
            || (owner.isAssignableFrom(CompletableFuture.class)
                && name.matches(".*Async|defaultExecutor"));
    return pooled && !isGivenThreads;
  }

  /**
   * The application can fill the common pool, and the carriers of virtual threads. The pool's timer
   * also keeps the class loader of its first caller.
   */
  @Test
  void nothingRunsOnThreadsThatTheApplicationCanUseUp() {
    assertThat(
            ProductClasses.ALL.that(IN_A_NODE.or(BESIDE_A_NODE)).stream()
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(access -> usesSharedThreads(access.getTarget().getFullName()))
                .map(JavaAccess::getDescription))
        .as("use a platform thread of your own, or a wait with a timeout")
        .isEmpty();
  }

  private static boolean usesSharedThreads(String method) {
    return method.matches("java\\..*\\.(%s)\\(.*".formatted(ON_SHARED_THREADS))
        || (method.matches("java\\..*Async\\(.*") && !method.contains("concurrent.Executor"));
  }

  private static String outermost(JavaClass type) {
    return type.getName().replaceAll(".*\\.|\\$.*", "");
  }

  @Test
  void everyKnownThreadHasItsTest() throws IOException {
    List<Path> tests = new ArrayList<>();
    for (String module :
        List.of(
            "ha-runtime",
            "ha-zookeeper",
            "ha-postgresql",
            "integrations/ha-agents",
            "integrations/ha-spring-boot-starter")) {
      try (var files = Files.walk(ROOT.resolve(module).resolve("src/test/java"))) {
        files.forEach(tests::add);
      }
    }

    for (Known thread : KNOWN) {
      assertThat(tests)
          .filteredOn(file -> file.endsWith(thread.testClass() + ".java"))
          .singleElement()
          .satisfies(file -> assertThat(file).content().contains("void " + thread.test()));
    }
  }

  /** This also finds the threads that libraries start. */
  @Test
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  void aNodeThatRunsHasOnlyKnownThreads(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      ThreadGroup group = new ThreadGroup("node");
      FutureTask<HaNode> joining =
          new FutureTask<>(() ->
              ZooKeeperNode.builder(server.connectString())
                  .cluster("threads")
                  .node("node1")
                  .companion(Companion.PREFERRED)
                  .startupDelay(Duration.ZERO)
                  .resource(
                      Resource.whileRunning("ledger", _ -> new CountDownLatch(1).await()).build())
                  .join());
      Thread starter = new Thread(group, joining, "starter");
      starter.start();

      try (HaNode node = joining.get(60, TimeUnit.SECONDS)) {
        assertThat(node.awaitActive("ledger", Duration.ofSeconds(60))).isTrue();
        assertThat(Thread.getAllStackTraces().keySet())
            .filteredOn(thread -> thread != starter && thread.getThreadGroup() == group)
            .extracting(Thread::getName)
            .contains("ha-threads-controller")
            .filteredOn(name -> !name.matches(OF_THE_JDK))
            .allMatch(name -> KNOWN.stream().anyMatch(known -> name.contains(known.name())));
      }
    }
  }
}
