/** A page that shows a cluster to people, and lets them move and repair resources. */
@NullMarked
package io.pacekeeper.web;

import org.jspecify.annotations.NullMarked;
