/**
 * The conventions that nodes of different versions must share, apart from the documents: feature
 * sets, and the names of a clone's instances. Begin at {@code FeatureSet}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.protocol;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
