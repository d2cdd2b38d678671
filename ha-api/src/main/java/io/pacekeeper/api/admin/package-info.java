/**
 * Administration from Java: move, stop and repair services, and maintain nodes. Begin at {@link
 * io.pacekeeper.api.admin.ClusterAdmin}.
 */
@NullMarked
package io.pacekeeper.api.admin;

import org.jspecify.annotations.NullMarked;
