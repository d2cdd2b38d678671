/** Parts of the {@linkplain io.pacekeeper.api.ClusterStatus status of a cluster}. */
@NullMarked
package io.pacekeeper.api.status;

import org.jspecify.annotations.NullMarked;
