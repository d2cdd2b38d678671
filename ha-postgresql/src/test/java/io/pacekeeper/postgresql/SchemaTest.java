package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.postgresql.connection.Schema;
import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.programs.PostgresServer;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node creates the schema, or names the right that it lacks. */
class SchemaTest extends OnPostgres {

  @Test
  void nodesThatStartTogetherCreateOneSchema() {
    List<HaNode> nodes =
        Stream.of("a", "b", "c", "d").map(node -> closing(node(url, node).start())).toList();

    nodes.forEach(HaNode::join);

    assertThat(closing(PostgresCluster.connect(url, "shop")).status().nodes()).hasSize(4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "an empty schema", "the migration"})
  void theStatementThatTheRefusalNamesLetsTheNodeJoin(String prepared) throws Exception {
    if (!prepared.equals("nothing")) {
      sql(prepared.equals("the migration") ? migration(1) : "create schema pacekeeper");
    }
    HaNode node = closing(node(server.url(name, server.newLogin()), "a").start());
    String problem = soon().until(node::connectionProblem, Optional::isPresent).orElseThrow();

    PostgresServer.query(
        server.url(name, "postgres"), problem.replaceFirst(".* run ([^,]*).*", "$1"));

    node.join();
    assertThat(problem).contains("the login may not").doesNotContain(PostgresServer.PASSWORD);
  }

  @Test
  void theMigrationsCountAsAppliedIfAToolRemovesTheirComments() throws Exception {
    sql((migration(1) + migration(2) + amendment()).replaceAll("(?m)^ *--.*$", ""));

    sql("do $$ begin assert (select amended from (%s) state); end $$".formatted(Schema.STATE));
  }

  @Test
  void theMigrationKeepsAClusterThatANodeHasCreated() throws Exception {
    StoreSession session = attached(url);
    List<Stored> written = create(session).written();

    sql(migration(1).replace("\n", "\r\n"));
    sql(migration(2).replace("\n", "\r\n"));
    sql(amendment().replace("\n", "\r\n"));
    assertThat(schemaVersion()).isEqualTo(2);

    assertThat(session.attach().loss()).isNull();
    assertThat(read(session, KEY)).isEqualTo(written.get(0));
  }

  @Test
  void aNodeWithoutTheRightStaysOnVersionOneUntilTheOwnerMigratesUnderItsTransaction()
      throws Exception {
    String guest = server.newLogin();
    sql(migration(1) + "grant usage on schema pacekeeper to " + guest);
    List<Activation> activations = new CopyOnWriteArrayList<>();
    closing(node(server.url(name, guest), "a").resource(service("ledger", activations)).join());
    Connection work = closing(transaction(server.url(name, guest)));
    Checkpoints checkpoints = nth(0, activations).checkpoints().in(work);
    checkpoints.save("offset", "1");
    assertThat(schemaVersion()).isEqualTo(1);

    HaNode owner = closing(node(url, "b").join());

    assertThat(schemaVersion()).isEqualTo(2);
    checkpoints.save("offset", "2");
    work.commit();
    assertThat(owner.admin().checkpoints("ledger").get(0).values()).containsEntry("offset", "2");
    assertThat(activations).singleElement().matches(Activation::isValid);
  }

  @Test
  void textStaysTextInADatabaseWithAnotherEncoding() throws Exception {
    server.query("create database latin encoding 'LATIN1' template template0 owner " + name);
    StoreSession session = attached(server.url("latin", name));
    DocumentKey key = DocumentKey.checkpoints("a'; select \\'$$ {fn ?}\"");
    Document document = new CheckpointsDocument(1, Map.of("text", "€\0😀'\\"), null);

    apply(session, new Transaction.Create(key, document));

    assertThat(read(session, key).document()).isEqualTo(document);
  }

  @Test
  void aWrongPasswordIsNamedButNotShown() {
    HaNode node = closing(node(url + "-wrong", "a").start());

    assertThat(soon().until(node::joinProblem, Optional::isPresent).orElseThrow())
        .contains("password authentication failed")
        .doesNotContain(PostgresServer.PASSWORD);
  }
}
