package io.pacekeeper.benchmarks.features;

import static java.util.Objects.requireNonNull;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;

/** The commands of {@code pk}. */
record PkRows(Pk pk, Rows rows, Workload workload) {
  void reads() throws Exception {
    String service = workload.plain.get(0);
    String job = workload.jobs.get(0);
    read("status", service);
    read("status --json", service);
    read("history", "node");
    read("verify", "Cluster name");
    rows.reads("pk resource explain", () -> pk.run("resource explain " + service, "chosen"));
    rows.reads("pk resource locate", () -> pk.run("resource locate " + service, "node"));
    read("resource config", service);
    read("job list", job);
    rows.reads("pk job history", () -> pk.run("job history " + job, "node"));
    rows.reads(
        "pk checkpoint show",
        () ->
            workload.expectAllShards(
                pk.run("checkpoint show", job)
                    .lines()
                    .filter(line -> line.startsWith("  " + Workload.OFFSET + " = "))
                    .count()));
    read("constraint list --full", "follower");
    read("config show", "properties");
    read("access list", pk.site().user);
    read("simulate --node-down node1", "node2");
    String rebalance = "rebalance --dry-run --max-moves 40";
    rows.reads("pk " + rebalance, () -> Workload.expectMoves(pk.run(rebalance, "move ")));
    rows.reads("pk cluster backup", this::backUp);

    String preview = "pk config apply --dry-run";
    if (rows.wants(preview)) {
      editConfig();
      rows.reads(preview, () -> pk.run("config apply new.json --dry-run", "cluster-delay"));
    }
  }

  void changes() throws Exception {
    String service = workload.plain.get(0);
    String group = workload.groups.get(0);
    move("pk resource move", service, "");
    move("pk resource move --promoted", workload.primaries.get(0), " --promoted");
    change("resource disable --wait", group, "is stopped", "resource enable " + group);
    change("resource ban --wait", service, "is kept away from", "resource clear " + service);
    rows.changes(
        "pk resource cleanup, 1 failure",
        () -> pk.site().fail(service),
        () -> pk.change("resource cleanup", "forgot the failures of " + service),
        () -> {});
    rows.changes(
        "pk job run --wait",
        () -> pk.change("job run --wait=1m " + workload.jobs.get(0), "succeeded"));
    change("property set", "cluster-delay=70s", "70s", "property unset cluster-delay");
    change(
        "constraint colocation add",
        "%s with %s score=-1 id=apart".formatted(service, workload.plain.get(1)),
        "with score -1",
        "constraint remove apart");
    change("ticket grant", "--force site", "is now granted", "ticket revoke --force site");
    change("maintenance on", "", "is now in maintenance", "maintenance off");
    rows.changes(
        "pk config apply",
        this::editConfig,
        () -> pk.change("config apply new.json", "cluster-delay"),
        () -> pk.change("property unset cluster-delay", ""));
    rows.changes("pk host auth", () -> pk.run("host auth node1 node2 node3", "node3"));
    restores();
    // Nothing undoes the following changes, so they come last.
    AtomicReference<String> user = new AtomicReference<>();
    rows.changes(
        "pk access grant",
        () -> user.set(pk.site().newUser()),
        () -> pk.change("access grant observer " + user.get(), "is now an observer"),
        () -> {});
    rows.changes(
        "pk rebalance, 1 move", () -> pk.change("rebalance --yes --max-moves 1", "1 move is done"));
    standbyAndFence();
  }

  /** Empties a node that has services and is not the DC, and then fences it. */
  private void standbyAndFence() throws Exception {
    String standbyRow = "pk node standby --wait";
    String fenceRow = "pk fence node, without --wait";
    String historyRow = "pk fence history";
    if (!rows.wants(standbyRow) && !rows.wants(fenceRow) && !rows.wants(historyRow)) {
      return;
    }
    String node = JavaRows.other(pk.site().settle());
    String drained = "no resource is active on " + node;
    rows.once(standbyRow, () -> pk.change("node standby " + node + " --wait", drained));
    pk.site().settle();
    rows.once(fenceRow, () -> pk.change("fence node " + node, node + " will be fenced"));
    rows.reads(historyRow, () -> pk.run("fence history", node + ": "));
  }

  private void read(String line, String text) {
    rows.reads("pk " + line, () -> pk.run(line, text));
  }

  /** Times a command that must print this text, and then runs the line that undoes it. */
  private void change(String command, String arguments, String text, String undo) {
    String line = (command + " " + arguments).strip();
    rows.changes("pk " + command, () -> {}, () -> pk.change(line, text), () -> pk.change(undo, ""));
  }

  private void move(String row, String id, String flags) {
    AtomicReference<String> target = new AtomicReference<>();
    rows.changes(
        row,
        () -> target.set(pk.site().otherNode(id)),
        () ->
            pk.change(
                "resource move " + id + " " + target.get() + flags, requireNonNull(target.get())),
        () -> {});
  }

  private void editConfig() throws Exception {
    Files.writeString(
        file("new.json"),
        pk.run("config show", "properties")
            .replaceFirst("(\"properties\"\\s*:\\s*\\{)(?=\\s*\")", "$1\"cluster-delay\": \"70s\",")
            .replaceFirst("(\"properties\"\\s*:\\s*\\{)\\s*}", "$1\"cluster-delay\": \"70s\"}"));
  }

  private void backUp() throws Exception {
    Files.deleteIfExists(file("shop.backup"));
    // Each job and each shard has checkpoints.
    pk.run("cluster backup shop.backup", "with checkpoints: " + 3 * workload.size + ".");
  }

  private void restores() throws Exception {
    String restoreRow = "pk cluster restore";
    String raiseRow = "pk token raise";
    if (!rows.wants(restoreRow) && !rows.wants(raiseRow)) {
      return;
    }
    backUp();
    AtomicReference<String> copy = new AtomicReference<>();
    Rows.Action empty = () -> copy.set(pk.site().emptyStore());
    Rows.Action restore =
        () -> pk.run("cluster restore shop.backup --source-is-dead " + copy.get(), Site.CLUSTER);
    rows.changes(restoreRow, empty, restore, () -> {});
    if (copy.get() == null) {
      empty.run();
      restore.run();
    }
    rows.changes(raiseRow, () -> pk.run("token raise " + copy.get(), "token"));
  }

  private Path file(String name) {
    return pk.site().folder.resolve(name);
  }
}
