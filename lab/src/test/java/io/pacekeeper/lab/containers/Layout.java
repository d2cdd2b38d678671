package io.pacekeeper.lab.containers;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The processes of a container above its JVM, from process 1 down. */
enum Layout {
  PROCESS_1(),
  INIT("tini"),
  SHELL("sh"),
  GUARD("pk-guard"),
  INIT_GUARD("tini", "pk-guard"),
  SHELL_GUARD("sh", "pk-guard"),
  GUARD_SHELL("pk-guard", "sh"),
  /** Process 1 of a {@link BareImage}. */
  BARE(),
  /** The recipe that adds {@code pk-guard} to a {@link BareImage}. */
  RECIPE("pk-guard");

  static final Path SCRIPT = Path.of("../pk-guard").toAbsolutePath().normalize();

  @SuppressWarnings("ImmutableEnumChecker") // It is from List.of.
  private final List<String> programs;

  Layout(String... programs) {
    this.programs = List.of(programs);
  }

  boolean has(String program) {
    return programs.contains(program);
  }

  /** Returns the words before {@code java}. */
  List<String> command() {
    return programs.stream()
        .flatMap(program ->
            switch (program) {
              case "tini" -> Stream.of("tini", "--");
              // Some shells replace themselves with a single command, which is another layout.
              case "sh" -> Stream.of("sh", "-c", "\"$@\"; exit $?", "sh");
              default -> Stream.of(SCRIPT.toString(), "--");
            })
        .toList();
  }
}
