package io.pacekeeper.postgresql.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonWriter;
import io.pacekeeper.store.json.UnknownFields;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A step of a transaction, encoded for the function {@code apply}. */
public final class SqlStep {
  /**
   * Accepts a database that may have lost commits as the cluster's store. Succeeds once per loss.
   */
  static final SqlStep ACCEPT_LOSS = new SqlStep("accept", DocumentKey.TERM, 0, 0, null);

  /** Accepts a promotion without marking a restore. Succeeds once per promotion. */
  static final SqlStep RESUME = new SqlStep("resume", DocumentKey.TERM, 0, 0, null);

  /**
   * Asks for the last commit that survived a promotion. Conflicts if the promotion is settled or
   * the commit is unknown.
   */
  static final SqlStep FORK = new SqlStep("fork", DocumentKey.TERM, 0, 0, null);

  private static final int MAX_TRANSACTION_CHARS = 32 << 20;

  final DocumentKey key;
  final String json;
  final boolean deletes;

  /** The expected version; -1 for a new document. */
  final int version;

  /** The body to write, or null. */
  final Bodies.@Nullable Body body;

  private SqlStep(
      String verb, DocumentKey key, int version, long created, Bodies.@Nullable Body body) {
    this.key = key;
    this.deletes = verb.equals("delete");
    this.version = version;
    this.body = body;
    JsonObject step = JsonWriter.empty().word("kind", key.kind()).node();
    step.put("do", verb).put("name", key.node()).put("version", version).put("created", created);
    if (body != null) {
      step.put("body", Base64.getEncoder().encodeToString(body.bytes()));
      if (body.document() instanceof CheckpointsDocument saved) {
        step.put("token", saved.token()).put("values", Overlay.write(saved.values()));
      }
    }
    this.json = new String(DocumentFormat.bytes(step), UTF_8);
  }

  /**
   * Encodes a transaction.
   *
   * @param bodies has the unknown fields of the documents that it replaces
   * @param copied the unknown fields of documents that come from another store
   */
  public static List<SqlStep> of(
      Transaction transaction, Bodies bodies, Map<DocumentKey, UnknownFields> copied) {
    return of(transaction, bodies, copied, null);
  }

  static List<SqlStep> of(
      Transaction transaction,
      Bodies bodies,
      Map<DocumentKey, UnknownFields> copied,
      @Nullable Claims claims) {
    List<SqlStep> steps = new ArrayList<>();
    transaction
        .leases()
        .forEach((key, created) -> steps.add(new SqlStep("rest", key, 0, created, null)));
    for (Transaction.Step step : transaction.steps()) {
      DocumentKey key = step.key();
      switch (step) {
        case Transaction.Check check ->
            steps.add(new SqlStep("check", key, check.version(), 0, null));
        case Transaction.Delete delete ->
            steps.add(new SqlStep("delete", key, delete.version(), 0, null));
        case Transaction.Set set -> {
          set.requireNextVersion();
          UnknownFields extras = copied.getOrDefault(key, bodies.unknownFields(key));
          long claimed = claims == null ? 0 : claims.continuedBy(set);
          steps.add(
              new SqlStep(
                  "set", key, set.version(), claimed, Bodies.encode(key, set.document(), extras)));
        }
        case Transaction.Create create -> {
          UnknownFields extras = copied.getOrDefault(key, UnknownFields.NONE);
          steps.add(
              new SqlStep("create", key, -1, 0, Bodies.encode(key, create.document(), extras)));
        }
      }
    }
    return steps;
  }

  /**
   * Returns the steps as the JSON argument of the SQL function {@code apply}. Throws if that
   * argument is too large.
   */
  static String join(List<SqlStep> steps) throws SQLException {
    String json = steps.stream().map(step -> step.json).collect(joining(",", "[", "]"));
    if (json.length() > MAX_TRANSACTION_CHARS) {
      throw new SQLException(
          "the transaction has %s bytes, and the limit is %s: split the cluster"
              .formatted(json.length(), MAX_TRANSACTION_CHARS),
          "54000");
    }
    return json;
  }

  /** Throws an {@link IllegalArgumentException} if a commit of new documents is too large. */
  public static void checkSize(Transaction commit, Map<DocumentKey, UnknownFields> fields) {
    try {
      join(of(commit, new Bodies(), fields));
    } catch (SQLException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
