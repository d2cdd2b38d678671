package io.pacekeeper.agents;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.agents.host.AgentMetadata;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ExternalAgent;
import io.pacekeeper.api.internal.AgentSecrets;
import java.nio.file.Path;
import java.util.SortedMap;

/**
 * An OCF resource agent with its parameters. Immutable.
 *
 * <pre>{@code
 * Resource address =
 *     Resource.of("address", OcfAgent.of("ocf:heartbeat:IPaddr2").parameter("ip", "192.168.90.200"))
 *         .monitor(Duration.ofSeconds(10), Duration.ofSeconds(20))
 *         .build();
 * }</pre>
 *
 * <p>Unlike with a Java service, the cluster does not retry an agent's failed start. By default,
 * that failure bans the resource from the node, and the ban expires only if the resource has a
 * {@code failure-timeout}. Run {@code pk resource cleanup} after the repair.
 *
 * <p>A resource whose probe has failed is blocked. A ticket or a target role can still stop it
 * where it is known to run. They can also stop what it needs, such as its disk, even on a host
 * where it may be running unseen. If an earlier JVM of the node may have left it running, {@code pk
 * resource delete} refuses, and a revoked ticket with {@code loss-policy=fence} fences the host.
 *
 * <p>The following sections are for those who write or port an agent.
 *
 * <h2>Environment</h2>
 *
 * <p>The {@code PATH} begins with Pacekeeper's versions of Pacemaker's tools, followed by {@code
 * sbin} and {@code bin} in {@code /usr/local}, {@code /usr} and {@code /}. The parameter {@code
 * OCF_CHECK_LEVEL} sets the depth of recurring monitors. Logs and {@code pk} hide values that come
 * from files, parameters that are named like passwords, and a {@code password=} inside a value.
 *
 * <h2>Pacemaker's tools</h2>
 *
 * <ul>
 *   <li>{@code crm_attribute} and {@code crm_master} read, set and delete the attributes, promotion
 *       scores and capacity of any node, and values of the whole cluster.
 *   <li>{@code attrd_updater} handles transient attributes, and treats private ones like any other.
 *       It can dampen changes of the local node's attributes: a new value then takes effect only
 *       after it has stayed the same for the given delay. An attribute's first value takes effect
 *       at once. Dampened changes also work while the store is down.
 *   <li>{@code crm_node} takes {@code --name}, {@code --list}, {@code --partition}, {@code
 *       --quorum} and {@code --cluster-id}.
 *   <li>{@code crm_mon} shows the nodes and the active instances once, as text or XML. The XML
 *       shows an unclean node as online until its lease has ended, because the node can still
 *       return with its promotion scores. It also says whether each clone is managed or disabled,
 *       and lists the bans of each node.
 *   <li>{@code crm_resource} takes {@code --locate}, {@code --ban} with {@code --node}, and {@code
 *       --meta --get-parameter} for the settings of the caller's clone.
 * </ul>
 *
 * <p>Each call of a tool asks the node's JVM to read the whole cluster. That is impossible if the
 * JVM does not answer, the node's disk is full, or another node's data in the store is damaged. The
 * call then normally waits until the agent's action times out. A call from a stop, a demotion or a
 * daemon does not wait that long: it fails with status 102, after about 20 s if the JVM does not
 * answer.
 *
 * <p>A call usually notices at once that the store is unreachable, but needs 4 s if the store has
 * only just stopped answering. Allow for those 4 s in the timeouts of monitors. What happens then
 * depends on the caller:
 *
 * <ul>
 *   <li>The node ends a recurring monitor, and counts no failure.
 *   <li>It ends a probe, and probes again. The resource is blocked meanwhile.
 *   <li>In a stop or demotion, reads return the last known values. The node keeps its own transient
 *       attributes for later, and other writes fail with status 102.
 *   <li>In a start, promotion, reload or notification, the call waits. The start of a promotable
 *       clone without {@code clone-max} waits for the store even if it calls no tool.
 *   <li>The call of a daemon between actions fails with status 102.
 * </ul>
 *
 * <p>The status warns if an agent calls a tool in an unsupported way, or by its path in {@code
 * /usr/sbin}. The node attribute {@code #unsupported-INSTANCE} shows an instance's first
 * unsupported call. If that call comes from a stop, or from a probe (a single check) that finds
 * nothing running, it is only logged. A plain {@code cibadmin -Q} is unsupported too, but causes no
 * warning, because the agents' shell library calls it without needing the result.
 *
 * <h2>Attributes and promotion scores</h2>
 *
 * <p>A permanent attribute overrides a transient one of the same name. A value has at most 4,096
 * characters. The transient attributes of a node may have 32,000 characters in total, and so may
 * its permanent ones.
 *
 * <p>An agent can report work of its own, such as a repair, with a sentence in a permanent
 * attribute of its node. The history records the values of {@code #notice-INSTANCE} and {@code
 * #warning-INSTANCE}, and the status shows the latter as a warning while that instance runs there.
 *
 * <p>A node's restart normally clears its transient attributes, so an agent should set them again
 * in its probe or monitor. If a resource keeps running in maintenance during the restart, two kinds
 * are restored:
 *
 * <ul>
 *   <li>Attributes that a non-promotable resource has set on its own node without dampening.
 *   <li>The promotion score of an instance that is still the primary. A replica's score is not
 *       restored, because the replica may have fallen behind.
 * </ul>
 *
 * <p>Unlike with other attributes, a transient promotion score overrides a permanent one. A
 * permanent score counts even while its instance is stopped, with one exception. If there is one
 * healthy primary, and another instance's permanent score equals the primary's score, that
 * permanent score is ignored. It is probably left over from the time when that instance was the
 * primary.
 *
 * <h2>Notifications</h2>
 *
 * <p>A transition is Pacemaker's word for a planned series of actions. With {@code notify=true},
 * each notification, start, stop, promotion and demotion gets lists of the instances that take part
 * in the current transition. A new transition begins after a failure, or when another primary is
 * chosen. If one more instance starts or stops during a transition, it is added to the lists, and
 * the transition goes on.
 *
 * <p>Throughout a switchover from host1 to host2, {@code demote} names host1 and {@code promote}
 * names host2, even if the DC changes. The lists stay fixed like this only while instances times
 * nodes, summed over all notified clones, is at most 1,000. Beyond that, they show only the active
 * instances and the remaining actions, and the status warns.
 *
 * <p>An instance is notified before its own demotion and stop, even if it has failed or there is no
 * DC. The stop after a failed probe is announced as part of a restart.
 *
 * <p>A promotion waits for another instance's start if that start began while there was no primary.
 * It does not wait for a start that began under the former primary, unless the starting instance
 * has a permanent score. Such an instance may be the only one with the last writes.
 *
 * <p>During a promotion, no other instance is demoted or promoted. The first monitor of the new
 * primary runs right after its promotion.
 *
 * <h2>Differences from Pacemaker 2.1.5</h2>
 *
 * <p>None of these affects {@code pgsql}, {@code pgsqlms}, {@code mariadb}, {@code galera} or
 * {@code redis}.
 *
 * <ul>
 *   <li>In {@code clone} and the lists {@code *_resource}, every anonymous instance has the number
 *       0.
 *   <li>{@code role}, {@code notify_key_*} and the lists {@code inactive}, {@code available} and
 *       {@code all} are not set. {@code name}, {@code interval} and {@code promotable} are always
 *       set.
 *   <li>{@code on_node_uuid} is the node's name instead of its number.
 *   <li>{@code attrd_updater --query} exits with 105 if there is no value. Pacemaker exits with 78,
 *       or prints an empty value after a deletion.
 *   <li>{@code crm_mon} shows an instance as {@code Demoting} where Pacemaker may leave it out.
 *   <li>Before a promotable instance is stopped, it is probed, and demoted if the probe finds a
 *       primary.
 *   <li>If several instances start, there are several {@code post-start} notifications. Each lists
 *       the instances that have started so far.
 *   <li>After a failed promotion or demotion there is no {@code post} notification, and the lists
 *       keep the old role. The former primary does not restart after a failed promotion.
 *   <li>If a host is lost, there is only a {@code post} notification, and the promotion is a new
 *       transition.
 * </ul>
 */
