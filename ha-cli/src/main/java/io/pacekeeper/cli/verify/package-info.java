/**
 * {@code pk verify}: compares a cluster and its store with the checklists of the manual. Begin at
 * {@code VerifyCommand}, which reads the facts. The checks are pure functions that turn these facts
 * into findings.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.verify;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
