/**
 * One runnable example for each feature, short enough to read at a glance. Tests run all of them.
 * Begin at {@code Ledger}.
 */
@NullMarked
package io.pacekeeper.examples;

import org.jspecify.annotations.NullMarked;
