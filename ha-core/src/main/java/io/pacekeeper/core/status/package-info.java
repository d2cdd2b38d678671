/**
 * Computes the status of the cluster from its documents alone, for people and for tools that are
 * not nodes. It reads the documents as the DC does, but lacks the DC's memory of when each was
 * first seen. Begin at {@code ClusterView}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.status;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
