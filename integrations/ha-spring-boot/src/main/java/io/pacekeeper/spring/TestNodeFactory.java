package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.FileSystemUtils;

/** Gives each test context a {@link TestNode}. Only Spring's test framework loads this class. */
final class TestNodeFactory implements ContextCustomizerFactory {
  @Override
  public ContextCustomizer createContextCustomizer(
      Class<?> test, List<ContextConfigurationAttributes> attributes) {
    return TestContextAnnotationUtils.hasAnnotation(test, AutoConfigureTestNode.class)
        ? new Customizer()
        : new RealStore();
  }

  /** The node has the store that the application's properties name, and only takes turns. */
  private record RealStore() implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration test) {
      context.getBeanFactory().registerSingleton(TestNode.BEAN, new TestNode(false));
    }
  }

  /** All are equal, so that test classes can share a context. */
  private record Customizer() implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration test) {
      Path folder;
      try {
        folder = Files.createTempDirectory("pacekeeper-test");
      } catch (IOException e) {
        throw new UncheckedIOException("the folder of the test's node cannot be created", e);
      }
      // What is registered first is destroyed last.
      ((DefaultSingletonBeanRegistry) context.getBeanFactory())
          .registerDisposableBean(
              "pacekeeperTestFolder", () -> FileSystemUtils.deleteRecursively(folder));
      Map<String, Object> settings =
          Map.of(
              "pacekeeper.enabled", "true",
              "pacekeeper.standalone-folder", folder.toString(),
              "pacekeeper.servers", "",
              "pacekeeper.store", "",
              "pacekeeper.companion", "OFF",
              "pacekeeper.await-setup", "false",
              "pacekeeper.startup-delay", "0s");
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource(PacekeeperProperties.OF_A_TEST, settings));
      context.getBeanFactory().registerSingleton(TestNode.BEAN, new TestNode(true));
      context.addBeanFactoryPostProcessor(Customizer::requireNodeOfTheStarter);
    }

    private static void requireNodeOfTheStarter(ConfigurableListableBeanFactory factory) {
      for (String name : factory.getBeanNamesForType(HaNode.class, true, false)) {
        if (!factory.containsBeanDefinition(name)
            || !PacekeeperAutoConfiguration.class
                .getName()
                .equals(factory.getBeanDefinition(name).getFactoryBeanName())) {
          throw new IllegalStateException(
              "@AutoConfigureTestNode cannot keep the bean '%s' away from its real cluster: replace that HaNode with a NodeBuilderCustomizer, or leave it out of the test"
                  .formatted(name));
        }
      }
    }
  }
}
