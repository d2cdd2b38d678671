/**
 * A web page that shows a cluster, and lets people move and repair resources. Begin at {@link
 * io.pacekeeper.web.ClusterPage}.
 */
@NullMarked
package io.pacekeeper.web;

import org.jspecify.annotations.NullMarked;
