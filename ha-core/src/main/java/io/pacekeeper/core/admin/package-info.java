/**
 * The verbs of administrators, as pure functions from a view of the cluster to what is written.
 * Start with {@link io.pacekeeper.core.admin.Verb}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.admin;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
