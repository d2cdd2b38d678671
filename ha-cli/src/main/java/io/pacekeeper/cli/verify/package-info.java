/**
 * {@code pk verify}: compares a cluster with the checklist in docs/production.md. The command reads
 * the facts, and the checks are pure functions from these to findings.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.verify;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
