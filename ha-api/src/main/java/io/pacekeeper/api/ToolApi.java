package io.pacekeeper.api;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks types that are not part of the API. They are public only for the modules of Pacekeeper, and
 * the Javadoc leaves them out. Do not use them in new code. An annotated package covers all of its
 * types, but not the packages below it.
 *
 * <p>If an older program uses such types, replace them:
 *
 * <ul>
 *   <li>{@code ZooKeeperClusterClient}, {@code LiveCluster}, {@code ClusterView}, documents and
 *       transactions by {@code ZooKeeperCluster} or {@code PostgresCluster};
 *   <li>{@code ClusterAccess}, {@code HostProofs} and {@code SavedInputs} by {@code pk access},
 *       {@code pk host auth} and {@code pk simulate};
 *   <li>{@code Simulation} and its invariants by {@code TestCluster}.
 * </ul>
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.PACKAGE})
public @interface ToolApi {}
