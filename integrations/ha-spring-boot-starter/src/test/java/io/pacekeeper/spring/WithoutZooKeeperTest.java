package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.context.TestContextManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

class WithoutZooKeeperTest {
  private static final Duration WAIT = Duration.ofSeconds(60);

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(PacekeeperAutoConfiguration.class, DisabledConfiguration.class))
          .withBean(Till.class);

  @TempDir Path folder;

  @HaResource("till")
  static class Till {
    @Start
    public void start() {}

    @Stop
    public void stop() {}
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(PacekeeperAutoConfiguration.class)
  static class Shop {}

  static class Reports {
    final CompletableFuture<Boolean> written = new CompletableFuture<>();

    @HaJob(value = "report", fixedDelay = "1h")
    public void write() {
      written.complete(true);
    }
  }

  @SpringBootTest(
      classes = {Shop.class, Till.class, Reports.class},
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = {
        "pacekeeper.servers=127.0.0.1:1",
        "pacekeeper.credentials-file=absent",
        "pacekeeper.client.zookeeper.client.secure=true",
        "pacekeeper.companion=required",
        "pacekeeper.await-setup=true"
      })
  @AutoConfigureTestNode
  static class OfAUser {
    @Autowired HaNode node;
    @Autowired ConfigurableApplicationContext context;
  }

  /** Spring 7's extension needs JUnit 6, so this does what the extension does. */
  @Test
  void oneAnnotationRunsTheServicesWhateverProductionNeeds() throws Exception {
    OfAUser test = new OfAUser();
    TestContextManager spring = new TestContextManager(OfAUser.class);
    spring.prepareTestInstance(test);
    Path used = Path.of(test.context.getEnvironment().getProperty("pacekeeper.standalone-folder"));
    try {
      assertThat(test.node.awaitActive("till", WAIT)).isTrue();
      assertThat(test.context.getBean(Reports.class).written).succeedsWithin(WAIT);
      assertThat(used).isNotEmptyDirectory();
      // Spring 7 pauses a cached context.
      test.context.stop();
      test.context.start();
      assertThat(test.node.awaitActive("till", WAIT)).isTrue();
    } finally {
      spring.getTestContext().markApplicationContextDirty(null);
    }
    assertThat(used).doesNotExist();
  }

  @Test
  void theAnnotationRefusesANodeThatItCannotRedirect() {
    runner
        .withBean("own", HaNode.class, DisabledNode::new)
        .withInitializer(context ->
            new TestNodeFactory()
                .createContextCustomizer(OfAUser.class, List.of())
                .customizeContext(context, null))
        .run(context -> assertThat(context).getFailure().hasMessageContaining("the bean 'own'"));
  }

  @EnableTransactionManagement(proxyTargetClass = true)
  static class Transactions {}

  static class Billing {
    private final CompletableFuture<Boolean> inTransaction;

    Billing(CompletableFuture<Boolean> inTransaction) {
      this.inTransaction = inTransaction;
    }

    @Transactional
    @HaJob(value = "billing", fixedDelay = "1h", exactlyOnce = true)
    public void bill() {
      inTransaction.complete(TransactionSynchronizationManager.isActualTransactionActive());
    }
  }

  @Test
  void theAnnotationRunsAJobWithExactlyOnceWithoutPostgresql() {
    CompletableFuture<Boolean> inTransaction = new CompletableFuture<>();
    runner
        .withPropertyValues("pacekeeper.store=datasource")
        .withUserConfiguration(Transactions.class)
        .withBean(Billing.class, () -> new Billing(inTransaction))
        .withBean(
            DataSourceTransactionManager.class,
            () -> new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
        .withInitializer(context ->
            new TestNodeFactory()
                .createContextCustomizer(OfAUser.class, List.of())
                .customizeContext(context, null))
        .run(context -> {
          assertThat(context).hasNotFailed();
          assertThat(inTransaction).succeedsWithin(WAIT).isEqualTo(true);
        });
  }

  @Test
  void aStoreInADatabaseNamesItsDependency() {
    runner
        .withPropertyValues(
            "pacekeeper.cluster=shop",
            "pacekeeper.node=a",
            "pacekeeper.store=jdbc:postgresql://127.0.0.1:1/shop")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("add io.pacekeeper:ha-postgresql"));
  }

  @Test
  void onePropertyRunsTheServices() {
    runner
        .withPropertyValues("pacekeeper.standalone-folder=" + folder)
        .run(context ->
            assertThat(context.getBean(HaNode.class).awaitActive("till", WAIT)).isTrue());
    assertThat(folder).isNotEmptyDirectory();
  }

  @Test
  void aFolderBesideServersIsRefusedAndNoServersAreNoFolder() {
    runner
        .withPropertyValues(
            "pacekeeper.standalone-folder=" + folder, "pacekeeper.servers=127.0.0.1:1")
        .run(context -> assertThat(context).getFailure().hasMessageContaining("are both set"));
    runner
        .withPropertyValues(
            "pacekeeper.cluster=shop", "pacekeeper.standalone-folder=", "pacekeeper.servers=")
        .run(context -> assertThat(context).getFailure().hasMessageContaining("host:port"));
    assertThat(folder).isEmptyDirectory();
  }

  @Scope("prototype")
  static class Controller {
    final HaNode node;
    final ClusterAdmin admin;
    @Autowired HaNode field;
    @jakarta.annotation.Resource HaNode named;
    @Autowired Optional<HaNode> optional;
    @Autowired ObjectProvider<HaNode> provider;

    @Autowired(required = false)
    HaNode notRequired;

    Controller(HaNode node) {
      this.node = node;
      this.admin = node.admin();
      node.addListener(event -> {});
    }
  }

  @Test
  void aStarterThatIsOffGivesANodeOnlyToBeansThatRequireOne() {
    runner
        .withPropertyValues("pacekeeper.enabled=false")
        .withUserConfiguration(Controller.class)
        .run(context -> {
          // Spring caches how it has resolved the first.
          context.getBean(Controller.class);
          Controller bean = context.getBean(Controller.class);
          assertThat(bean.node).isSameAs(bean.field).isSameAs(bean.named);
          assertThat(bean.node.isActive("till")).isFalse();
          assertThat(bean.node.locate("till")).isEmpty();
          assertThatThrownBy(() -> bean.admin.disable("till"))
              .hasMessageContaining("pacekeeper.enabled is false");
          assertThat(bean.optional).isEmpty();
          assertThat(bean.provider.getIfAvailable()).isNull();
          assertThat(bean.notRequired).isNull();
          assertThat(context).doesNotHaveBean(HaNode.class);
        });
  }

  @Test
  void aStarterThatIsOffLeavesTheApplicationItsOwnNode() {
    HaNode own = new DisabledNode();
    runner
        .withPropertyValues("pacekeeper.enabled=false")
        .withBean(HaNode.class, () -> own)
        .withBean(Controller.class)
        .run(context -> assertThat(context.getBean(Controller.class).node).isSameAs(own));
  }
}
