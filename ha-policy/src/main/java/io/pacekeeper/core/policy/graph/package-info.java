/**
 * Creates the transition graph from the required actions, and draws it. Begin at {@link
 * io.pacekeeper.core.policy.graph.TransitionGraph}.
 */
@NullMarked
package io.pacekeeper.core.policy.graph;

import org.jspecify.annotations.NullMarked;
