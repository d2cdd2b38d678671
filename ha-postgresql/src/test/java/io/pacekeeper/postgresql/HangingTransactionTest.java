package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.programs.TcpProxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Open transactions in groups and clones, and without a successor. */
class HangingTransactionTest extends OnPostgres {
  private HaNode group(String address, String node, List<Activation> ledgers) {
    return closing(
        node(address, node)
            .lease(Duration.ofSeconds(5))
            .resource(
                Resource.of(
                        "prepare",
                        () ->
                            new ResourceAgent() {
                              @Override
                              public void start(Activation one) throws SQLException {
                                sql("update state set n = 0");
                              }

                              @Override
                              public void stop() {}
                            })
                    .group("books", 1)
                    .build())
            .resource(
                Resource.of(
                        "ledger",
                        () ->
                            new ResourceAgent() {
                              @Override
                              public void start(Activation one) {
                                ledgers.add(one);
                              }

                              @Override
                              public void stop() {}
                            })
                    .group("books", 2)
                    .checkpoints()
                    .build())
            .join());
  }

  @Test
  void itDoesNotHoldUpAnEarlierMemberOfItsGroup() throws SQLException {
    sql("create table state as select 0 n");
    List<Activation> ledgers = new CopyOnWriteArrayList<>();
    TcpProxy network = closing(new TcpProxy(server.address()));
    group(through(network.connectString()), "a", ledgers);
    try (Connection hanging = transaction(url)) {
      nth(0, ledgers).checkpoints().in(hanging).save("offset", "1");
      hanging.createStatement().execute("update state set n = 1");
      network.refuse();
      String sibling = server.newLogin();
      server.query("grant pg_signal_backend to " + sibling);
      sql(
          "grant usage on schema pacekeeper to %1$s; insert into pacekeeper.role values ('shop', '%1$s', 4)"
              .formatted(sibling));
      group(server.url(name, sibling), "b", ledgers);
      closing(network::heal);
      soon()
          .until(() ->
              ledgers.size() > 1
                  || !sql("select 1 from pg_stat_activity where wait_event_type = 'Lock' and query like 'update state%' and query_start < now() - interval '12s'")
                      .isEmpty());
      assertThat(ledgers).hasSize(2);
    }
  }

  @Test
  void itEndsWhenItsResourceIsDisabled() throws SQLException {
    List<Activation> ledgers = new CopyOnWriteArrayList<>();
    HaNode node = closing(node(url, "a").resource(service("ledger", ledgers)).join());
    nth(0, ledgers).checkpoints().in(closing(transaction(url))).save("offset", "1");
    node.admin().disable("ledger").applyAndWait(WAIT);
    soon().atMost(Duration.ofSeconds(12)).until(() -> sql(OPEN).isEmpty());
  }

  @Test
  void itEndsWithTheLeaseOfItsNodeEvenWithoutASuccessor() throws SQLException {
    List<Activation> ledgers = new CopyOnWriteArrayList<>();
    List<Activation> neighbours = new CopyOnWriteArrayList<>();
    TcpProxy network = closing(new TcpProxy(server.address()));
    closing(node(url, "b").resource(service("neighbour", neighbours)).join());
    closing(
        node(through(network.connectString()), "a")
            .lease(Duration.ofSeconds(5))
            .resource(service("ledger", ledgers))
            .join());
    Connection hanging = closing(transaction(url));
    Connection healthy = closing(transaction(url));
    nth(0, ledgers).checkpoints().in(hanging).save("offset", "1");
    nth(0, neighbours).checkpoints().in(healthy).save("offset", "1");

    network.refuse();
    closing(network::heal);

    soon().until(() -> sql(OPEN).size() == 1);
    assertThatThrownBy(hanging::commit).isInstanceOf(SQLException.class);
    healthy.commit();
  }

  @Test
  void aLoginWithADefaultRoleEndsItsOwn() throws SQLException {
    String login = server.newLogin();
    server.query("grant %s to %s; alter role %2$s set role = %1$s".formatted(name, login));
    String own = server.url(name, login);
    List<Activation> ledgers = new CopyOnWriteArrayList<>();
    HaNode node = closing(node(own, "a").resource(service("ledger", ledgers)).join());
    nth(0, ledgers).checkpoints().in(closing(transaction(own))).save("offset", "1");

    node.admin().restart("ledger").apply();

    assertThat(nth(1, ledgers).checkpoints().all()).isEmpty();
  }

  @Test
  @Tag("thorough")
  void waitsThatAStatementTimeoutCutsShortAddUp() throws SQLException {
    server.query("alter role %s set statement_timeout = '6s'".formatted(name));
    List<Activation> ledgers = new CopyOnWriteArrayList<>();
    closing(node(url, "a").resource(service("ledger", ledgers)).join());
    Checkpoints checkpoints = nth(0, ledgers).checkpoints();
    checkpoints.in(closing(transaction(url))).save("offset", "abandoned");
    Connection work = closing(transaction(url));

    assertThatThrownBy(checkpoints.in(work)::all).hasMessageContaining("statement timeout");
    work.rollback();
    assertThatThrownBy(checkpoints.in(work)::all).hasMessageContaining("is ended now");
    work.rollback();

    assertThat(checkpoints.in(work).all()).isEmpty();
  }

  @Test
  void aPromotedCloneSavesInItsDemotionAndItsSuccessorEndsWhatIsOpen() throws SQLException {
    List<Activation> promotions = new CopyOnWriteArrayList<>();
    Connection work = closing(transaction(url));
    Resource clone =
        Resource.of(
                "ledger",
                () ->
                    new ResourceAgent() {
                      @Override
                      public void start(Activation one) {
                        one.promotionScore(10);
                      }

                      @Override
                      public void stop() {}

                      @Override
                      public void promote(Activation one) {
                        promotions.add(one);
                      }

                      @Override
                      public void demote() throws SQLException {
                        if (promotions.size() == 1) {
                          promotions.get(0).checkpoints().in(work).save("offset", "1");
                          work.commit();
                          promotions.get(0).checkpoints().in(work).save("offset", "open");
                        }
                      }
                    })
            .promotable(policy -> {})
            .checkpoints()
            .build();
    HaNode a = closing(node(url, "a").resource(clone).join());
    nth(0, promotions);
    HaNode b = closing(node(url, "b").resource(clone).join());
    // Until the store shows a running replica, the role would wait for its last primary.
    soon()
        .until(() ->
            b.status().resources().stream()
                .flatMap(resource -> resource.active().stream())
                .anyMatch(
                    one -> one.node().equals("b") && one.phase() == ClusterStatus.Phase.STARTED));
    a.admin().standby("a").apply();
    assertThat(nth(1, promotions).checkpoints().get("offset")).contains("1");
  }
}
