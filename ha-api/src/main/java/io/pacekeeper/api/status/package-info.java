/**
 * Parts of the status of a cluster: warnings, counts of instances, and the diagnosis. Begin at
 * {@link io.pacekeeper.api.ClusterStatus}, which contains them.
 */
@NullMarked
package io.pacekeeper.api.status;

import org.jspecify.annotations.NullMarked;
