/**
 * Tests of services that run on Pacekeeper, with JUnit.
 *
 * <ul>
 *   <li>{@link io.pacekeeper.testkit.junit.HaCluster} gives each test a {@linkplain
 *       io.pacekeeper.testkit.junit.TestCluster cluster} that runs your services. The test can make
 *       its nodes fail.
 *   <li>{@link io.pacekeeper.testkit.junit.ResourceAgentContract} tests an agent of your own:
 *       extend it.
 *   <li>{@link io.pacekeeper.testkit.FencingDeviceContract} does the same for a fencing device.
 * </ul>
 */
@NullMarked
package io.pacekeeper.testkit.junit;

import org.jspecify.annotations.NullMarked;
