/**
 * Peers keep each other's leases while the store is away. {@code docs/decisions/0042-promises.md}
 * has the rules P1 to P10 and their proof.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.promise;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
