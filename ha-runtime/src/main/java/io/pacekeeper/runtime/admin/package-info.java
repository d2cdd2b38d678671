/**
 * Carries out the commands of administrators on a connection to the store. Begin at {@code
 * Administration}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
