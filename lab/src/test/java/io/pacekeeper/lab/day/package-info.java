/**
 * An administrator's day on real JVMs: every command of {@code administrators-day.txt} is run, and
 * its output is compared with what that page shows. The tutorial is followed in the same way.
 */
@NullMarked
package io.pacekeeper.lab.day;

import org.jspecify.annotations.NullMarked;
