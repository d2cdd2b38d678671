package io.pacekeeper.api.fencing;

import io.pacekeeper.api.internal.FenceCall;
import io.pacekeeper.api.internal.UnreliableAgents;
import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A fencing device that runs a program for each call, such as a script of your own. For a fence
 * agent of Linux, use {@code FenceAgent} of {@code ha-agents}, unless you must choose the
 * {@linkplain Builder#portParameter parameter that selects the host}.
 *
 * <pre>{@code
 * CommandFencingDevice.command("/usr/local/sbin/switch-outlet")
 *     .parameter("strip", "rack7")
 *     .secret("password", password)
 *     .build();
 * }</pre>
 *
 * <p>The program reads lines of the form {@code name=value} from its standard input: {@code action}
 * (<code>off, reboot, on, status</code> or {@code monitor}), {@code nodename}, {@code port}, and
 * the parameters. No shell interprets its arguments, and it does not inherit the JVM's environment.
 *
 * <table> <caption>Exit status</caption> <tr><td>0</td><td>the action is done and verified; for
 * {@code status}: the host has power</td></tr> <tr><td>2</td><td>for {@code status}: the host has
 * no power; otherwise a failure</td></tr> <tr><td>any other</td><td>a failure; the end of the
 * output is the reason</td></tr> <tr><td>none before the timeout</td><td>unknown; the program and
 * the processes that it started are killed</td></tr> </table>
 *
 * <p>If the program's name begins with {@code fence_}, it counts as a standard fence agent. The
 * device then also calls its action {@code metadata}, to find out whether it {@linkplain #fixedHost
 * always switches the same host}, and fails for as long as that call fails. Any other program is
 * assumed to switch the host that its input names.
 *
 * <p>A process that has detached itself from the program (a daemon) is not killed. On a host
 * without {@code setsid}, no process whose parent has ended is killed either.
 */
public final class CommandFencingDevice implements FencingDevice {
  private final List<String> command;
  private final Map<String, String> parameters;
  private final Set<String> secrets;
  private final String portParameter;
  private final boolean addressed;
  private final Passing passing;
  private volatile @Nullable CommandMetadata metadata;

  private CommandFencingDevice(Builder builder) {
    this.command = builder.command;
    this.parameters = new LinkedHashMap<>(builder.parameters);
    this.secrets = new LinkedHashSet<>(builder.secrets);
    this.portParameter = builder.portParameter;
    this.addressed = builder.addressed;
    this.passing = builder.passing;
  }

  /** How the action and the parameters are passed to the program. */
  public enum Passing {
    /** As lines on its standard input. */
    STANDARD_INPUT,
    /**
     * As variables of its environment: {@code FENCING_ACTION}, {@code FENCING_NODENAME}, {@code
     * FENCING_PORT}, and the parameters under their own names. Other users of the host may be able
     * to read them.
     */
    ENVIRONMENT
  }

  /**
   * Returns a builder of a device that runs a program.
   *
   * @param command the absolute path of the program, and its arguments. Do not pass arguments to
   *     the fence agents of Linux, because they then ignore their standard input.
   */
  public static Builder command(String... command) {
    return new Builder(command);
  }

  @Override
  public FencingResult off(FencingTarget target) throws IOException {
    return call(FencingAction.OFF, target).result();
  }

  @Override
  public FencingResult reboot(FencingTarget target) throws IOException {
    return call(FencingAction.REBOOT, target).result();
  }

  @Override
  public FencingResult on(FencingTarget target) throws IOException {
    return call(FencingAction.ON, target).result();
  }

  @Override
  public PowerState status(FencingTarget target) throws IOException {
    return call(FencingAction.STATUS, target).power();
  }

  @Override
  public boolean monitorsEachHost() {
    return addressed;
  }

  @Override
  public FencingResult monitor(FencingTarget target) throws IOException {
    return addressed ? call(FencingAction.MONITOR, target).result() : monitor(target.timeout());
  }

  @Override
  public FencingResult monitor(Duration timeout) throws IOException {
    if (addressed) {
      return FencingResult.succeeded(); // Without an address there is nothing to ask.
    }
    return call(Map.of("action", word(FencingAction.MONITOR)), timeout).result();
  }

  @Override
  public Optional<String> fixedHost() {
    if (isHeuristic()) {
      return Optional.empty();
    }
    CommandMetadata known = metadata();
    return known == null
        ? Optional.empty()
        : known.fixedHost(parameters, portParameter, command.size() > 1);
  }

  @Override
  public boolean splitsSlowReboot() {
    CommandMetadata known = metadata();
    // An agent that gets arguments ignores the action in its input.
    return known != null && known.switchesOn() && command.size() == 1;
  }

  /**
   * Returns what the program says of itself, or null if it is missing. The monitor reports that.
   */
  private @Nullable CommandMetadata metadata() {
    CommandMetadata known = metadata;
    String program = command.get(0);
    if (known == null && Files.isExecutable(Path.of(program))) {
      try {
        known = CommandMetadata.of(program);
      } catch (IOException e) {
        throw new UncheckedIOException(
            "the metadata of " + program + " cannot be read: " + e.getMessage(), e);
      }
      metadata = known;
    }
    return known;
  }

  @Override
  public boolean isHeuristic() {
    return CommandMetadata.isNamed(command.get(0), "fence_heuristics_");
  }

  @Override
  public Optional<String> whyUnreliable() {
    String program = command.get(0);
    return UnreliableAgents.reason(program.substring(program.lastIndexOf('/') + 1));
  }

  @Override
  public String toString() {
    return "the command " + command.get(0);
  }

  private FenceCall call(FencingAction action, FencingTarget target) throws IOException {
    Map<String, String> request = new LinkedHashMap<>();
    request.put("action", word(action));
    request.put("nodename", target.node());
    request.put(portParameter, target.port());
    return call(request, target.timeout());
  }

  private FenceCall call(Map<String, String> request, Duration timeout) throws IOException {
    boolean isAgent = CommandMetadata.isNamed(command.get(0), "fence_");
    Map<String, String> variables = new HashMap<>(isAgent ? FenceCall.AGENT_VARIABLES : Map.of());
    Map<String, String> input = new LinkedHashMap<>();
    if (passing == Passing.ENVIRONMENT) {
      variables.putAll(parameters);
      request.forEach(
          (name, value) -> variables.put("FENCING_" + name.toUpperCase(Locale.ROOT), value));
    } else {
      input.putAll(request);
      input.putAll(parameters);
    }
    return FenceCall.of(ProgramExecution.builder(command, variables), input, secrets, timeout);
  }

  private static String word(FencingAction action) {
    return action.name().toLowerCase(Locale.ROOT);
  }

  /** Builds a {@link CommandFencingDevice}. */
  public static final class Builder {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_-]{0,127}");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final int MAX_PARAMETERS = 32 * 1024;
    private static final Set<String> ADDRESSES = Set.of("ip", "ipaddr");

    private final List<String> command;
    private final Map<String, String> parameters = new LinkedHashMap<>();
    private final Set<String> secrets = new LinkedHashSet<>();
    private String portParameter = "port";
    private boolean addressed;
    private Passing passing = Passing.STANDARD_INPUT;

    private Builder(String... command) {
      this.command = List.copyOf(Arrays.asList(command));
      if (command.length == 0 || !command[0].startsWith("/")) {
        throw new IllegalArgumentException(
            "the program of a fencing device needs an absolute path, but it is "
                + (command.length == 0 ? "not named" : "'" + command[0] + "'"));
      }
    }

    /** Adds a parameter, such as the address of the device. */
    public Builder parameter(String name, String value) {
      requireName(name);
      if (CONTROL.matcher(value).find()) {
        throw new IllegalArgumentException(
            "the value of the parameter " + name + " must be one line of text, but it is not");
      }
      if (parameters.put(name, value) != null) {
        throw new IllegalArgumentException(
            "the parameter " + name + " is given twice: leave one of them out");
      }
      return this;
    }

    /** Adds a parameter whose value is replaced by asterisks in the program's output. */
    public Builder secret(String name, String value) {
      parameter(name, value);
      if (!value.isEmpty()) {
        secrets.add(value);
      }
      return this;
    }

    /**
     * Sets the name of the parameter that tells the program which host to switch. Default {@code
     * port}. For Redfish, use {@code systems_uri}.
     *
     * <p>The names {@code ip} and {@code ipaddr} are taken to mean the address of the host's own
     * device, as with {@link #addressParameter}.
     */
    public Builder portParameter(String name) {
      portParameter = requireName(name);
      addressed = ADDRESSES.contains(name);
      return this;
    }

    /**
     * Sets the name of the parameter that contains the port, for devices of which each host has its
     * own. The port is then the address of that device, such as {@code ip} of {@code
     * fence_ipmilan}. Monitors get this parameter, too.
     */
    public Builder addressParameter(String name) {
      portParameter = requireName(name);
      addressed = true;
      return this;
    }

    /** Sets how parameters are passed to the program. Default {@link Passing#STANDARD_INPUT}. */
    public Builder passing(Passing way) {
      passing = Objects.requireNonNull(way, "way");
      return this;
    }

    /**
     * Returns the device.
     *
     * @throws IllegalArgumentException if a parameter has a reserved name, or if the parameters are
     *     too long
     */
    public CommandFencingDevice build() {
      for (String taken : List.of("action", "nodename", portParameter)) {
        if (parameters.containsKey(taken)) {
          throw new IllegalArgumentException(
              "the parameter " + taken + " is set for each call: leave it out");
        }
      }
      List<String> all = new ArrayList<>(parameters.keySet());
      all.addAll(parameters.values());
      int length =
          all.stream().mapToInt(text -> text.getBytes(StandardCharsets.UTF_8).length).sum();
      if (length > MAX_PARAMETERS) {
        throw new IllegalArgumentException(
            "the parameters have " + length + " bytes: leave at most " + MAX_PARAMETERS);
      }
      return new CommandFencingDevice(this);
    }

    private static String requireName(String name) {
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException(
            "the name of a parameter has letters, digits, dashes and underscores,"
                + " and begins with a letter or an underscore, but it is '"
                + name
                + "'");
      }
      return name;
    }
  }
}
