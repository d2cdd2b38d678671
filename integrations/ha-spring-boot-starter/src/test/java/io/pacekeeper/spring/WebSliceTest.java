package io.pacekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.SpringBootVersion;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Compiles and runs the manual's {@code @WebMvcTest}, whose package depends on Spring Boot's
 * version.
 */
@Tag("slow")
@Isolated
class WebSliceTest {
  private static final Path MANUAL = Path.of("../../docs/spring-boot.md");
  private static final Pattern EXAMPLE = Pattern.compile("```java\n([^`]*@WebMvcTest[^`]*)```");

  private static final String APPLICATION =
      """
      package com.example.slice;

      import static org.assertj.core.api.Assertions.assertThat;

      import io.pacekeeper.api.HaNode;
      import io.pacekeeper.api.annotation.*;
      import io.pacekeeper.spring.AutoConfigureTestNode;
      import java.time.Duration;
      import org.junit.jupiter.api.Test;
      import org.springframework.beans.factory.annotation.Autowired;
      import org.springframework.boot.%s.WebMvcTest;
      import org.springframework.boot.autoconfigure.SpringBootApplication;
      import org.springframework.context.annotation.Import;
      import org.springframework.stereotype.Service;
      import org.springframework.test.web.servlet.assertj.MockMvcTester;
      import org.springframework.web.bind.annotation.*;

      @SpringBootApplication
      class Shop {}

      @Service @HaResource("ledger")
      class Ledger {
        @Start public void start() {}
        @Stop public void stop() {}
      }

      @Service @HaResource("archive")
      class Archive extends Ledger {}
      """
          .formatted(
              SpringBootVersion.getVersion().startsWith("3.")
                  ? "test.autoconfigure.web.servlet"
                  : "webmvc.test.autoconfigure");

  @TempDir Path folder;

  @Test
  void theControllerGetsANodeThatRunsOnlyTheImportedServices() throws Exception {
    compile();
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, usual)) {
      Thread.currentThread().setContextClassLoader(loader);
      Object test =
          BeanUtils.instantiateClass(loader.loadClass("com.example.slice.LedgerControllerTest"));
      TestContextManager spring = new TestContextManager(test.getClass());
      try {
        spring.prepareTestInstance(test);
        ReflectionTestUtils.invokeMethod(test, "theLedgerIsHere");

        HaNode node = spring.getTestContext().getApplicationContext().getBean(HaNode.class);
        assertThat(node.localStatus().resources()).containsOnlyKeys("ledger");
      } finally {
        spring.getTestContext().markApplicationContextDirty(null);
      }
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }

  private void compile() throws IOException {
    String example =
        EXAMPLE.matcher(Files.readString(MANUAL)).results().findFirst().orElseThrow().group(1);
    Path source = Files.writeString(folder.resolve("Shop.java"), APPLICATION + example);
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, errors, "-proc:none", "-d", folder.toString(), source.toString());
    assertThat(status).as(errors.toString(UTF_8)).isZero();
  }
}
