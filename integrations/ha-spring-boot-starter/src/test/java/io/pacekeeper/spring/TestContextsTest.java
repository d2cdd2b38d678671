package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jdbc.FencedJdbc;
import io.pacekeeper.jobs.Job;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

/**
 * The contexts of a user's tests share a database. Spring 7 pauses those in its cache, and Spring 6
 * does not. Spring 7's extension needs JUnit 6, so this does what the extension does.
 */
@Isolated
@Tag("slow")
class TestContextsTest {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final String DATABASE = "jdbc:h2:mem:contexts";

  private final List<BegunClass> begunClasses = new CopyOnWriteArrayList<>();
  private Connection database;

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(PacekeeperAutoConfiguration.class)
  static class Shop {
    @Bean
    Resource ledger() {
      return Resource.whileOpen("ledger", TestContextsTest::claim).build();
    }

    @Bean
    Resource tenants() {
      return Resource.whileOpen("tenant", TestContextsTest::claim).shards(2).build();
    }

    @Bean
    Resource report() {
      return Job.fixedDelay("report", Duration.ofHours(1), begun -> {}).build();
    }
  }

  @SpringBootTest(classes = Shop.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
  abstract static class OfAUser {
    @Autowired HaNode node;
  }

  @AutoConfigureTestNode
  abstract static class WithATestNode extends OfAUser {}

  static class Plain extends WithATestNode {}

  static class AlsoPlain extends WithATestNode {}

  static class InARealStore extends OfAUser {
    static Path store;

    @DynamicPropertySource
    static void nameTheStore(DynamicPropertyRegistry properties) {
      properties.add("pacekeeper.servers", () -> "");
      properties.add("pacekeeper.standalone-folder", store::toString);
    }
  }

  @TestPropertySource(properties = "discount=10")
  static class CheapInARealStore extends InARealStore {}

  @TestPropertySource(properties = "discount=10")
  static class Cheap extends WithATestNode {}

  @TestPropertySource(properties = "pacekeeper.cluster=outlet")
  static class Outlet extends WithATestNode {}

  @BeforeEach
  void createTheTable() throws SQLException {
    database = DriverManager.getConnection(DATABASE);
    try (Statement statement = database.createStatement()) {
      statement.execute(FencedJdbc.ddl());
    }
  }

  @AfterEach
  void closeAll() throws SQLException {
    begunClasses.forEach(BegunClass::closeContext);
    database.close();
  }

  @Test
  void onlyTheContextInUseRunsAndItCanWrite() throws Exception {
    for (OfAUser test :
        List.of(new Plain(), new Cheap(), new Plain(), new Outlet(), new Plain(), new Cheap())) {
      BegunClass begun = begin(test);
      begun.write();
      assertThat(begunClasses)
          .map(other -> other.test.node)
          .filteredOn(node -> node.isActive("ledger") || node.isActive("report"))
          .containsOnly(test.node);
      begun.end();
    }
  }

  @Test
  void contextsWithOneNameInARealStoreTakeTurnsToo(@TempDir Path store) throws Exception {
    InARealStore.store = store;
    for (OfAUser test : List.of(new InARealStore(), new CheapInARealStore(), new InARealStore())) {
      BegunClass begun = begin(test);
      begun.write();
      begun.end();
    }
  }

  @Test
  void classesThatShareAContextKeepItsServices() throws Exception {
    BegunClass first = begin(new Plain());
    long token = first.write();
    first.end();

    assertThat(begin(new AlsoPlain()).write()).isEqualTo(token);
  }

  @Test
  void aNewContextCanWriteAfterADirtyOneWhoseNodeHasJoinedOften() throws Exception {
    BegunClass first = begin(new Plain());
    for (int i = 0; i < 5; i++) {
      first.write();
      assertThat(first.test.node.leave()).succeedsWithin(WAIT);
      first.test.node.start();
    }
    long token = first.write();
    first.closeContext();

    assertThat(first.write()).isGreaterThan(token);
  }

  @Test
  void aContextCanWriteAfterTheTestsOfAnEarlierJvm() throws Exception {
    long term = Duration.between(Instant.parse("2026-01-01T00:00:00Z"), Instant.now()).toSeconds();
    FencedJdbc.of("ledger", term << 32).claim(database);

    assertThat(begin(new Plain()).write()).isGreaterThan(term << 32);
  }

  @Test
  void aNestedClassWithItsOwnContextTakesTurnsWithTheOuterOne() throws Exception {
    BegunClass outer = begin(new Plain());
    outer.write();
    BegunClass nested = begin(new Cheap());
    long token = nested.write();
    outer.spring.prepareTestInstance(outer.test);

    assertThat(nested.write()).isEqualTo(token);
    nested.end();
    assertThat(begin(new AlsoPlain()).write()).isGreaterThan(token);
  }

  @Test
  void aTestOnAnotherThreadStopsNoServiceOfThisOne() throws Exception {
    BegunClass begun = begin(new Plain());
    begun.write();
    Activation ledger = begun.test.node.activation("ledger").orElseThrow();

    writeOnAnotherThread(new Cheap());
    begun.beginMethod();

    assertThat(ledger.isValid()).isTrue();
  }

  @Test
  void aTestOnAnotherThreadRestartsNoServiceOfAContextThatWaitsForItsFirstTest() throws Exception {
    BegunClass begun = begin(new Plain());
    HaNode node = begun.spring.getTestContext().getApplicationContext().getBean(HaNode.class);
    assertThat(node.awaitActive("ledger", WAIT)).isTrue();
    Activation ledger = node.activation("ledger").orElseThrow();

    writeOnAnotherThread(new Cheap());
    begun.beginMethod();

    assertThat(ledger.isValid()).isTrue();
  }

  @Test
  void anUnusedContextRunsAgainAfterATestOnAnotherThread() throws Exception {
    BegunClass first = begin(new Plain());
    first.write();
    first.end();

    long token = writeOnAnotherThread(new Cheap());

    assertThat(begin(new AlsoPlain()).write()).isGreaterThan(token);
  }

  @Test
  void theEndOfAParallelClassRestartsNoServiceOfTheSharedContext() throws Exception {
    writeOnAnotherThread(new Plain());
    BegunClass parallel = begunClasses.get(0);
    BegunClass rival = begin(new Cheap());
    rival.write();
    rival.end();
    BegunClass begun = begin(new AlsoPlain());
    begun.beginMethod();
    Activation ledger = begun.test.node.activation("ledger").orElseThrow();

    parallel.end();
    begun.beginMethod();

    assertThat(ledger.isValid()).isTrue();
  }

  private long writeOnAnotherThread(OfAUser test) throws Exception {
    FutureTask<Long> parallel = new FutureTask<>(() -> begin(test).write());
    new Thread(parallel).start();
    return parallel.get(2 * WAIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static AutoCloseable claim(Activation activation) throws SQLException {
    try (Connection connection = DriverManager.getConnection(DATABASE)) {
      FencedJdbc.of(activation).claim(connection);
    }
    return () -> {};
  }

  private BegunClass begin(OfAUser test) throws Exception {
    BegunClass begun = new BegunClass(test, new TestContextManager(test.getClass()));
    begunClasses.add(begun);
    begun.spring.beforeTestClass();
    return begun;
  }

  /** A test class that has begun. */
  private record BegunClass(OfAUser test, TestContextManager spring) {
    void beginMethod() throws Exception {
      spring.prepareTestInstance(test);
      spring.beforeTestMethod(test, Object.class.getMethod("toString"));
    }

    /** Runs a test in which the ledger writes, and returns its token. No start may have failed. */
    long write() throws Exception {
      beginMethod();
      assertThat(test.node.awaitActive("ledger", WAIT)).as("the ledger starts").isTrue();
      await()
          .atMost(WAIT)
          .until(() -> test.node.locateAll("tenant").size() == 2 && test.node.isActive("report"));
      assertThat(test.node.status().failures()).isEmpty();
      Activation ledger = test.node.activation("ledger").orElseThrow();
      claim(ledger).close();
      return ledger.fencingToken();
    }

    void end() throws Exception {
      spring.afterTestClass();
    }

    void closeContext() {
      spring.getTestContext().markApplicationContextDirty(null);
    }
  }
}
