/** A node that runs in a process of its own, for the tests and the fault lab that break it. */
@NullMarked
package io.pacekeeper.lab.processes;

import org.jspecify.annotations.NullMarked;
