/** What has run on a node, and when. People read it; no decision depends on it. */
@NullMarked
@ToolApi
package io.pacekeeper.core.runs;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
