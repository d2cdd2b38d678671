/** Carries out the verbs of administrators on a connection to the store. */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
