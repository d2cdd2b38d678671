package io.pacekeeper.api;

import java.sql.Connection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A few small values that outlive an activation, such as an offset or the time of the last run. The
 * next activation gets them at its start, on whichever node. Thread-safe.
 *
 * <pre>{@code
 * Checkpoints checkpoints = activation.checkpoints();
 * long offset = Long.parseLong(checkpoints.get("offset").orElse("0"));
 * checkpoints.save("offset", Long.toString(offset + 1));
 * }</pre>
 *
 * <p>A save ends in one of three ways, within 10 seconds:
 *
 * <ul>
 *   <li>It is confirmed. The values are durable, and every later activation begins with them or
 *       with later ones.
 *   <li>{@link CheckpointRefusedException}: none of the values is stored, now or later.
 *   <li>{@link CheckpointUncertainException}: the next activation gets either all of the values or
 *       none of them. This activation goes on without the new values, so its next confirmed save
 *       undoes the uncertain one.
 * </ul>
 *
 * <p>Saves take effect in the order of the calls. You can save from the beginning of the start
 * until the stop returns, although {@link Activation#isValid} is false during the stop. No save
 * takes effect after a newer activation has begun.
 *
 * <p>An instance has at most 20 keys, and 4,096 bytes of keys and values in UTF-8. An activation
 * may save 100 times in a burst, and 10 times a second in the long run.
 *
 * <p>In a start or a stop, a save waits for at most half of the operation's remaining time. If the
 * stored values are damaged, the next save or start fails until they are repaired or reset.
 *
 * <p>All instances of a promotable clone without numbered instances share one set of checkpoints,
 * so keep its {@code promoted-max} at 1. Only for shards does the cluster remember how many
 * instances there were. If the checkpoints of another numbered clone depend on that count, save
 * {@code declaredInstances()} with them.
 */
public interface Checkpoints {
  /**
   * Returns the confirmed values, sorted by key. The map is immutable. The values come from memory,
   * so this method does not block. The exception is the object that {@link #in} returns: there it
   * runs an SQL statement, which may wait for a row lock.
   */
  Map<String, String> all();

  /** Returns the confirmed value of a key, if it has one. See {@link #all}. */
  default Optional<String> get(String key) {
    return Optional.ofNullable(all().get(key));
  }

  /** Saves one value. See {@link #save(Map)}. */
  default void save(String key, String value) {
    save(Map.of(key, value));
  }

  /**
   * Saves all of these values or none, and waits for the confirmation. Other keys keep their
   * values. An interrupt does not end the wait, so that a service can save when it is told to stop;
   * the thread stays interrupted.
   *
   * @param values a key has 1 to 128 letters, digits, dots, dashes and underscores, and begins with
   *     a letter or a digit. An empty value removes its key
   * @throws IllegalArgumentException if a key is not valid, or a value is not valid Unicode
   * @throws CheckpointRefusedException if nothing was saved
   * @throws CheckpointUncertainException if it is not known whether they were saved
   */
  void save(Map<String, String> values);

  /**
   * Like {@link #save(Map)}, but returns at once. If the save does not succeed, the returned {@code
   * CompletionStage} fails with a {@link CheckpointRefusedException} or a {@link
   * CheckpointUncertainException}. The stage completes on a thread that all services of the node
   * share, so hand long work to a thread of your own. Cancelling the stage does not cancel the
   * save. On the view that {@link #in} returns, this method blocks like {@code save}.
   *
   * <p>When the service's stop method returns, the node refuses all saves that it has not yet sent
   * to the store.
   *
   * @throws IllegalArgumentException if a key is not valid, or a value is not valid Unicode
   */
  CompletionStage<Void> saveAsync(Map<String, String> values);

  /**
   * Returns a view of these checkpoints that reads and saves within your own database transaction.
   * A save takes effect if and only if that transaction commits, and has no rate limit. The
   * connection must be to the database that holds the cluster.
   *
   * <p>Each method of the view, even {@code saveAsync}, blocks while it runs a statement on the
   * connection. The statement checks the fencing token, and may wait for a row lock. Follow these
   * rules:
   *
   * <ul>
   *   <li>Once an activation has saved through such a view, use only such views for its later reads
   *       and saves.
   *   <li>Read the values again in each transaction. A failover of the database can lose the last
   *       transaction, and a service that did not reread would skip the lost work. To prevent that,
   *       a service that saves after such a loss without reading fails and is restarted.
   *   <li>After a {@link CheckpointRefusedException}, roll the transaction back.
   *   <li>If a save fails with SQL state 40001, retry the transaction. That can happen under {@code
   *       serializable} isolation.
   * </ul>
   *
   * <p>Your transaction locks the row with this resource's checkpoints, which does not block other
   * resources. So that the lock is not held forever, a node terminates the transaction in these
   * cases:
   *
   * <ul>
   *   <li>The resource has stopped, or is starting on any node.
   *   <li>The node's lease has ended.
   *   <li>Other transactions of the same activation have waited 10 seconds for the row. The waiting
   *       transactions then fail too.
   * </ul>
   *
   * <p>The lock also delays maintenance of Pacekeeper's tables, such as {@code REINDEX} and {@code
   * VACUUM FULL}. While such a command waits, other transactions that use checkpoints queue behind
   * it. They fail after 10 seconds, and have to be retried.
   *
   * @throws IllegalStateException if the cluster is not stored in a database
   */
  default Checkpoints in(Connection transaction) {
    throw new IllegalStateException(
        "Checkpoints.in needs a cluster in the application's database: use io.pacekeeper:ha-postgresql as the store");
  }
}
