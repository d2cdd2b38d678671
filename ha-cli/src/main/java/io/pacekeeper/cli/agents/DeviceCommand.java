package io.pacekeeper.cli.agents;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.api.internal.UnreliableAgents;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.runtime.fencing.DeviceCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pk fence device}. */
@Command(
    name = "device",
    description = "Makes fencing devices of fence agents. pk resource config shows them.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      DeviceCommand.Create.class,
      DeviceCommand.Delete.class,
      DeviceCommand.Level.class,
      AgentCommands.Agents.class,
      AgentCommands.Describe.class
    })
public final class DeviceCommand extends CommandGroup {
  /** {@code pk fence device create}. */
  @Command(
      name = "create",
      sortOptions = false,
      description = {
        "Makes a fencing device, which the nodes of pk host run use.",
        "pk fence device create ipmi1 fence_ipmilan ip=10.0.0.1 pcmk_host_list=node1"
      })
  static final class Create implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "ID", description = "The id of the device.")
    private String id;

    @Parameters(index = "1", paramLabel = "AGENT", description = "The fence agent.")
    private String agent;

    @Parameters(
        index = "2..*",
        arity = "0..*",
        paramLabel = "NAME=VALUE",
        description =
            "Parameters of the agent, pcmk_host_list, pcmk_host_map and the like."
                + " NAME@file=PATH reads a password on each host.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--replace", description = "Replaces the device with this id.")
    private boolean replace;

    @Option(
        names = "--force",
        description =
            "Does not check the agent: for one that this host does not have, or that switches nothing. Accepts a password that observers or operators can read.")
    private boolean force;

    @Override
    public Integer call() {
      return ConfigEdit.apply(
          spec,
          "created the fencing device " + id,
          force,
          (edit, view) -> {
            FencingDeviceDefinition device =
                DeviceSettings.read(
                    id,
                    agent,
                    settings(),
                    view.cib().nodes().keySet(),
                    name -> {
                      throw new HaException(
                          name + " is not supported: docs/agents.md lists the settings of devices");
                    },
                    edit::warn);
            Optional<String> refusal = UnreliableAgents.refusal(agent);
            if (!force && refusal.isPresent()) {
              throw new HaException(
                  refusal.get()
                      + ": use an agent that switches the host off, or accept with --force that a resource can run twice");
            }
            UnreliableAgents.reason(agent)
                .ifPresent(reason -> edit.warn(DeviceCheck.unreliable(id, reason)));
            if (!force) {
              DeviceSettings.check(device);
            }
            boolean replaces =
                replace && edit.config().administered().fencing().devices().containsKey(id);
            if (!replaces && FencingSetup.of(edit.config()).devices().containsKey(id)) {
              throw new HaException(
                  "there is already a fencing device "
                      + id
                      + ": choose another id, or use --replace");
            }
            edit.fencing((devices, topologies) -> devices.put(id, device));
          });
    }

    /** Returns the settings, with the operations and meta attributes as pcs writes them. */
    private Map<String, String> settings() {
      ResourceWords words = ResourceWords.parse(id, settings);
      if (words.cloning() != null
          || !words.settings().keySet().stream()
              .allMatch(name -> name.startsWith("op.") || name.equals("failure-timeout"))) {
        throw new HaException(
            "a device is no resource here: leave out its meta attributes, and do not clone it");
      }
      if (!words.parameters().getOrDefault("pcmk_reboot_action", "reboot").equals("reboot")) {
        throw new HaException(
            "a device has no action of its own: leave it out, and choose off or reboot with pk property set stonith-action=ACTION");
      }
      Map<String, String> all = new TreeMap<>(words.parameters());
      all.putAll(words.settings());
      if (all.containsKey("monitor-interval") && all.containsKey("op.monitor.interval")) {
        throw new HaException(
            "the interval of the monitor is given twice: leave out monitor-interval");
      }
      return all;
    }
  }

  /** {@code pk fence device delete}. */
  @Command(
      name = "delete",
      sortOptions = false,
      description = {"Deletes a fencing device that an administrator has made."})
  static final class Delete implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "ID", description = "The device.")
    private String id;

    @Override
    public Integer call() {
      return ConfigEdit.apply(
          spec, "deleted the fencing device " + id, (edit, view) -> edit.fencing(this::delete));
    }

    private void delete(
        Map<String, FencingDeviceDefinition> devices, List<FencingTopology> topologies) {
      if (devices.remove(id) == null) {
        throw ClusterLookup.unknown("device", id, new TreeSet<>(devices.keySet()));
      }
      for (FencingTopology topology : topologies) {
        // A level that lacks one of a host's power supplies would confirm a running host as dead.
        if (topology.levels().stream().anyMatch(level -> level.contains(id))) {
          throw new HaException(
              "%s is in a level of %2$s: change that first with pk fence device level %2$s"
                  .formatted(id, topology.target()));
        }
      }
    }
  }

  /** {@code pk fence device level}. */
  @Command(
      name = "level",
      sortOptions = false,
      description = {
        "Sets in which order devices are tried: pk fence device level node1 ipmi1 pdu-a,pdu-b",
        "All devices of a level must succeed. Without levels, each device is tried alone."
      })
  static final class Level implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "NODE", description = "The node.")
    private String node;

    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "DEVICE,...",
        description = "The levels, in order.")
    private List<String> levels = new ArrayList<>();

    @Option(
        names = "--add",
        paramLabel = "LEVEL",
        description = "Adds one level of all these devices, with the next number.")
    private @Nullable Integer added;

    private List<List<String>> wanted(ConfigEdit edit) {
      List<List<String>> given =
          levels.stream().map(level -> List.of(level.split(",", -1))).toList();
      if (added == null) {
        return given;
      }
      List<List<String>> all = new ArrayList<>();
      for (FencingTopology topology : edit.config().administered().fencing().topologies()) {
        if (topology.target().equals(node)) {
          all.addAll(topology.levels());
        }
      }
      if (given.isEmpty()) {
        throw new HaException("the new level is empty: name the devices after the node");
      } else if (added != all.size() + 1) {
        throw new HaException(
            "the next level of %s is %s: add that, or set all with pk fence device level %1$s"
                .formatted(node, all.size() + 1));
      }
      all.add(given.stream().flatMap(List::stream).toList());
      return all;
    }

    @Override
    public Integer call() {
      return ConfigEdit.apply(
          spec,
          "set the fencing levels of " + node,
          (edit, view) -> {
            ClusterLookup.requireNode(view, node);
            List<List<String>> wanted = wanted(edit);
            SortedMap<String, FencingDeviceDefinition> known =
                FencingSetup.of(edit.config()).devices();
            for (String id : wanted.stream().flatMap(List::stream).toList()) {
              FencingDeviceDefinition device = known.get(id);
              if (device == null) {
                throw ClusterLookup.unknown("device", id, new TreeSet<>(known.keySet()));
              } else if (!device.fences(node)) {
                throw new HaException(
                    id + " is not for " + node + ": add the node to its pcmk_host_list");
              }
            }
            for (List<String> level : wanted) {
              if (FencingSetup.areHeuristics(level, known)) {
                throw new HaException(FencingSetup.switchesNothing(level));
              }
            }
            edit.fencing((devices, topologies) -> {
              topologies.removeIf(one -> one.target().equals(node));
              if (!wanted.isEmpty()) {
                topologies.add(new FencingTopology(FencingTopology.Match.NODE, node, wanted));
              }
            });
          });
    }
  }
}
