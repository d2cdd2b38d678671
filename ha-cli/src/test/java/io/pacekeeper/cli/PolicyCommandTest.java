package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.api.annotation.Ticket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tickets, rebalancing and properties from code, as an administrator uses them. */
@Tag("thorough")
class PolicyCommandTest {
  @TempDir Path folder;

  @HaResource("payments")
  @Ticket(value = "site", lossPolicy = LossPolicy.FENCE)
  public static final class Payments {
    @Start
    public void start() {}

    @Stop
    public void stop() {}
  }

  @Test
  void aResourceRunsOnlyWhileItsTicketIsGranted() {
    try (ShopCluster shop = new ShopCluster(folder, node -> node.resource(new Payments()))) {
      await()
          .untilAsserted(() -> assertThat(shop.done("status")).contains("needs the ticket site"));
      assertThat(shop.done("ticket")).contains("site: never granted, needed by payments");
      assertThat(shop.done("constraint")).contains("depends on ticket 'site' loss-policy=fence");
      assertThat(shop.refused("ticket", "grant", "sight")).contains("unknown ticket sight", "site");
      assertThat(shop.done("ticket", "grant", "site")).contains("is now granted", "start payments");
      await().until(() -> !shop.home("payments").isEmpty());
      assertThat(shop.done("ticket", "standby", "site")).contains("stop payments");
      await()
          .untilAsserted(() -> assertThat(shop.done("status")).contains("needs the ticket site"));
      assertThat(shop.done("ticket", "revoke", "site").strip())
          .isEqualTo("ticket site is now revoked");
    }
  }

  @Test
  void aRevokedTicketFencesOnlyIfTheAdministratorInsists() {
    try (ShopCluster shop =
        new ShopCluster(
            folder, node -> node.lease(Duration.ofSeconds(8)).resource(new Payments()))) {
      shop.done("ticket", "grant", "site");
      String home = await().until(() -> shop.home("payments"), node -> !node.isEmpty());
      assertThat(shop.done("simulate", "--ticket-revoke", "site")).contains("Fence " + home);
      assertThat(shop.refused("ticket", "revoke", "site")).contains("this would fence " + home);
      shop.done("ticket", "revoke", "site", "--force");
      await()
          .atMost(ShopCluster.TIMEOUT)
          .untilAsserted(
              () -> assertThat(shop.done("history")).contains("whose ticket site is revoked"));
      await()
          .atMost(ShopCluster.TIMEOUT)
          .untilAsserted(() -> assertThat(shop.done("status")).contains("needs the ticket site"));
      assertThat(shop.twice).isEmpty();
    }
  }

  @Test
  void rebalancingShowsAsksAndThenSpreadsTheResources() {
    try (ShopCluster shop = new ShopCluster(folder)) {
      shop.done("resource", "move", "billing", "node1");
      shop.done("resource", "move", "search", "node1");
      assertThat(shop.done("rebalance", "--dry-run", "--max-moves", "1").lines())
          .containsExactly(
              "move billing from node1 to node2: node2 has fewer resources",
              "--max-moves is 1, so further moves may remain: raise it, or rebalance again");
      assertThat(shop.refused("rebalance")).endsWith("use --yes");
      assertThat(shop.done("rebalance", "--yes")).contains("2 moves are done\n");
      assertThat(shop.active.values()).containsExactlyInAnyOrder("node1", "node2", "node3");
      assertThat(shop.done("constraint")).doesNotContain("cli-");
      assertThat(shop.done("rebalance")).contains("nothing changed");
    }
  }

  @Test
  void aPropertyFollowsTheCodeUnlessAnAdministratorHasSetIt() throws Exception {
    try (ShopCluster shop =
        new ShopCluster(folder, node -> node.clusterProperty("batch-limit", "7"))) {
      shop.done("property", "set", "batch-limit=9");
      assertThat(shop.done("property")).contains("batch-limit: 9 (code declares 7)");
      shop.done("property", "unset", "batch-limit");
      assertThat(shop.done("property")).contains("batch-limit: 7 (from code)");
      Path fromCode = Files.writeString(folder.resolve("code.json"), shop.done("config", "show"));

      assertThat(shop.done("property", "set", "batch-limit=7"))
          .isEqualTo("batch-limit is already 7; from now on code does not change it\n");
      assertThat(shop.done("property")).contains("batch-limit: 7 (code declares 7)");
      Path set = Files.writeString(folder.resolve("set.json"), shop.done("config", "show"));

      shop.done("config", "restore", fromCode.toString());
      assertThat(shop.done("property")).contains("batch-limit: 7 (from code)");
      shop.done("config", "restore", set.toString());
      assertThat(shop.done("property")).contains("batch-limit: 7 (code declares 7)");
    }
  }
}
