/**
 * Simulates changes of a cluster. {@code Simulation} executes a transition as if every action
 * succeeded, and returns the resulting state. {@code WhatIf} applies the changes that a user asks
 * about, so that the engine can decide on the changed cluster.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.simulate;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
