package io.pacekeeper.runtime.companion;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The command that starts the JVM of a companion. */
final class CompanionCommand {
  /** Options for a small JVM. The companion needs 5 MB of heap at rest. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-Xmx16m",
          // Start with 8 MB of heap. With less, a full garbage collection would delay the report if
          // the watched JVM died soon after the companion's start.
          "-Xms8m",
          "-Xmn1m",
          "-XX:MinHeapFreeRatio=20",
          "-XX:MaxHeapFreeRatio=40",
          "-Xss512k",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData",
          "-XX:+ExitOnOutOfMemoryError",
          // Other JVMs than HotSpot may lack the next four options.
          "-XX:+IgnoreUnrecognizedVMOptions",
          // Java would move its class archive to a random address, and so copy all of its pages.
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:ArchiveRelocationMode=0",
          // Give the memory that the compiler has freed back to the system.
          "-XX:TrimNativeHeapInterval=5000",
          // Without glibc, as on Alpine, Java would warn that it cannot do that.
          "-Xlog:trimnative=off",
          LaunchMechanism.OPTION,
          // With TLS, Java would warn about Netty in the application's output. Unlike
          // --enable-native-access, these options keep Java's own class archive fully usable.
          "-Dio.netty.noUnsafe=true",
          "-Dio.netty.transport.noNative=true",
          "-Dslf4j.internal.verbosity=ERROR",
          // Turn SLF4J off. If the companion shares a jar with the application, the application's
          // logging backend would open the application's log files.
          "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider");

  /**
   * The environment variables that are removed for the companion process. Some configure the
   * application's JVM. The others may hold secrets, which the companion gets through its pipe
   * instead.
   */
  private static final List<String> NOT_INHERITED =
      List.of(
          "JAVA_TOOL_OPTIONS",
          "JDK_JAVA_OPTIONS",
          "_JAVA_OPTIONS",
          "CLASSPATH",
          "PACEKEEPER_CREDENTIALS",
          "PACEKEEPER_STORE");

  private CompanionCommand() {}

  /** Starts the companion's JVM, with fresh private copies of its jars as the class path. */
  static Process start(String mainClass, JarCopies jars) throws IOException {
    List<String> command = new ArrayList<>();
    Path java = java(Path.of(System.getProperty("java.home")), System.getenv());
    command.add(java.toString());
    command.addAll(JVM_OPTIONS);
    command.add("-cp");
    command.add(String.join(File.pathSeparator, jars.renew()));
    command.addAll(jars.options());
    command.add(mainClass);
    // The companion inherits this JVM's standard error, so that it can write there why it has
    // killed this JVM.
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    NOT_INHERITED.forEach(builder.environment()::remove);
    // Limit glibc to one malloc arena, to save memory. The companion's threads hardly use native
    // memory.
    builder.environment().put("MALLOC_ARENA_MAX", "1");
    try {
      return builder.start();
    } catch (IOException e) {
      String warning = LaunchMechanism.warning();
      throw warning == null ? e : new IOException(e.getMessage() + "; " + warning, e);
    }
  }

  /**
   * Returns the {@code java} executable of this JVM, or else the executable in {@code JAVA_HOME} or
   * on the {@code PATH}. The fallback is for JDK packages whose folder has the version in its name,
   * so that an update removes the folder.
   */
  static Path java(Path home, Map<String, String> environment) throws IOException {
    List<Path> folders = new ArrayList<>();
    folders.add(home.resolve("bin"));
    folders.add(Path.of(environment.getOrDefault("JAVA_HOME", ""), "bin"));
    for (String folder : environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
      folders.add(Path.of(folder));
    }
    for (Path folder : folders) {
      Path java = folder.resolve("java");
      if (java.isAbsolute() && Files.isRegularFile(java) && Files.isExecutable(java)) {
        return java;
      }
    }
    throw new IOException(
        "there is no java in "
            + home
            + " any more, nor in JAVA_HOME or the PATH: restart this JVM");
  }
}
