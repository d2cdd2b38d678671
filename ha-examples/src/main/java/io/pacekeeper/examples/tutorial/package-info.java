/** The project of docs/tutorial.md: two services that depend on each other. */
@NullMarked
package io.pacekeeper.examples.tutorial;

import org.jspecify.annotations.NullMarked;
