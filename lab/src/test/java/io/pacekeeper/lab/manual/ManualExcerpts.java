package io.pacekeeper.lab.manual;

import static io.pacekeeper.lab.manual.ManualExcerpts.MachineState.STOPPED;

import io.micrometer.core.instrument.MeterRegistry;
import io.pacekeeper.agents.FenceAgent;
import io.pacekeeper.agents.OcfAgent;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.examples.Ledger;
import io.pacekeeper.examples.kubernetes.PodLabel;
import io.pacekeeper.jdbc.FencedJdbc;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.micrometer.PacekeeperMetrics;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import jakarta.servlet.ServletContext;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/**
 * The code of the manual that no example or test has. It is only compiled, and {@link ManualTest}
 * compares it with the pages. Abstract methods stand for the reader's own code.
 */
@SuppressWarnings({"UnusedVariable", "ClassCanBeStatic"})
abstract class ManualExcerpts {
  enum MachineState {
    STOPPED
  }

  interface CloudApi {
    MachineState stop(String machine, Duration timeout);

    void start(String machine, Duration timeout);
  }

  DataSource dataSource;
  FencedJdbc fenced;
  int balance;

  abstract int readBalance(Connection connection);

  abstract void insertBooking(Connection connection, int amount);

  abstract void sendStatement(int balance);

  @HaJob(value = "statement", fixedRate = "1h")
  public void writeStatement() {
    sendStatement(balance);
  }

  abstract void load(int shard);

  abstract void unload(int shard);

  void standalone() {
    HaNode node = ZooKeeperNode.standalone(Path.of(".pacekeeper")).resource(new Ledger()).join();
  }

  void metrics(ZooKeeperNode.Builder builder, MeterRegistry registry) {
    HaNode node = builder.build();
    new PacekeeperMetrics(node).bindTo(registry);
    node.join();
  }

  void webPage(ServletContext servletContext) {
    ClusterPage page = ClusterPage.builder("zk1:2181").cluster("shop").build();
    servletContext.addServlet("cluster", page.servlet()).addMapping("/cluster/*");
  }

  void podLabel(HaNode node) throws Exception {
    PodLabel.follow(node, "ledger");
  }

  void address(ZooKeeperNode.Builder builder) {
    builder.resource(
        Resource.of(
                "address", OcfAgent.of("ocf:heartbeat:IPaddr2").parameter("ip", "192.168.90.200"))
            .monitor(Duration.ofSeconds(10), Duration.ofSeconds(20))
            .colocate("ledger", Score.INFINITY)
            .build());
  }

  void fenceAgent() {
    FencingDeviceDefinition ipmi =
        FencingDeviceDefinition.builder("ipmi")
            .host("node1", "10.0.0.1")
            .host("node2", "10.0.0.2")
            .timeout(Duration.ofSeconds(20))
            .build();

    ZooKeeperNode.builder("zk1:2181")
        .cluster("shop")
        .node("node1")
        .credentialsFile(Path.of("/etc/shop/shop.secret"))
        .fencingDevice(
            ipmi,
            FenceAgent.of("fence_ipmilan")
                .parameter("username", "admin")
                .secretFile("password", Path.of("/etc/pacekeeper/ipmi"))
                .parameter("lanplus", "1"))
        .join();
  }

  void ownDevice(CloudApi api) {
    FencingDevice cloud =
        new FencingDevice() {
          @Override
          public FencingResult off(FencingTarget target) {
            return api.stop(target.port(), target.timeout()) == STOPPED
                ? FencingResult.succeeded()
                : FencingResult.unknown("the API has not confirmed the stop");
          }

          @Override
          public FencingResult on(FencingTarget target) {
            api.start(target.port(), target.timeout());
            return FencingResult.succeeded();
          }
        };
  }

  void levels(ZooKeeperNode.Builder builder) {
    builder.fencingTopology(
        FencingTopology.forNodesLike("node.*").level("ipmi").level("pdu-a", "pdu-b"));
  }

  @Start
  public void start(Activation activation) throws SQLException {
    fenced = FencedJdbc.of(activation);
    try (Connection connection = dataSource.getConnection()) {
      fenced.claim(connection); // older activations are refused from now on
      balance = readBalance(connection);
    }
  }

  void book(int amount) throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      fenced.run(connection, same -> insertBooking(same, amount));
    }
  }

  @HaResource(value = "reports", targetRole = TargetRole.STOPPED)
  class Reports {}

  @HaResource("tenant")
  @Shards(64)
  public class Tenants {
    @Start
    public void open(Activation shard) {
      load(shard.instance());
    }

    @Stop
    public void close(Activation shard) {
      unload(shard.instance());
    } // also after a failed load
  }
}
