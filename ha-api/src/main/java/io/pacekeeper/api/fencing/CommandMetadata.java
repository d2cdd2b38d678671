package io.pacekeeper.api.fencing;

import io.pacekeeper.api.internal.FenceCall;
import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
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
 * @param switchesOn whether it is an agent that has the action {@code on}
 */
record CommandMetadata(String program, Set<String> known, boolean switchesOn) {
  private static final Pattern ON = Pattern.compile("<action\\s[^>]*?\\bname=\"on\"");

  /**
   * These agents offer {@code port_as_ip} like those of boards, but their address is a server's.
   */
  private static final Pattern SERVES_MANY_HOSTS = Pattern.compile(".*/fence_(powerman|vmware)");

  private static final List<String> ADDRESS = List.of("ip", "ipaddr");
  private static final List<String> PLUG = List.of("plug", "port");

  /** Outlets of a power strip. The name or id of a virtual machine is the same at every address. */
  private static final Pattern OUTLETS = Pattern.compile("\\d{1,2}(,\\d{1,2})*");

  /** The exit statuses of a program that could not be run, as when its interpreter is missing. */
  private static final Set<Integer> NOT_STARTED = Set.of(126, 127);

  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int MAX_BYTES = 1024 * 1024;
  private static final Pattern PARAMETER =
      Pattern.compile("<parameter\\s[^>]*?\\bname=\"([^\"]+)\"");

  /** Asks a program, if it is a fence agent. Another one might take the question for an order. */
  static CommandMetadata of(String program) throws IOException {
    String text = isNamed(program, "fence_") ? beginning(Path.of(program)) : "";
    // An agent either uses the Python library of the fence agents, or contains its metadata.
    boolean usesLibrary = text.contains("from fencing import");
    if (!usesLibrary && !text.contains("<resource-agent")) {
      return new CommandMetadata(program, Set.of(), false);
    }
    ProgramExecution execution;
    try {
      ProcessBuilder agent = ProgramExecution.builder(List.of(program), FenceCall.AGENT_VARIABLES);
      execution =
          ProgramExecution.of(agent.redirectErrorStream(true), "action=metadata\n", TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the agent was interrupted", e);
    }
    if (execution.timedOut()) {
      throw new IOException("the agent does not answer");
    }
    // The library always understands the question. Another script may expect it in another form.
    if (usesLibrary ? execution.status() != 0 : NOT_STARTED.contains(execution.status())) {
      throw new IOException("the agent exits with status " + execution.status());
    }
    return new CommandMetadata(
        program,
        PARAMETER
            .matcher(execution.out())
            .results()
            .map(one -> plain(one.group(1)))
            .collect(Collectors.toSet()),
        ON.matcher(execution.out()).find());
  }

  private static String beginning(Path program) throws IOException {
    if (!Files.isReadable(program)) {
      return "";
    }
    try (InputStream in = Files.newInputStream(program)) {
      return new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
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
    Map<String, String> set = new HashMap<>();
    parameters.forEach((name, value) -> set.put(plain(name), value));
    set.keySet().retainAll(known);
    String selector = known.contains(plain(port)) ? plain(port) : "";
    Optional<String> fixed =
        known.contains("port_as_ip") && !SERVES_MANY_HOSTS.matcher(program).matches()
            ? fixedBoard(set, selector)
            : fixedPlug(set, selector);
    boolean learnsTarget =
        Stream.of(selector, "plug", "port", "nodename").anyMatch(known::contains);
    return fixed.isPresent() || learnsTarget ? fixed : Optional.of("");
  }

  /** The agent of a management board ignores the plug, unless port_as_ip makes it the address. */
  private Optional<String> fixedBoard(Map<String, String> set, String selector) {
    // Several hosts can be behind one board: as systems of Redfish, or bridged or virtual in IPMI.
    boolean behindBoard =
        selector.equals("systems_uri")
            || (known.contains("ipmitool_path") && Set.of("target", "ipport").contains(selector));
    if (behindBoard && !set.containsKey(selector)) {
      return Optional.empty();
    }
    String portAsIp = set.get("port_as_ip");
    if (portAsIp != null) {
      // Some versions of the library take any value for "on".
      Optional<String> plug = first(set, PLUG);
      if (plug.isPresent() || (PLUG.contains(selector) && portAsIp.matches("(?i)1|yes|on|true"))) {
        return plug;
      }
    }
    return first(set, ADDRESS);
  }

  /** A fixed outlet is no fixed host if each node has its own power strip. */
  private static Optional<String> fixedPlug(Map<String, String> set, String selector) {
    boolean ownStrip = ADDRESS.contains(selector) && first(set, ADDRESS).isEmpty();
    return first(set, PLUG)
        .filter(plug -> !(ownStrip && OUTLETS.matcher(plug).matches()))
        .or(() -> first(set, List.of("uuid")));
  }

  private static Optional<String> first(Map<String, String> set, List<String> names) {
    return names.stream().filter(set::containsKey).findFirst().map(set::get);
  }

  /** The agents take a dash in a name for an underscore. */
  private static String plain(String name) {
    return name.replace('-', '_');
  }
}
