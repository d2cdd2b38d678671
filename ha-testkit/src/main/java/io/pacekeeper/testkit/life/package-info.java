/**
 * Simulated lives of a cluster that nobody repairs, and a model of what its users expect.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.testkit.life;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
