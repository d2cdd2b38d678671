/**
 * A simulated store that behaves as ZooKeeper does, with servers, sessions, connections and their
 * faults. Begin at {@code SimulatedStore}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.testkit.store;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
