/**
 * The DC's part in a deployment.
 *
 * <p>It takes what the nodes declare and support. It returns the writes that put a release in
 * force, as {@code core.release} chooses it, raise the feature set, and note which jobs were turned
 * off. Begin at {@code DeclarationUpdate}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.dc.declarations;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
