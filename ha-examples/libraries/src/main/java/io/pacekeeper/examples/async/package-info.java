/**
 * Services and a job whose methods return a {@code CompletionStage}. Begin at {@code Feed}, and see
 * {@code docs/asynchronous-code.md}.
 */
@NullMarked
package io.pacekeeper.examples.async;

import org.jspecify.annotations.NullMarked;
