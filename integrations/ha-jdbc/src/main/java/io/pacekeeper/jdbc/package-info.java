/**
 * Protects database writes with fencing tokens: once a newer activation of a resource has written,
 * the database refuses the older one. Works with any JDBC driver. Begin at {@link
 * io.pacekeeper.jdbc.FencedJdbc}.
 */
@NullMarked
package io.pacekeeper.jdbc;

import org.jspecify.annotations.NullMarked;