public final class OcfAgent implements ExternalAgent {
  private final AgentMetadata metadata;
  private final AgentDefinition definition;

  private OcfAgent(AgentMetadata metadata, AgentDefinition definition) {
    this.metadata = metadata;
    this.definition = definition;
  }

  /**
   * Returns an agent without parameters.
   *
   * @param name its name, such as {@code ocf:heartbeat:IPaddr2}
   * @throws IllegalArgumentException if it is not installed on this host
   */
  public static OcfAgent of(String name) {
    if (!name.startsWith("ocf:")) {
      throw new IllegalArgumentException(
          "'" + name + "' is not an OCF agent: write a name like ocf:heartbeat:IPaddr2");
    }
    return new OcfAgent(AgentCatalog.ofHost().metadata(name), new AgentDefinition(name));
  }

  /**
   * Returns a copy with a parameter. The cluster stores it, so use {@link #secretFile} for
   * passwords.
   *
   * @throws IllegalArgumentException if the agent has no such parameter, if the parameter is named
   *     like a password, or if the value contains one
   */
  public OcfAgent parameter(String name, String value) {
    metadata.requireKnown(name);
    AgentDefinition changed = definition.with(name, value);
    AgentSecrets.requireNone(changed);
    return new OcfAgent(metadata, changed);
  }

  /**
   * Returns a copy with a password, which the host reads from a file each time it runs the agent.
   * It appears in no log, and the cluster does not store it.
   */
  public OcfAgent secretFile(String name, Path file) {
    return parameter(name + AgentDefinition.FROM_FILE, file.toAbsolutePath().toString());
  }

  @Override
  public String name() {
    return definition.name();
  }

  @Override
  public SortedMap<String, String> parameters() {
    metadata.check(definition);
    return definition.parameters();
  }

  @Override
  public String toString() {
    return definition.toString();
  }
}
