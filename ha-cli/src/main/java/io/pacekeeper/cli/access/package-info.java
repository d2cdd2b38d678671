/**
 * {@code pk access} and {@code pk host}: manage the cluster's roles, and check which JVMs hold its
 * credentials. Begin at {@code AccessCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.access;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
