package io.pacekeeper.core.constraint;

/** An order with the resource or group that acts second. */
public record HeldOrder(String holder, ActionOrder order) {}
