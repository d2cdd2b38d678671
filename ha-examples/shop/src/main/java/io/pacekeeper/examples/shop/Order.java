package io.pacekeeper.examples.shop;

/**
 * An order that is in the database.
 *
 * @param id what the client calls it, so that it can repeat a request
 * @param number counts the orders of the tenant, without gaps
 * @param node the instance that has taken it
 */
record Order(String tenant, String id, long number, String item, String node) {}
