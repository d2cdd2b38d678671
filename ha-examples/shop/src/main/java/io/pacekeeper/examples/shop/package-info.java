/** A shop on several instances: tenants in shards, an outbox and a nightly job. */
@NullMarked
package io.pacekeeper.examples.shop;

import org.jspecify.annotations.NullMarked;
