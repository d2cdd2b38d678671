/**
 * The state that the parts of a controller share, with one class for each purpose. Each part gets
 * only the classes that it needs, and this package depends on no part. Begin at {@code
 * ClusterDocuments}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.state;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
