/** Checks the application's evidence against the guarantees. Begin at {@code Audit}. */
package io.pacekeeper.lab.audit;
