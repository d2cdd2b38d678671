package io.pacekeeper.spring;

import io.pacekeeper.api.HaNode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/**
 * Tells {@link TestNode} which contexts are in use. Only Spring's test framework loads this class.
 */
final class TestNodeListener extends AbstractTestExecutionListener {
  /** After the injection of dependencies, and before a test's transaction can block a stop. */
  @Override
  public int getOrder() {
    return 2_100;
  }

  @Override
  public void beforeTestClass(TestContext test) {
    use(test);
  }

  @Override
  public void prepareTestInstance(TestContext test) {
    // This is also called for the classes around a nested one, whose turn it is not.
    if (!TestNode.isUsedBy(test.getTestClass())) {
      use(test);
    }
  }

  @Override
  public void beforeTestMethod(TestContext test) {
    use(test);
  }

  @Override
  public void afterTestClass(TestContext test) {
    TestNode.release(test.getTestClass());
  }

  /** Loads no context, because that may need what the test has yet to start. */
  private static void use(TestContext test) {
    if (TestNode.isAnyOpen() && test.hasApplicationContext()) {
      test.getApplicationContext()
          .getBeanProvider(HaNode.class)
          .ifUnique(node -> TestNode.use(node, test.getTestClass()));
    }
  }
}
