/**
 * Chooses a node for each resource. It first collects all scores that do not depend on other
 * resources. Then it assigns the resources one by one, each after the resources that it depends on.
 * Begin at {@code Assignment}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.assign;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
