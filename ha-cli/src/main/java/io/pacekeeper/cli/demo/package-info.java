/**
 * The demonstration: a cluster of four JVMs on this host, with an embedded ZooKeeper server. It
 * shows how long each service was down, from times that the services record themselves. Begin at
 * {@code Demo}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.demo;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
