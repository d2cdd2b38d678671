/** Administration from Java: move, stop and repair services, and maintain nodes. */
@NullMarked
package io.pacekeeper.api.admin;

import org.jspecify.annotations.NullMarked;
