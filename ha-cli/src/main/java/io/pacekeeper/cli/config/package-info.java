/**
 * {@code pk config}, {@code pk property} and {@code pk constraint}: show and change the
 * configuration. Begin at {@code ConfigCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.config;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
