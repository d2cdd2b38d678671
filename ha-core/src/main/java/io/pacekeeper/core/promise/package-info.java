/**
 * Lets nodes keep each other's leases alive while the store is unreachable, by exchanging promises.
 * Begin at {@code PromisedLease} for the node that gets promises, and {@code GivenPromises} for the
 * node that gives them. {@code docs/design/peers.md} has the rules P1 to P10 and their proof.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.promise;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
