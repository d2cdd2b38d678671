/**
 * The state that the parts of a controller share, one class for each job. A part takes only those
 * that it needs. This package knows none of the parts.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.state;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
