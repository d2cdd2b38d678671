package io.pacekeeper.api.fencing;

import io.pacekeeper.api.fencing.CommandFencingDevice.Passing;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the program of a {@link CommandFencingDevice} says of itself, if it is a fence agent.
 *
 * @param program its path
 * @param known the names of its parameters; empty if it is another program
 */
record CommandMetadata(String program, Set<String> known) {
  /**
   * These agents offer {@code port_as_ip} like those of boards, but their address is a server's.
   */
  private static final Pattern SERVES_MANY_HOSTS = Pattern.compile(".*/fence_(powerman|vmware)");

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int MOST_BYTES = 1024 * 1024;
  private static final Pattern PARAMETER =
      Pattern.compile("<parameter\\s[^>]*?\\bname=\"([^\"]+)\"");

  /** Asks a program, if it is a fence agent. Another one might take the question for an order. */
  static CommandMetadata of(String program) throws IOException {
    if (!isNamed(program, "fence_") || !hasMetadata(Path.of(program))) {
      return new CommandMetadata(program, Set.of());
    }
    CommandRun run =
        CommandRun.of(
            List.of(program),
            Map.of("action", "metadata"),
            Map.of(),
            Passing.STANDARD_INPUT,
            TIMEOUT);
    if (!run.isOver()) {
      throw new IOException(run.unknown());
    }
    return new CommandMetadata(
        program,
        PARAMETER
            .matcher(run.output())
            .results()
            .map(one -> one.group(1))
            .collect(Collectors.toSet()));
  }

  /** An agent either uses the Python library of the fence agents, or contains its metadata. */
  private static boolean hasMetadata(Path program) throws IOException {
    if (!Files.isReadable(program)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(program)) {
      String text = new String(in.readNBytes(MOST_BYTES), StandardCharsets.ISO_8859_1);
      return text.contains("from fencing import") || text.contains("<resource-agent");
    }
  }

  static boolean isNamed(String program, String prefix) {
    return program.startsWith(prefix, program.lastIndexOf('/') + 1);
  }

  /**
   * Returns the {@linkplain FencingDevice#fixedHost host that the agent always switches}.
   *
   * @param port the name of the parameter that gets the port
   * @param hasArguments whether the agent gets arguments, and so ignores its input
   */
  Optional<String> fixedHost(Map<String, String> parameters, String port, boolean hasArguments) {
    if (known.isEmpty()) {
      return Optional.empty();
    }
    if (hasArguments) {
      return Optional.of("");
    }
    // The agent of a management board ignores the plug, unless port_as_ip is on.
    boolean byAddress =
        known.contains("port_as_ip")
            && !SERVES_MANY_HOSTS.matcher(program).matches()
            && !parameters.getOrDefault("port_as_ip", "").matches("(?i)1|yes|on|true");
    Optional<String> fixed =
        (byAddress ? Stream.of("ip", "ipaddr") : Stream.of("plug", "port", "uuid"))
            .filter(name -> known.contains(name) && parameters.containsKey(name))
            .findFirst()
            .map(parameters::get);
    boolean learnsTarget = Stream.of(port, "plug", "port", "nodename").anyMatch(known::contains);
    return fixed.isPresent() || learnsTarget ? fixed : Optional.of("");
  }
}
