package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.LeaseDocument;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application is whole when it has as many nodes as before. */
@Tag("slow")
class HeadcountTest {
  private static final Release OLD = release(service("ledger"), service("fax"));
  private static final Release NEW = release(service("ledger"), service("search"));

  private final Deployments shop = new Deployments();

  @BeforeEach
  void start() {
    shop.start(OLD, "a", "b", "c");
    shop.pass(70);
  }

  private void surge(Release release, String next, String former) {
    shop.start(release, next);
    shop.leave(former);
    shop.pass(2);
  }

  private void assertWhole(String... nodes) {
    assertThat(shop.known()).containsExactly(nodes);
    assertThat(shop.status().problems()).isEmpty();
  }

  private void assertKeptUntilDeleted(String node, String service) {
    shop.pass(35);
    assertThat(shop.inForce()).contains(service(service));
    boolean left = shop.cluster.lease(node).state() == LeaseDocument.State.RELEASED;
    assertThat(shop.status().health()).isEqualTo(left ? Health.DEGRADED : Health.FAILED);
    assertThat(shop.status().warnings()).anyMatch(it -> it.contains("node delete " + node));

    shop.delete(node);
    assertThat(shop.status().problems()).isEmpty();
  }

  @Test
  void aNodeThatJoinedBeforeACrashHasMadeTheApplicationLarger() {
    shop.start(NEW, "d");
    shop.pass(3);
    shop.crash("c");
    shop.pass(40);

    assertThat(shop.known()).contains("c");
  }

  @Test
  void aNodeThatJoinsJustAsAnotherDiesDoesNotHideThatAServiceIsDown() {
    shop.roll(release(service("ledger"), service("fax"), service("billing")), "c");
    shop.crash("c");
    shop.start(OLD, "d");

    assertKeptUntilDeleted("c", "billing");
  }

  @Test
  void aNodeOfAnotherApplicationDoesNotCount() {
    shop.crash("c");
    shop.pass(10);
    shop.start(new Release("ops", 1, service("backup")), "d");

    assertThat(shop.known()).contains("c");
  }

  @Test
  void aNodeOfARenamedApplicationCounts() {
    shop.crash("c");
    shop.pass(10);
    shop.start(new Release("store", 1, OLD.resources()), "d");

    assertThat(shop.known()).containsExactly("a", "b", "d");
  }

  @Test
  void restartsWithNewNamesDoNotMakeUpForACrashUnderAnyDc() {
    shop.crash("c");
    shop.pass(10);
    shop.leave("a");
    shop.start(OLD, "d");
    shop.leave("b");
    shop.start(OLD, "e");
    shop.pass(35);
    assertThat(shop.known()).containsExactly("c", "d", "e");

    shop.start(OLD, "f");
    assertWhole("d", "e", "f");
  }

  @Test
  void aNodeThatLeavesMakesTheApplicationSmaller() {
    shop.leave("b");
    shop.pass(35);
    shop.crash("c");
    shop.pass(10);
    shop.start(OLD, "d");

    assertWhole("a", "d");
  }

  @Test
  void aRolloutRemovesAServiceAndARollbackRemovesAnother() {
    surge(NEW, "d", "a");
    surge(NEW, "e", "b");
    surge(NEW, "f", "c");
    assertWhole("d", "e", "f");
    assertThat(shop.inForce()).containsExactlyInAnyOrderElementsOf(NEW.resources());

    shop.pass(70);
    surge(OLD, "g", "f");
    surge(OLD, "h", "e");
    surge(OLD, "i", "d");
    assertWhole("g", "h", "i");
    assertThat(shop.inForce()).containsExactlyInAnyOrderElementsOf(OLD.resources());
  }

  @Test
  void aServiceIsMissedUntilTheLastNewNodeOfARolloutHasJoined() {
    shop.crash("c");
    shop.pass(10);
    shop.start(OLD, "d");
    surge(NEW, "e", "a");
    surge(NEW, "f", "b");
    shop.leave("d");
    shop.pass(60);
    assertThat(shop.status().problems()).anyMatch(it -> it.startsWith("fax is not active"));

    shop.start(NEW, "g");

    assertWhole("e", "f", "g");
  }

  @Test
  void aRolloutThatEndsWithFewerNodesRemovesNoService() {
    surge(NEW, "d", "a");
    surge(NEW, "e", "b");
    shop.leave("c");

    assertKeptUntilDeleted("c", "fax");
  }

  @Test
  void aRolloutThatRestsForAQuarterOfAnHourRemovesAService() {
    surge(NEW, "d", "a");
    shop.pass(900);
    surge(NEW, "e", "b");
    surge(NEW, "f", "c");

    assertWhole("d", "e", "f");
  }

  @Test
  void blueAndGreenMayRunSideBySideForLong() {
    shop.start(NEW, "d", "e", "f");
    shop.pass(910);

    List.of("a", "b", "c").forEach(shop::leave);
    shop.pass(2);

    assertWhole("d", "e", "f");
    assertThat(shop.inForce()).containsExactlyInAnyOrderElementsOf(NEW.resources());
  }

  @Test
  void aRolloutThatIsUndoneHalfwayKeepsTheNewService() {
    surge(NEW, "d", "a");
    surge(OLD, "e", "d");

    assertKeptUntilDeleted("d", "search");
  }

  @Test
  void aRolloutWithAVersionMayBeUndoneHalfway() {
    surge(new Release("shop", 2, NEW.resources()), "d", "a");
    surge(OLD, "e", "d");

    assertWhole("b", "c", "e");
    assertThat(shop.inForce()).containsExactlyInAnyOrderElementsOf(OLD.resources());
  }
}
