package io.pacekeeper.core.policy.working;

import org.jspecify.annotations.Nullable;

/** Why an earlier run of the engine has found that a resource cannot start. */
public record BlockedStart(String reason, @Nullable Hindrance hindrance) {}
