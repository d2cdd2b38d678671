/** The UDP port on which nodes ask each other for promises. */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.peer;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
