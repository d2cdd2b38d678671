/**
 * The fault lab, which breaks real processes on a real network. Begin at {@code FaultLab}.
 *
 * <p>The lab is run by hand, with {@code lab/run}. {@code FaultLabTest} runs only a few of its
 * faults on each store. Steps of the wall clock are not among them: {@code lab/run --faults
 * clock-jump} tries those, and needs libfaketime.
 *
 * <p>The lists below say where the project's tests, in the lab or elsewhere, leave gaps in the
 * faults and guarantees of docs/guarantees.md.
 *
 * <h2>Faults without a test</h2>
 *
 * <p>What the manual says about these faults rests on reasoning alone:
 *
 * <ul>
 *   <li>A JVM writes a class archive at its exit while a service is active, or a virtual machine is
 *       cloned with its memory.
 *   <li>The store loses a node's lease, orders and report together, or every document with the
 *       newest term. Or somebody writes a valid lease or term by hand.
 *   <li>ZooKeeper is wiped under running nodes, or any store is restored while clocks are far
 *       apart.
 *   <li>Two primaries of PostgreSQL take writes, or a failover with {@code lossless_failover} loses
 *       a commit whose wait for the replica was cancelled. For a base backup or disk snapshot, only
 *       the start with a recovery is tested.
 *   <li>A device or an administrator reports a false death.
 *   <li>A dead node's report and orders are both deleted, or somebody else starts an agent's
 *       daemon.
 *   <li>A daemon runs on a host that is not probed, because an administrator has set {@code
 *       resource-discovery}, deleted the blocked resource, declared its id as Java code, or ended
 *       the maintenance of an import too early.
 *   <li>The application's threads work on after a stop, or its code leaves something that outlives
 *       the JVM.
 * </ul>
 *
 * <p>No test switches real power. In the tests of fencing, a host is a JVM with its companion.
 *
 * <h2>Tested on only one real store</h2>
 *
 * <p>We rely on one store for these cases because all nodes run the same controller, and both
 * stores pass the same contract ({@code ZooKeeperLayerContractTest} and {@code
 * PostgresLayerContractTest}).
 *
 * <p>These faults and guarantees are tested only with ZooKeeper as the store:
 *
 * <ul>
 *   <li>The wall clock steps, or messages between peers are lost, late or repeated.
 *   <li>The controller's thread, the watchdog thread or the operation threads hang.
 *   <li>Documents are deleted or garbled, or a node keeps the old address after a move to another
 *       store.
 *   <li>A daemon outlives its JVM, or its node leaves or loses its lease during maintenance.
 *   <li>The JDK is updated, or the application's jar is overwritten, under a running node.
 *   <li>A hung JVM is restarted during the reboot of its host, a host freezes together with the
 *       DC's server of the store, or the store's leader freezes in a cluster with a device. The
 *       tests with a real fence agent also use only ZooKeeper.
 *   <li>A clone has at most {@code promoted-max} primaries. On PostgreSQL, this is tested only with
 *       one primary.
 *   <li>At most one JVM calls a message listener, and a stop waits for the current call.
 *   <li>A database's standby is promoted only when the former primary is demoted, stopped or
 *       confirmed dead, and a failover with our recipes loses no confirmed write.
 *   <li>A job recognises a repeated run by its {@code dueTime()}.
 *   <li>A renewal of the lease waits for neither the log nor a shared thread pool.
 * </ul>
 *
 * <p>The deletion of a cluster under running nodes is tested only on PostgreSQL. So is {@code
 * exactlyOnce}, because ZooKeeper cannot take part in a transaction. The faults that only one store
 * can have, such as the promotion of a replica, are tested on that store.
 *
 * <h2>Tested on no real store</h2>
 *
 * <p>For the same reasons, these cases run the production code only with a simulated store, or
 * without one:
 *
 * <ul>
 *   <li>A callback calls {@code System.exit}, a JVM that writes a class archive is halted, or a
 *       companion hangs.
 *   <li>Clock rates differ, a host is suspended, a copy of a machine keeps its ids, or two JVMs
 *       have one node name.
 *   <li>A node renews its lease but ignores orders, or the DC cannot compute a decision.
 *   <li>The store loses both the configuration and a lease, or the record of a job's run.
 *   <li>A probe cannot tell whether a daemon runs, a dead node's host name returns on another
 *       machine, or a fence agent has a fixed address or is a heuristic.
 *   <li>A service hangs and no monitor notices, a run ignores its interrupt, or a task of {@code
 *       activation.timer()} runs during a stop.
 *   <li>Spring's advice defers, caches or silences a stop, or Spring replaces a scoped bean's
 *       object.
 *   <li>A deployment changes the kind of a service.
 *   <li>The move of a listener neither loses nor repeats a message.
 *   <li>One resource causes no needless stop or wait of another, and does not delay its monitor.
 * </ul>
 */
package io.pacekeeper.lab.faults;
