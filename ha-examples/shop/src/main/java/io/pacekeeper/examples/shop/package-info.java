/**
 * A shop that runs on several instances, with tenants in shards, an outbox and a nightly job. Begin
 * at {@code ShopApplication}.
 */
@NullMarked
package io.pacekeeper.examples.shop;

import org.jspecify.annotations.NullMarked;
