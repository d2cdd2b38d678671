package io.pacekeeper.testkit.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test of a class a new cluster, as a parameter of type {@link TestCluster}:
 *
 * <pre>{@code
 * @HaCluster(nodes = 3)
 * class LedgerTest {
 *   @Test
 *   void anotherNodeTakesOver(TestCluster cluster) {
 *     cluster.start(node -> node.resource(new Ledger()));
 *     String first = cluster.awaitActive("ledger");
 *     cluster.crash(first);
 *     cluster.awaitMove("ledger", first);
 *     cluster.assertAtMostOneActive();
 *   }
 * }
 * }</pre>
 *
 * <p>Methods with {@code @BeforeEach} and {@code @AfterEach} get the same cluster as their test. It
 * is closed after the test, which stops all services. A service that cannot be stopped fails the
 * test.
 *
 * <p>A service's callback takes no simulated time, but counts as hung after five real seconds. The
 * same applies to a {@code CompletionStage} that it returns, so a stage that waits for the
 * activation's timer delays the test by five real seconds.
 *
 * <p>In memory, a session always lasts 10 seconds, so the cluster calls a fencing device 5 seconds
 * sooner than with the production defaults. On ZooKeeper, the lease and the session last 4 seconds.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(HaClusterExtension.class)
public @interface HaCluster {
  /** Returns the number of nodes, which are called {@code node1}, {@code node2} and so on. */
  int nodes() default 2;

  /** Returns where the cluster lives. */
  Store store() default Store.MEMORY;

  /**
   * Returns the time at which the simulated clock begins. It needs a UTC offset, as in {@code
   * 2026-01-31T23:55:00Z}. If it is empty, the clock begins on 1 January 2026 at 00:00 UTC. Only an
   * in-memory cluster supports this setting.
   *
   * @see TestCluster#inMemory(int, java.time.Instant)
   */
  String startTime() default "";

  /** Where the cluster of a test lives. */
  enum Store {
    /**
     * In memory, with a simulated time that passes only while the test waits: a timeout of 20
     * seconds takes milliseconds, and each run of the test is the same.
     */
    MEMORY,

    /** On a ZooKeeper server in this JVM, in real time. Needs {@code ha-zookeeper}. */
    ZOOKEEPER
  }
}
