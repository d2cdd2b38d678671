package io.pacekeeper.lab.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.programs.ChildJvm;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A user can copy each small example alone, and the script that runs them knows them all. */
class SmallExamplesTest {
  private static final Path EXAMPLES = Path.of("").toAbsolutePath().resolveSibling("ha-examples");

  @TempDir Path folder;

  /**
   * The files of the tutorial are one project, which TutorialTest builds, and so are the store's.
   */
  static List<Path> examples() throws IOException {
    try (Stream<Path> files = Files.walk(EXAMPLES.resolve("src/main/java"))) {
      return files
          .filter(file -> file.getFileName().toString().matches("[A-Z]\\w*\\.java"))
          .filter(file -> !file.getParent().endsWith("tutorial"))
          .filter(file -> !file.getParent().endsWith("store"))
          .map(EXAMPLES::relativize)
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("examples")
  @Tag("slow")
  void anExampleCompilesAloneInAnotherPackage(Path example) throws IOException {
    Path copy = folder.resolve(example.getFileName());
    String source = Files.readString(EXAMPLES.resolve(example));
    Files.writeString(copy, source.replaceFirst("^package .*;", "package com.example;"));
    String libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> !entry.contains("ha-examples"))
            .collect(joining(File.pathSeparator));
    ByteArrayOutputStream messages = new ByteArrayOutputStream();

    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, messages, messages, "-proc:none", "-cp", libraries, copy.toString());

    assertThat(status).as(messages.toString(Charset.defaultCharset())).isZero();
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void anUnknownNameIsAnsweredWithTheListOfPrograms() throws Exception {
    ChildJvm.Ended ended = run("Leger", "localhost:2181", "node1");

    assertThat(ended.status()).isEqualTo(2);
    assertThat(ended.output())
        .startsWith("run: there is no example Leger: choose ")
        .hasLineCount(1);
    for (Path example : examples()) {
      if (Files.readString(EXAMPLES.resolve(example)).contains(" main(")) {
        assertThat(ended.output().split("[,\\s]+"))
            .containsOnlyOnce(example.getFileName().toString().replace(".java", ""));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "NToN, '2 arguments, not 0'",
    "Ledger x, '2 arguments, not 1'",
    "Ledger x y z, '2 arguments, not 3'",
    "NPlusM x, '2 arguments, not 1'",
    "CacheInTheWest x y, '4 arguments, not 2'",
    "KafkaLoop x y, '4 arguments, not 2'",
    "FencedLedger, '1 argument, not 0'"
  })
  @DisabledOnOs(OS.WINDOWS)
  void aWrongNumberOfArgumentsGetsOneSentence(String line, String needs) throws Exception {
    String[] words = line.split(" ");

    ChildJvm.Ended ended = run(words);

    assertThat(ended.status()).isEqualTo(2);
    assertThat(ended.output())
        .startsWith("run: " + words[0] + " needs " + needs)
        .endsWith("/" + words[0] + ".java\n")
        .hasLineCount(1);
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  void theScriptBuildsOnlyAfterAChangeAndPassesItsArgumentsOn() throws Exception {
    Path script = write("ha-examples/run", Files.readString(EXAMPLES.resolve("run")));
    Path source = write("ha-examples/src/main/java/io/shop/Till.java", "static void main( args[1]");
    for (String file : List.of("", "ha-examples/", "integrations/a/", "integrations/a/src/main/")) {
      write(file + "pom.xml", "");
    }
    write("bin/mvn", "#!/bin/sh\necho built");
    write("bin/java", "#!/bin/sh\nshift 3; printf '[%s]' \"$@\"");
    ProcessBuilder till = new ProcessBuilder(script.toString(), "Till", "one", "two words");
    till.environment().put("JAVA_HOME", folder.toString());
    till.environment().put("PATH", folder.resolve("bin") + ":" + System.getenv("PATH"));
    Path log = folder.resolve("run.log");
    String started = "[io.shop.Till][one][two words]";

    assertThat(ChildJvm.run(log, till).output()).endsWith("built\n" + started);
    assertThat(ChildJvm.run(log, till).output()).isEqualTo(started);
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(60)));
    assertThat(ChildJvm.run(log, till).output()).endsWith("built\n" + started);
  }

  private Path write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    return file;
  }

  private ChildJvm.Ended run(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(EXAMPLES.resolve("run").toString()));
    command.addAll(List.of(arguments));
    return ChildJvm.run(folder.resolve("run.log"), new ProcessBuilder(command));
  }
}
