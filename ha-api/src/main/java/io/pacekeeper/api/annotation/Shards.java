package io.pacekeeper.api.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a resource as shards: numbered instances that the cluster spreads evenly over its nodes.
 * Each shard runs on one node at a time.
 *
 * <p>All shards in a JVM share the annotated object, so each annotated method needs an {@link
 * io.pacekeeper.api.Activation} parameter. {@link io.pacekeeper.api.Activation#instance} is the
 * number of the shard, from 0.
 *
 * <p>Constraints affect shards as follows:
 *
 * <ul>
 *   <li>Shards do not run on a node that is excluded by a negative score, a mandatory colocation,
 *       standby, bad health or too little capacity.
 *   <li>With a {@link Location} of {@code INFINITY}, shards use only the preferred nodes while any
 *       is available.
 *   <li>With a stickiness of {@code INFINITY}, balancing moves no shard.
 *   <li>A finite positive score or stickiness does not attract shards. It can only cancel out a
 *       negative score for the same node.
 *   <li>A service that starts after the shards waits until each has started or failed to start. It
 *       keeps running while any shard runs.
 *   <li>If the shards start after a clone, a shard restarts when the clone's instance on its node
 *       restarts, or when the clone runs nowhere.
 *   <li>If the members of a group have the same number of shards, then shard 0 of all members runs
 *       and moves together, as does shard 1, and so on. If you change a member's number of shards
 *       to match the others, give its old number as {@link #from}.
 *   <li>If a service needs capacity that shards are using, those shards give way, provided that
 *       they all fit on other nodes or have a lower priority than the service.
 *   <li>If a service must not share a node with shards, it gets the node with the fewest shards,
 *       provided that those shards can all move to other nodes.
 *   <li>Balancing never pushes a service off its node.
 * </ul>
 *
 * <p>Retries, {@code migrationThreshold}, {@code OnFail.STOP}, {@code OnFail.BLOCK} and {@link
 * io.pacekeeper.api.Activation#release} each apply to a single shard. No other shard takes over the
 * keys of one that is moving, stopped or failed.
 *
 * <p>If an administrator moves a shard to a node, that node may have more than its share. The
 * cluster then restores the balance by moving the node's longest-running shard away. If the
 * administrator's move was sticky, the shard stays on its new node until {@code pk resource clear}.
 *
 * <p>In deployments:
 *
 * <ul>
 *   <li>To change the number of shards, give the old number as {@link #from}. You can leave {@code
 *       from} in the code afterwards.
 *   <li>If you change the number and also raise the application's version, only nodes with the new
 *       version run shards. The old nodes run them again only if all new nodes are gone or cannot
 *       run anything.
 *   <li>A clone with numbered instances can become the same number of shards in an ordinary rolling
 *       deployment.
 *   <li>If you remove a service that has checkpoints, the cluster remembers its number of shards
 *       until {@code pk checkpoint reset}.
 * </ul>
 *
 * <p>If the cluster has no room for a service's new shards, new members of its group wait too, as
 * do new services whose constraints name it, but the rest of the release takes effect. An existing
 * service that asks for too many instances keeps its old number.
 *
 * <p>A node refuses to join if one service needs over 5,000 new checkpoints, or if it turns on
 * checkpoints for running shards and they do not fit. That stops a rollout at its first node. So
 * turn checkpoints on in a rollout. For disabled shards, or through {@code HaNode.add}, nothing is
 * checked beforehand, and the excess starts fail.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Shards {
  /** The number of shards, 1 to 10,000. */
  int value();

  /**
   * The previous number of shards, to change it. The cluster adopts the new number only if it now
   * has exactly this many shards. Otherwise it keeps its number, because a change gives most keys
   * to other shards.
   */
  int from() default 0;
}
