package io.pacekeeper.core.activations;

import java.time.Instant;

/**
 * The log of a node that has left or was lost. The history keeps it, because the node's report is
 * deleted when the node is removed.
 *
 * @param at the time until which this log covers the node
 */
public record DepartedNode(String node, Instant at, ActivationLog log) {}
