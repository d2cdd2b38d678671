/**
 * The commands of administrators, called verbs. Each is a pure function that takes a view of the
 * cluster and returns the writes to the store. Begin at {@link io.pacekeeper.core.admin.Verb}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.admin;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
