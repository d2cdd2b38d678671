package io.pacekeeper.benchmarks.features;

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
    read("checkpoint show", job);
    read("constraint list --full", "follower");
    read("config show", "properties");
    read("fence history", "");
    read("access list", pk.site().user);
    read("simulate --node-down node1", "node2");
    read("rebalance --dry-run --max-moves 40", "node3");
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
    change(
        "resource disable --wait", "resource disable --wait " + group, "resource enable " + group);
    change("resource ban --wait", "resource ban --wait " + service, "resource clear " + service);
    rows.changes("pk resource cleanup", () -> pk.run("resource cleanup", ""));
    rows.changes(
        "pk job run --wait", () -> pk.run("job run --wait=1m " + workload.jobs.get(0), ""));
    change("property set", "property set cluster-delay=70s", "property unset cluster-delay");
    change(
        "constraint colocation add",
        "constraint colocation add %s with %s score=-1 id=apart"
            .formatted(service, workload.plain.get(1)),
        "constraint remove apart");
    change("ticket grant", "ticket grant --force site", "ticket revoke --force site");
    change("maintenance on", "maintenance on", "maintenance off");
    rows.changes(
        "pk config apply",
        this::editConfig,
        () -> pk.run("config apply new.json", ""),
        () -> pk.run("property unset cluster-delay", ""));
    rows.changes("pk host auth", () -> pk.run("host auth node1 node2 node3", "node3"));
    restores();
    // Each repetition of these changes the placement, so they come last.
    rows.changes("pk rebalance, 1 move", () -> pk.run("rebalance --yes --max-moves 1", ""));
    change("node standby --wait", "node standby node2 --wait", "node unstandby node2");
  }

  private void read(String line, String text) {
    rows.reads("pk " + line, () -> pk.run(line, text));
  }

  private void change(String row, String line, String undo) {
    rows.changes("pk " + row, () -> {}, () -> pk.run(line, ""), () -> pk.run(undo, ""));
  }

  private void move(String row, String id, String flags) {
    AtomicReference<String> target = new AtomicReference<>();
    rows.changes(
        row,
        () -> target.set(pk.site().otherNode(id)),
        () -> pk.run("resource move " + id + " " + target.get() + flags, target.get()),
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
    pk.run("cluster backup shop.backup", "shop.backup");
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
