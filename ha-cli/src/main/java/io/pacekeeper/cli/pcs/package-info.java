/**
 * Lets {@code pk} accept the command lines of Pacemaker's {@code pcs}. Begin at {@code PcsWords}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.pcs;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
