/**
 * {@code pk cluster}: manages which nodes belong to the cluster and whether their JVMs take part,
 * and restores backups. Begin at {@code ClusterCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.cluster;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
