package io.pacekeeper.runtime.companion;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds out from this JVM's ancestor processes whether the container ends when the JVM ends, which
 * would kill the companion before it reports the death. For example, if process 1 is {@code sh -c
 * "java ..."} with the JVM as its only child, the shell exits with the JVM, and the container ends.
 * This class knows only the usual shells and init programs, and assumes that any other parent
 * outlives the JVM.
 *
 * <p>The guess can be wrong in both directions:
 *
 * <ul>
 *   <li>The node shows as guarded if the JVM's parent is an unknown program, or is process 1 with
 *       further children. The container may end with the JVM all the same.
 *   <li>The node shows as not guarded if a script restarts the JVM in a loop, although the
 *       companion would report a crash. Such a script can put {@code bash pk-guard} before {@code
 *       java} to correct the status.
 * </ul>
 *
 * <p>See {@code docs/design/companion.md#containers}.
 */
public final class ContainerLayout {
  private static final String REMEDY =
      ": start the JVM with this version's pk-guard, under bash if the image has it";

  /**
   * The message for a JVM that has no companion because the JVM is process 1 of its container.
   * Linux ignores a SIGKILL for process 1 that comes from the same container.
   */
  public static final String PROCESS_ONE = "the JVM is process 1 of its container" + REMEDY;

  static final String ENDS_WITH_JVM = "the container ends with the JVM" + REMEDY;

  /**
   * The environment variable in which pk-guard, the script that keeps a container alive until the
   * companion has finished, passes its process id to the JVM that it starts.
   */
  static final String GUARD = "PK_GUARD_PID";

  /** The shells and init programs that exit as soon as the command in their arguments exits. */
  private static final Set<String> WRAPPERS =
      Set.of(
          "ash",
          "bash",
          "catatonit",
          "dash",
          "docker-init",
          "dumb-init",
          "podman-init",
          "sh",
          "tini",
          "tini-static");

  /** The name of process 1 in a Kubernetes pod whose containers share a process namespace. */
  private static final String PAUSE = "pause";

  /** Linux gives its first process namespace this fixed number. */
  public static final String HOST_PROCESSES = "pid:[4026531836]";

  private static final String HOST_CGROUPS = "cgroup:[4026531835]";

  private static final int MAX_DEPTH = 10;

  private final Path proc;

  ContainerLayout(Path proc) {
    this.proc = proc;
  }

  public static boolean isProcessOne() {
    return LaunchMechanism.isLinux() && ProcessHandle.current().pid() == 1;
  }

  /**
   * Returns whether this JVM runs in a container, which has its own namespace for processes or, if
   * it shares the host's processes, for cgroups.
   */
  public static boolean isContainer() {
    return new ContainerLayout(Path.of("/proc")).hasOwnNamespace();
  }

  boolean hasOwnNamespace() {
    return isOwn("pid", HOST_PROCESSES) || isOwn("cgroup", HOST_CGROUPS);
  }

  private boolean isOwn(String kind, String ofHost) {
    try {
      return !Files.readSymbolicLink(proc.resolve("self/ns/" + kind)).toString().equals(ofHost);
    } catch (IOException e) {
      return false; // This system has no such namespaces.
    }
  }

  /**
   * Returns a message with a remedy if this JVM's container would end with the JVM, so that the
   * companion could not report a crash; otherwise an empty text.
   */
  public static String obstacle() {
    boolean ends =
        System.getenv(GUARD) == null
            && new ContainerLayout(Path.of("/proc")).endsWith(ProcessHandle.current().pid());
    return ends ? ENDS_WITH_JVM : "";
  }

  boolean endsWith(long jvm) {
    try {
      long child = jvm;
      for (int depth = 0; depth < MAX_DEPTH; depth++) {
        long parent = parentOf(child);
        if (parent == 0) {
          return child == 1 || command(1).get(0).equals(PAUSE);
        } else if (!onlyWraps(parent)) {
          return false;
        }
        child = parent;
      }
    } catch (IOException | DirectoryIteratorException e) {
      // An ancestor process has just ended, or /proc hides it. Assume that the container outlives
      // the JVM.
    }
    return false;
  }

  private boolean onlyWraps(long parent) throws IOException {
    List<String> command = command(parent);
    boolean interactive = command.stream().skip(1).allMatch(word -> word.startsWith("-"));
    if (!WRAPPERS.contains(command.get(0)) || interactive) {
      return false;
    }
    // The parent is a shell or init program, so assume that it exits with the JVM (true). There are
    // two exceptions if the parent is process 1. It may run Pacekeeper's start script pk-guard,
    // which waits for the companion. Or it has several children, so the JVM may be just an orphan
    // that process 1 has adopted.
    return parent != 1 || (!command.get(1).equals("pk-guard") && childrenOfProcessOne() == 1);
  }

  private int childrenOfProcessOne() throws IOException {
    int children = 0;
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
      for (Path process : processes) {
        try {
          children += parentOf(Long.parseLong(String.valueOf(process.getFileName()))) == 1 ? 1 : 0;
        } catch (IOException e) {
          // The process has ended since /proc listed it, as a health probe does.
        }
      }
    }
    return children;
  }

  private long parentOf(long pid) throws IOException {
    return ProcessStat.parse(read(pid + "/stat")).parent();
  }

  /**
   * Returns the words of a process's command line, each without its directory: {@code /bin/sh}
   * becomes {@code sh}.
   */
  private List<String> command(long pid) throws IOException {
    return Stream.of(read(pid + "/cmdline").replaceFirst("\0+$", "").split("\0", -1))
        .map(word -> word.substring(word.lastIndexOf('/') + 1))
        .toList();
  }

  private String read(String file) throws IOException {
    return new String(Files.readAllBytes(proc.resolve(file)), UTF_8);
  }
}
