package io.pacekeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.io.Resources;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A login has the role of each group whose rights it can use. PostgreSQL 16 has changed what a
 * membership gives, so {@code ci/newest-postgresql} runs this a second time. Each test begins with
 * the schema of 0.10.0.
 */
@Tag("slow")
@Timeout(120)
class PostgresGroupsTest {
  private static final String AMENDMENT = "V2_1__pacekeeper.sql";
  private static final String NEEDS_16 = "memberships have options only since PostgreSQL 16";

  private static PostgresServer server;

  /** An administrator who is no superuser, as on a managed database. */
  private String dba;

  /** Owns the schema, and was created by {@link #dba}. */
  private String owner;

  @BeforeAll
  static void startServer() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    server = new PostgresServer();
  }

  @AfterAll
  static void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void createCluster() throws Exception {
    dba = server.newLogin();
    owner = "shop_of_" + dba;
    server.query("alter role %s createrole".formatted(dba));
    PostgresServer.query(server.url("postgres", dba), "create role %s login".formatted(owner));
    server.query("create database %1$s owner %1$s".formatted(owner));
    migrate("V1__pacekeeper.sql");
    migrate("V2__pacekeeper.sql");
    sql(owner, "select pacekeeper.attach(1, 'shop', true, 'node', gen_random_uuid(), 1, 1000)");
  }

  private void migrate(String file) throws Exception {
    sql(owner, Resources.toString(Resources.getResource(PostgresNode.class, file), UTF_8));
  }

  private List<String> sql(String login, String statement) throws SQLException {
    return PostgresServer.query(server.url(owner, login), statement);
  }

  private PkCall pk(String login, String command) {
    return PkCall.pk(Map.of("PACEKEEPER_STORE", server.url(owner, login)), command.split(" ", -1));
  }

  private String done(String login, String command) {
    PkCall call = pk(login, command);
    assertThat(call.status()).as(call.toString()).isZero();
    return call.out();
  }

  /** Returns the role that the server gives a login, or {@code none}. */
  private String roleOf(String login) throws SQLException {
    return sql(
            owner,
            "select coalesce((pacekeeper.role_names())[pacekeeper.rank('shop', '%s')], 'none')"
                .formatted(login))
        .get(0);
  }

  private String newGroup(String role) throws SQLException {
    String group = role + "s_of_" + dba;
    sql(dba, "create role " + group);
    done(owner, "access grant %s %s".formatted(role, group));
    return group;
  }

  private void followAdvice(String output) throws SQLException {
    server.query(output.substring(output.indexOf("REVOKE")));
  }

  @Test
  void theCreatorOfTheOwnerGetsTheRoleThatItIsGiven() throws Exception {
    migrate(AMENDMENT);
    newGroup("admin");
    assertThat(pk(dba, "access list").err()).contains("pk access grant");

    assertThat(done(owner, "access grant observer " + dba))
        .isEqualTo(dba + " is now an observer\n");
    assertThat(pk(dba, "access list").err()).contains("needs the role admin");

    migrate(AMENDMENT);
    assertThat(roleOf(dba)).isEqualTo("observer");
    done(owner, "access grant admin " + dba);
    done(dba, "access list");
  }

  @Test
  void theOldSchemaNamesTheMigrationAfterWhichAMemberOfTheOwnerGetsARole() throws Exception {
    String anna = server.newLogin();
    server.query("alter role %2$s noinherit; grant %1$s to %2$s".formatted(owner, anna));
    String refusal = pk(owner, "access grant observer " + anna).err();
    assertThat(pk(owner, "verify").out()).contains(AMENDMENT);

    for (MatchResult file : Pattern.compile("V\\S+\\.sql").matcher(refusal).results().toList()) {
      migrate(file.group());
    }

    String granted = done(owner, "access grant observer " + anna);
    assertThat(granted).contains("still a node through " + owner);
    assertThat(roleOf(anna)).isEqualTo("node");
    followAdvice(granted);
    assertThat(roleOf(anna)).isEqualTo("observer");
    assertThat(pk(owner, "verify").out()).doesNotContain(AMENDMENT);
  }

  @Test
  void aMemberThatNeedsSetRoleHasTheRoleOfItsGroupUntilItLeaves() throws Exception {
    String group = newGroup("admin");
    String anna = server.newLogin();
    server.query(
        "alter role %2$s noinherit; grant %1$s to %2$s; alter role %2$s set role %1$s"
            .formatted(group, anna));
    done(anna, "access list");

    migrate(AMENDMENT);

    done(anna, "access list");
    followAdvice(done(owner, "access revoke " + anna));
    assertThat(roleOf(anna)).isEqualTo("none");
  }

  @Test
  void aRoleCountsIfOneGroupMustBeSetAndTheNextIsInherited() throws Exception {
    assumeTrue(server.version() >= 16, NEEDS_16);
    migrate(AMENDMENT);
    String anna = server.newLogin();
    server.query(
        "create role team; grant team to %s with inherit false; grant %s to team with set false"
            .formatted(anna, newGroup("operator")));

    assertThat(roleOf(anna)).isEqualTo("operator");
    followAdvice(done(owner, "access revoke " + anna));
    assertThat(roleOf(anna)).isEqualTo("none");
  }

  @Test
  void aCreatorThatWorksAsANodeKeepsThatRoleUntilItGetsAnother() throws Exception {
    assumeTrue(server.version() >= 16, NEEDS_16);
    server.query("grant pg_read_all_data to " + dba);
    done(dba, "access list");

    migrate(AMENDMENT);

    assertThat(done(dba, "access list")).contains("node      " + dba);
    done(owner, "access grant observer " + dba);
    assertThat(roleOf(dba)).isEqualTo("observer");
  }

  @Test
  void theAdvisedRevokeEndsTheGrantsOfOtherLogins() throws Exception {
    migrate(AMENDMENT);
    String group = newGroup("operator");
    String anna = server.newLogin();
    sql(dba, "grant %s to %s".formatted(group, anna));
    server.query("grant %s to %s".formatted(group, anna));

    followAdvice(done(owner, "access revoke " + anna));

    assertThat(roleOf(anna)).isEqualTo("none");
  }
}
