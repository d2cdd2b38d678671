/**
 * The UDP port on which nodes ask each other for promises, which keep their leases alive while the
 * store is unreachable. Begin at {@code PeerPort}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.peer;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
