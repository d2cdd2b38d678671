package io.pacekeeper.benchmarks.features;

import com.google.common.collect.Iterables;
import com.google.common.io.Closer;
import io.pacekeeper.benchmarks.failover.DrivenJvm;
import io.pacekeeper.benchmarks.failover.EnsembleServer;
import io.pacekeeper.benchmarks.failover.PostgresStore;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.benchmarks.features.Rows.Figure;
import io.pacekeeper.programs.Ensemble;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A store with a protected cluster, and the JVMs of its nodes. */
final class Site implements AutoCloseable {
  static final String CLUSTER = "shop";
  static final String PASSWORD = PostgresServer.PASSWORD;

  final Path folder;
  final Workload workload;
  final String store;
  final String user;
  private final Options options;
  private final @Nullable PostgresServer postgres;
  private final Closer closer = Closer.create();
  private final Map<String, DrivenJvm> jvms = new HashMap<>();
  private int names;

  Site(String kind, int size, Options options, Path folder) throws Exception {
    this.options = options;
    this.folder = Files.createDirectories(folder);
    workload = new Workload(size, options.seed());
    if (kind.equals("postgresql")) {
      postgres = PostgresStore.start().server();
      closeLater(postgres);
      user = postgres.newDatabase();
      store = url(postgres, user);
    } else {
      Ensemble ensemble = EnsembleServer.start(1, folder);
      closeLater(ensemble);
      postgres = null;
      user = "shop";
      store = ensemble.connectString();
    }
  }

  private static String url(PostgresServer server, String database) {
    return "jdbc:postgresql://" + server.address() + "/" + database;
  }

  /** Returns the flags of {@code pk} that name a new, empty store. */
  String emptyStore() throws SQLException {
    String name = "copy" + ++names;
    if (postgres == null) {
      return "--chroot /" + name;
    }
    postgres.query("create database " + name + " owner " + user);
    return "--store " + url(postgres, name);
  }

  /** Returns the arguments of {@code pk access grant} that name a new user. */
  String newUser() throws IOException, SQLException {
    if (postgres != null) {
      return postgres.newLogin();
    }
    Files.writeString(folder.resolve("user.secret"), PASSWORD);
    return "user" + ++names + " --password-file user.secret";
  }

  /**
   * Starts two nodes at once, and then times the third, as in a rollout. In the end, the shards are
   * spread over all three, and each has a checkpoint.
   */
  void start(Rows rows) throws Exception {
    List<DrivenJvm> first = List.of(launch("node1"), launch("node2"));
    for (DrivenJvm jvm : first) {
      jvm.hear(Application.SAYS);
    }
    settle();
    Waits.awaitIdleJvms();
    double millis = Rows.time(() -> launch("node3").hear(Application.SAYS));
    rows.report("start of a Spring application, until it has joined", List.of(millis));
    settle();
    ask("node1", Application.SPREAD);
    for (String node : Workload.NODES) {
      ask(node, Application.SAVE);
    }
  }

  private DrivenJvm launch(String name) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("" + workload.size));
    arguments.addAll(options.forNode());
    arguments.addAll(
        List.of(
            "--",
            "--spring.main.banner-mode=off",
            "--spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
            "--db-scheduler.enabled=false",
            "--pacekeeper.warmup=false",
            "--pacekeeper.cluster=" + CLUSTER,
            "--pacekeeper.node=" + name,
            (postgres == null ? "--pacekeeper.servers=" : "--pacekeeper.store=") + store,
            "--pacekeeper.user=" + user,
            "--pacekeeper.password=" + PASSWORD));
    DrivenJvm jvm =
        DrivenJvm.start(name, folder.resolve(name + ".log"), Application.class, arguments);
    closeLater(jvm::killWithChildren);
    jvms.put(name, jvm);
    return jvm;
  }

  /** Waits until everything is active, and returns the DC. */
  String settle() throws InterruptedException {
    return ask("node1", Application.SETTLE);
  }

  /** Returns a node on which a service, or its primary, is not active. */
  String otherNode(String service) throws InterruptedException {
    return JavaRows.other(nodeOf(service));
  }

  /** Lets a service fail once, and waits until it is active again. */
  void fail(String service) throws InterruptedException {
    ask(nodeOf(service), Application.FAIL + " " + service);
  }

  private String nodeOf(String service) throws InterruptedException {
    return ask("node1", Application.LOCATE + " " + service);
  }

  /** Returns the last word of the answer. */
  private String ask(String node, String line) throws InterruptedException {
    DrivenJvm jvm = Objects.requireNonNull(jvms.get(node));
    jvm.say(line);
    return Iterables.getLast(jvm.hear(Application.SAYS, Application.PATIENCE));
  }

  /** Has the DC measure the calls of an application. */
  void measureJava(Consumer<Figure> figures) throws InterruptedException {
    DrivenJvm dc = Objects.requireNonNull(jvms.get(settle()));
    dc.say(Application.MEASURE);
    for (List<String> words = dc.hear(Application.SAYS, Application.PATIENCE);
        words.size() > 1;
        words = dc.hear(Application.SAYS, Application.PATIENCE)) {
      figures.accept(
          new Figure(
              String.join(" ", words.subList(3, words.size())),
              Boolean.parseBoolean(words.get(1)),
              Double.parseDouble(words.get(2))));
    }
  }

  void closeLater(AutoCloseable part) {
    closer.register(() -> {
      try {
        part.close();
      } catch (Exception e) {
        throw new IOException(e);
      }
    });
  }

  @Override
  public void close() throws IOException {
    closer.close();
  }
}
