/**
 * Services that wrap real libraries. Each stop waits for the service's work, fits the stop budget,
 * and also succeeds after a failed start and after the library has ended by itself. No library
 * closes itself in a shutdown hook. Begin at {@code ExecutorTasks}.
 */
@NullMarked
package io.pacekeeper.examples.libraries;

import org.jspecify.annotations.NullMarked;
