package io.pacekeeper.cli.agents;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.internal.UnreliableAgents;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.PlainPasswords;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ConfigChecks;
import io.pacekeeper.core.admin.MoveConstraints;
import io.pacekeeper.core.admin.Moves;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.ImportedHost;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.admin.ProbeWait;
import io.pacekeeper.runtime.fencing.DeviceCheck;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pk cluster import}. */
@Command(
    name = "import",
    sortOptions = false,
    description = {
      "Brings a Pacemaker cluster over: its resources, constraints, fencing and properties.",
      "It first shows what will run where, what differs, and what is not supported."
    })
public final class ClusterImport implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "CIB", description = "The output of cibadmin --query, as a file.")
  private Path file;

  @Option(names = "--dry-run", description = "Only shows it. This needs no cluster.")
  private boolean dryRun;

  @Option(
      names = "--force",
      description =
          "Imports it although not all is supported, or observers or operators can read a password.")
  private boolean force;

  @Option(
      names = "--no-credentials",
      description = "Lets a new cluster be open to everybody who reaches ZooKeeper.")
  private boolean noCredentials;

  @Override
  public Integer call() {
    ImportedCluster imported = CibFile.read(file, Instant.now());
    PrintWriter out = spec.commandLine().getOut();
    show(
        out, "What will run where", CommandInput.checked(() -> ImportPreview.of(imported)).lines());
    show(out, "What differs", imported.cib().differences());
    show(out, "What is not supported", imported.cib().unsupported());
    if (dryRun) {
      return ExitStatus.DONE;
    }
    if (!force && !imported.cib().unsupported().isEmpty()) {
      throw new HaException(
          "nothing was imported, because not everything is supported: change the CIB, or use --force");
    }
    RootCommand pk = (RootCommand) spec.root().userObject();
    String name = pk.settings().cluster();
    try (ClusterClient client =
        name == null ? pk.connect() : pk.connectToNew(name, noCredentials)) {
      write(client, imported, out);
    }
    return ExitStatus.DONE;
  }

  private static void show(PrintWriter out, String title, Collection<String> lines) {
    out.println(title + (lines.isEmpty() ? ": nothing" : ":"));
    lines.forEach(line -> out.println("  * " + line));
  }

  private void write(ClusterClient client, ImportedCluster imported, PrintWriter out) {
    List<Stored> documents = client.documents();
    ClusterView view = ClusterView.of(documents, Instant.now());
    Map<DocumentKey, Stored> stored = Maps.uniqueIndex(documents, Stored::key);
    // A host that has not joined was not probed, and may still run what Pacemaker started.
    List<String> absent =
        imported.nodes().keySet().stream().filter(node -> !runsAgents(view, node)).toList();
    List<ResourceLocation> moves =
        imported.config().constraints().stream()
            .filter(one -> one.id().matches("cli-(prefer|ban)-.*"))
            .toList();
    ConfigDocument config = merged(view, imported.config());
    config =
        config.withConstraints(
            config.constraints().stream().filter(one -> !moves.contains(one)).toList());
    List<String> warnings =
        PlainPasswords.checkChange(client, ClusterLookup.config(view), config, force);
    boolean staysInMaintenance = config.options().maintenanceMode() || !absent.isEmpty();
    config = inMaintenance(config, true);
    ConfigChecks.options(documents, config);
    List<Transaction.Step> steps = new ArrayList<>();
    ChangeNote note = CommandAuthor.note(spec, "import of " + file.getFileName());
    if (!moves.isEmpty()) {
      // Among the directives, a later move replaces them and a clear removes them.
      DirectivesDocument directives = MoveConstraints.directives(view);
      for (ResourceLocation move : moves) {
        directives = Moves.with(directives, move, note);
      }
      steps.add(
          Transaction.write(
              DocumentKey.DIRECTIVES, stored.get(DocumentKey.DIRECTIVES), directives));
    }
    steps.add(
        Transaction.write(DocumentKey.CONFIG, stored.get(DocumentKey.CONFIG), config.with(note)));
    imported
        .nodes()
        .forEach((node, settings) -> {
          DocumentKey key = DocumentKey.node(node);
          if (stored.containsKey(key)) {
            out.println(node + " keeps the settings that it has in this cluster.");
          } else {
            steps.add(new Transaction.Create(key, settings));
          }
        });
    for (String node : absent) {
      requireOffline(view, node);
      DocumentKey key = DocumentKey.lease(node);
      steps.add(Transaction.write(key, stored.get(key), ImportedHost.lease(config, view.now())));
    }
    if (client.writeChange(new Transaction(steps), documents) != WriteResult.WRITTEN) {
      throw new HaException(
          "the cluster changed, or did not answer: see pk resource config, and try again");
    }
    out.println("Imported into cluster " + client.cluster() + ".");
    warnings.forEach(line -> out.println("Warning: " + line));
    imported.config().administered().fencing().devices().values().forEach(one -> warn(one, out));
    if (!absent.isEmpty()) {
      out.println(
          "These hosts have not been probed yet: "
              + String.join(", ", absent)
              + ". Start pk host run there, or switch them off and run pk fence confirm.");
    }
    awaitProbes(client, imported, absent);
    if (staysInMaintenance) {
      out.println("The cluster is in maintenance. When pk status shows no host as unclean, run:");
      out.println("  pk property set maintenance-mode=false");
    } else {
      client.change(DocumentKey.CONFIG, ConfigDocument.EMPTY, now -> inMaintenance(now, false));
    }
    Confirmations.await(spec, client);
  }

  /** Somebody who forces the import for another reason may have overlooked such a device. */
  private static void warn(FencingDeviceDefinition device, PrintWriter out) {
    Optional.ofNullable(device.agent())
        .flatMap(agent -> UnreliableAgents.reason(agent.name()))
        .ifPresent(reason ->
            out.println(
                "Warning: %s: run pk fence device delete %s"
                    .formatted(DeviceCheck.unreliable(device.id(), reason), device.id())));
  }

  private static ConfigDocument inMaintenance(ConfigDocument config, boolean on) {
    return config.withOptions(config.options().withMaintenanceMode(on));
  }

  private void awaitProbes(ClusterClient client, ImportedCluster imported, List<String> absent) {
    spec.commandLine().getOut().flush();
    List<String> silent =
        ProbeWait.await(
            client.store(),
            Sets.difference(imported.nodes().keySet(), Set.copyOf(absent)),
            imported.config().administered().resources().keySet(),
            ((RootCommand) spec.root().userObject()).timeout());
    if (!silent.isEmpty()) {
      throw new HaException(
          "the import is stored, but the cluster stays in maintenance, because %s did not answer and may run imported resources: start pk host run there or switch the host off, then run pk property set maintenance-mode=false"
              .formatted(String.join(", ", silent)));
    }
  }

  /** The lease of any other node still guards what it runs, and cannot be replaced. */
  private static void requireOffline(ClusterView view, String node) {
    NodeState state = view.cib().nodes().get(node);
    if (state != null
        && (state.membership() != NodeState.Membership.OFFLINE || view.sparedOn(node) != null)) {
      throw new HaException(
          "nothing was imported, because the node %s can neither probe its host nor is it offline: stop it or, if its host is off, run pk fence confirm %1$s"
              .formatted(node));
    }
  }

  private static boolean runsAgents(ClusterView view, String node) {
    NodeState state = view.cib().nodes().get(node);
    ReportDocument report =
        CommandInput.checked(() ->
                Optional.ofNullable(view.document(DocumentKey.report(node), ReportDocument.class)))
            .orElse(null);
    return state != null
        && state.membership() == NodeState.Membership.ONLINE
        && report != null
        && report.probes().everything();
  }

  /** Merges the imported configuration into the one that applications have declared. */
  private static ConfigDocument merged(ClusterView view, ConfigDocument imported) {
    ConfigEdit edit = new ConfigEdit(ClusterLookup.config(view));
    Application made = edit.config().administered();
    if (!made.resources().isEmpty() || !made.fencing().isEmpty()) {
      throw new HaException(
          "administrators have already made resources or devices here: delete them, or import into another cluster");
    }
    for (ResourceDefinition definition : imported.administered().resources().values()) {
      GroupMembership group = definition.group();
      for (String name :
          group == null ? List.of(definition.id()) : List.of(definition.id(), group.name())) {
        if (ResourceTarget.orNull(view, name) != null) {
          throw new HaException(
              "an application already declares " + name + ": rename it in the CIB");
        }
      }
      edit.put(definition);
    }
    FencingDefinition fencing = imported.administered().fencing();
    edit.fencing((devices, topologies) -> {
      devices.putAll(fencing.devices());
      topologies.addAll(fencing.topologies());
    });
    imported.overrides().forEach(edit::set);
    imported.constraints().forEach(edit::add);
    imported
        .tickets()
        .forEach((name, status) -> edit.update(config -> config.withTicket(name, status)));
    ClusterProperty.changed(imported.options())
        .forEach(
            (name, value) -> edit.update(config -> DeclaredProperties.set(config, name, value)));
    return edit.config();
  }
}
