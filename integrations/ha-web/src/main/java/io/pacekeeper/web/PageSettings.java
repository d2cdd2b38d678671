package io.pacekeeper.web;

import io.pacekeeper.store.StoreSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** What {@link ClusterPage.Builder} was told. */
record PageSettings(
    StoreSettings store,
    Set<String> hosts,
    List<TrustedProxy> proxies,
    boolean changes,
    Duration sessionLength,
    Duration idleTimeout,
    int maxViewers) {}
