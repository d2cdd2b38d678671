package io.pacekeeper.jdbc;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Role;
import java.sql.SQLException;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one resource in the table of tokens. Numbered instances of one kind do not refuse
 * each other, but the first write of any activation refuses all earlier ones of another kind.
 *
 * <table>
 * <caption>The rows of {@code job}, whose kind is 4 numbered instances</caption>
 * <tr><td>{@code job}</td><td>The newest token of all. Activations without a number lock this row.</td></tr>
 * <tr><td>{@code job#instance:4:2}</td><td>The row that instance 2 locks.</td></tr>
 * <tr><td>{@code job#newest:4}</td><td>The newest token of this kind. If {@code job} differs, another kind wrote last.</td></tr>
 * <tr><td>{@code job#since:4}</td><td>The newest token of the kinds before this one.</td></tr>
 * <tr><td>{@code job#promoted}</td><td>Promotions also lock this row, since the role moves between numbers.</td></tr>
 * </table>
 *
 * @param kind names the kind of a numbered instance; null for another activation
 */
record ResourceRows(Writer writer, @Nullable String kind, int instance, boolean promoted) {

  static ResourceRows of(Activation activation) {
    // A proxy that was written before this method existed returns null.
    OptionalInt max =
        Objects.requireNonNullElse(activation.declaredInstances(), OptionalInt.empty());
    String kind =
        max.isEmpty() ? null : max.getAsInt() + (activation.role() == Role.STARTED ? "" : "p");
    return new ResourceRows(
        new Writer(activation.resource(), activation.fencingToken()),
        kind,
        max.isEmpty() ? 0 : activation.instance(),
        activation.role() == Role.PROMOTED);
  }

  /**
   * Locks the row of this activation. After its first commit, that takes one statement, unless it
   * is the promotion of a numbered instance.
   *
   * @throws StaleTokenException if a newer activation has written
   */
  void lock(TokenTable.Rows rows) throws SQLException {
    if (kind != null && promoted) {
      writer.requireNewest(rows, rows.raise(writer.resource() + "#promoted", writer.token()));
    }
    String own = kind == null ? writer.resource() : instances() + kind + ":" + instance;
    if (rows.holds(own, writer.token())) {
      return;
    }
    // First, so that the wait for a dead predecessor holds up no other instance.
    writer.requireNewest(rows, rows.raise(own, writer.token()));
    if (kind == null) {
      rows.raiseAll(instances(), null, writer.token());
    } else {
      joinKind(rows, kind);
    }
  }

  private void joinKind(TokenTable.Rows rows, String own) throws SQLException {
    String newest = writer.resource() + "#newest:" + own;
    String since = writer.resource() + "#since:" + own;
    long ofAll = rows.lock(writer.resource());
    if (ofAll == rows.lock(newest)) {
      writer.requireNewest(rows, rows.lock(since));
    } else {
      writer.requireNewest(rows, ofAll);
      rows.raise(since, ofAll);
      rows.raiseAll(instances(), instances() + own + ":", writer.token());
    }
    rows.raise(writer.resource(), writer.token());
    rows.raise(newest, writer.token());
  }

  private String instances() {
    return writer.resource() + "#instance:";
  }
}
