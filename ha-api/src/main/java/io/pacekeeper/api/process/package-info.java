/** What fencing commands, alerts and agents share when they start a program. */
@NullMarked
@ToolApi
package io.pacekeeper.api.process;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
