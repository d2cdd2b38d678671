/**
 * Halts the JVM before its lease ends if a resource that may run only once is still active. {@link
 * io.pacekeeper.runtime.lease.LeaseWatchdog} is the thread that does it.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.lease;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
