package io.pacekeeper.lab.faults;

import com.google.common.collect.ObjectArrays;
import io.pacekeeper.cli.Pk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** PostgreSQL on {@code z1} and {@code z2}: a primary and a streaming replica, which take turns. */
final class Database implements Store {
  private static final String FROM_TERM =
      " from (select convert_from(body, 'UTF8')::jsonb term from pacekeeper.document where kind = 'term') t";

  private final LabOptions options;
  private final Shell shell;
  private String primary = "z1";
  private boolean hasCluster;
  private String restoreMark = "";

  Database(LabOptions options, Shell shell) {
    this.options = options;
    this.shell = shell;
  }

  @Override
  public List<String> hosts() {
    return List.of("z1", "z2");
  }

  String primary() {
    return primary;
  }

  String replica() {
    return primary.equals("z1") ? "z2" : "z1";
  }

  @Override
  public String address() {
    return "jdbc:postgresql://%s,%s/postgres?user=postgres".formatted(ip("z1"), ip("z2"));
  }

  private static String ip(String host) {
    return "10.213.0.1" + host.substring(1);
  }

  @Override
  public void start() {
    run(primary, "create");
    run(primary, "start");
    sql("create table charge (due bigint)");
    rebuildReplica();
  }

  void rebuildReplica() {
    run(replica(), "copy", ip(primary));
    run(replica(), "start");
  }

  void promoteReplica() {
    run(replica(), "promote");
    primary = replica();
  }

  /**
   * Lowers {@code max-lease}, so that the usual bound for a recovery holds after a restore, too.
   */
  @Override
  public void configureCluster() {
    hasCluster = true;
    if (options.defaults()) {
      return;
    }
    long seconds = Math.max(options.lease().toSeconds(), options.outageLimit().toSeconds());
    Path log = options.folder().resolve("pk.log");
    List<String> java =
        List.of(
            Pk.class.getName(),
            "--store",
            address(),
            "property",
            "set",
            "max-lease=" + seconds + "s");
    Process pk = shell.start(primary, log, Map.of(), java);
    if (pk.onExit().orTimeout(1, TimeUnit.MINUTES).join().exitValue() != 0) {
      throw new IllegalStateException("max-lease was not set: " + Shell.text(log));
    }
  }

  @Override
  public boolean isWhole() {
    return holds("select bool_or(state = 'streaming') from pg_stat_replication")
        && (!hasCluster || isPromotionOver());
  }

  /** Services are still active before the nodes notice a promotion, which is no recovery. */
  private boolean isPromotionOver() {
    return holds(
        "select timeline = pacekeeper.timeline() and term -> 'term' is distinct from term #> '{restored,term}'"
            + FROM_TERM
            + ", pacekeeper.head");
  }

  @Override
  public String modes() {
    return "z1 %s, z2 %s".formatted(run("z1", "state"), run("z2", "state"));
  }

  @Override
  public Injected inject(Schedule.Fault fault, Nodes nodes) {
    return new DatabaseFaults(options.lease(), shell, nodes, this).inject(fault);
  }

  @Override
  public List<String> violationsAfter(List<FaultKind> faults) {
    String before = restoreMark;
    // The rest of the mark changes while the jobs wait.
    restoreMark = sql("select term #> '{restored,term}'" + FROM_TERM);
    boolean marked = !restoreMark.equals(before);
    // A second fault can keep a node from vouching.
    boolean either = faults.contains(FaultKind.SWITCHOVER) && faults.size() > 1;
    if (either || marked == faults.contains(FaultKind.PROMOTION_LOSSY)) {
      return List.of();
    }
    return List.of(
        marked
            ? "a restore was marked, although nothing was lost, in the term " + restoreMark
            : "no restore was marked after a promotion that has lost commits");
  }

  @Override
  public long storedBytes() {
    return sql("select tablename from pg_tables where schemaname = 'pacekeeper'")
        .lines()
        .map(table ->
            sql("select coalesce(sum(pg_column_size(t.*)), 0) from pacekeeper." + table + " t"))
        .mapToLong(Long::parseLong)
        .sum();
  }

  /** Returns the number of the cluster's last commit on a server. */
  long lastCommit(String host) {
    return Long.parseLong(run(host, "sql", "select number from pacekeeper.head"));
  }

  /** Runs a statement on the primary. */
  String sql(String statement) {
    return run(primary, "sql", statement);
  }

  boolean holds(String query) {
    return sql(query).equals("t");
  }

  /** Waits until the replica's row in {@code pg_stat_replication} meets a condition. */
  void awaitReplica(String condition) {
    Awaitility.await(condition)
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .until(() -> holds("select bool_or(" + condition + ") from pg_stat_replication"));
  }

  /** Returns the parent of all processes of a server, if it runs. */
  Optional<ProcessHandle> postmaster(String host) {
    return Shell.text(options.folder().resolve("data-" + host + "/postmaster.pid"))
        .lines()
        .findFirst()
        .flatMap(id -> ProcessHandle.of(Long.parseLong(id)));
  }

  /** Runs {@code lab/postgres}. */
  String run(String host, String... arguments) {
    String[] where = {options.prefix(), options.folder().toString(), host};
    return shell.script("postgres", ObjectArrays.concat(where, arguments, String.class));
  }

  @Override
  public void end() {
    for (String host : hosts()) {
      postmaster(host).ifPresent(ProcessHandle::destroyForcibly);
    }
  }
}
