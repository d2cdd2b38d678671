package io.pacekeeper.agents.host;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The agents that are installed on this host.
 *
 * @param ocfRoot the folder that has {@code resource.d}
 * @param fenceAgents the folder of the fence agents
 * @param systemctl the program that controls systemd
 * @param runtimeUnits the folder of the units that last until a reboot
 */
public record AgentCatalog(Path ocfRoot, Path fenceAgents, Path systemctl, Path runtimeUnits) {
  private record Version(Path program, FileTime modified) {}

  /** Asking a fence agent takes up to half a second. */
  private static final Map<Version, AgentMetadata> METADATA = new ConcurrentHashMap<>();

  /** Returns the agents in their usual places, or where the environment says. */
  public static AgentCatalog ofHost() {
    Map<String, String> environment = System.getenv();
    return new AgentCatalog(
        Path.of(environment.getOrDefault("OCF_ROOT", "/usr/lib/ocf")).toAbsolutePath(),
        Path.of(environment.getOrDefault("PACEKEEPER_FENCE_AGENTS", "/usr/sbin")).toAbsolutePath(),
        Path.of("/bin/systemctl"),
        Path.of("/run/systemd/system"));
  }

  /** Returns the names of all OCF resource agents. */
  public List<String> resourceAgentNames() {
    return files(ocfRoot.resolve("resource.d")).stream()
        .flatMap(provider -> files(provider).stream())
        .filter(AgentCatalog::isProgram)
        .map(file -> "ocf:" + file.getName(file.getNameCount() - 2) + ":" + file.getFileName())
        .toList();
  }

  /** Returns the names of all fence agents. */
  public List<String> fenceAgentNames() {
    // The two exceptions are tools of Pacemaker, and no agents.
    return files(fenceAgents).stream()
        .filter(AgentCatalog::isProgram)
        .map(file -> file.getFileName().toString())
        .filter(name ->
            name.startsWith("fence_") && !Set.of("fence_ack_manual", "fence_legacy").contains(name))
        .toList();
  }

  /**
   * Returns whether this host has an agent. Of a unit, it only tells whether there is a systemd.
   */
  public boolean has(String name) {
    return isProgram(program(name));
  }

  /**
   * Returns what an agent says of itself.
   *
   * @throws IllegalArgumentException if it is not installed, or does not answer
   */
  public AgentMetadata metadata(String name) {
    Path program = program(name);
    if (name.startsWith(SystemdActions.PREFIX)) {
      return SystemdActions.metadata(name);
    }
    if (!isProgram(program)) {
      throw new IllegalArgumentException(
          "%s is not installed on this host, which has no %s: check the name, or install its package"
              .formatted(name, program));
    }
    try {
      Version version = new Version(program, Files.getLastModifiedTime(program));
      AgentMetadata known = METADATA.get(version);
      if (known == null) {
        known = MetadataReader.read(name, ask(name, program));
        METADATA.put(version, known);
      }
      return known;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the metadata of " + name + " cannot be read: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalArgumentException("reading the metadata of " + name + " was interrupted", e);
    }
  }

  private String ask(String name, Path program) throws IOException, InterruptedException {
    boolean ocf = name.startsWith("ocf:");
    AgentProgram agent =
        ocf
            ? new AgentProgram(
                List.of(program.toString(), "meta-data"), Map.of("OCF_ROOT", ocfRoot.toString()))
            : new AgentProgram(List.of(program.toString()), Map.of());
    ProgramExecution execution =
        ProgramExecution.of(
            agent.builder(), ocf ? "" : "action=metadata\n", OperationDefinition.DEFAULT_TIMEOUT);
    if (execution.status() != 0) {
      throw new IOException(
          execution.timedOut()
              ? "the agent does not answer"
              : "the agent exits with status " + execution.status());
    }
    return execution.out();
  }

  Path program(String name) {
    // A valid name cannot lead out of these folders.
    String[] words = new AgentDefinition(name).name().split(":", -1);
    return switch (words[0]) {
      case "ocf" -> ocfRoot.resolve("resource.d").resolve(words[1]).resolve(words[2]);
      case "systemd" -> systemctl;
      default -> fenceAgents.resolve(name);
    };
  }

  private static boolean isProgram(Path file) {
    return Files.isRegularFile(file) && Files.isExecutable(file);
  }

  private static List<Path> files(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> !file.getFileName().toString().startsWith(".")).sorted().toList();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the agents in " + folder + " cannot be listed: check its permissions", e);
    }
  }
}
