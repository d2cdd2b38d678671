/** How long services are away when hosts and ZooKeeper servers fail. */
@NullMarked
package io.pacekeeper.benchmarks.outages;

import org.jspecify.annotations.NullMarked;
