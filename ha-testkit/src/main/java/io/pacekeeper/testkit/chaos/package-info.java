/**
 * Injects random faults and random commands of administrators into simulated clusters. Begin at
 * {@code Chaos}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.testkit.chaos;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
