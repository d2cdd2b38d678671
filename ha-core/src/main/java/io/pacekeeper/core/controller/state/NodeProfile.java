package io.pacekeeper.core.controller.state;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.KindsInForce;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.DeclaredKinds;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.ResourceKind;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What this node has to offer: its resources, attributes and fencing devices, and its guard. */
public final class NodeProfile {
  private final ClusterDocuments documents;
  private final NodeAttributes attributes;
  private final SortedMap<String, ResourceDefinition> declared = new TreeMap<>();
  private final SortedMap<String, String> devices = new TreeMap<>();
  private final SortedMap<String, String> unreliableDevices = new TreeMap<>();
  private final SortedMap<String, ResourceKind> clones = new TreeMap<>();
  private final Set<String> withCheckpoints = new TreeSet<>();
  private final Set<String> turnedOff = new TreeSet<>();
  private final long version;
  private final Machine machine;
  private long declarations;

  // What the misfits were found from.
  private @Nullable KindsInForce compared;
  private long comparedDeclarations;
  private Set<String> misfits = Set.of();

  private @Nullable String obstacle;
  private @Nullable String unguarded;
  private @Nullable String uncovered;
  private @Nullable PeerEndpoint peer;

  public NodeProfile(ControllerOptions options, ClusterDocuments documents) {
    this.documents = documents;
    this.attributes = new NodeAttributes(options.settings().attributes());
    this.version = options.settings().application().version();
    this.machine = options.machine();
    options.resources().forEach(this::put);
    options.fencing().devices().keySet().forEach(this::addDevice);
  }

  /** Takes in an input if it changes the profile, and returns whether it does. */
  public boolean take(Input input) {
    if (input instanceof Input.ResourceAdded added) {
      declare(added.definition());
    } else if (input instanceof Input.CheckpointsWanted wanted) {
      withCheckpoints.add(wanted.resource());
      declarations++;
    } else if (input instanceof Input.JobTurnedOff off) {
      turnedOff.add(off.job());
      declarations++;
    } else if (input instanceof Input.ResourceRemoved gone) {
      withdraw(gone.resource());
    } else if (input instanceof Input.EligibilityChanged changed) {
      obstacle = changed.obstacle();
    } else if (input instanceof Input.CompanionChanged changed) {
      unguarded = changed.unguarded();
    } else if (input instanceof Input.PauseCoverChanged changed) {
      uncovered = changed.uncovered();
    } else if (input instanceof Input.DeviceUnreliable news) {
      unreliableDevices.put(news.device(), news.reason());
    } else if (input instanceof Input.AttributeSet set) {
      attributes.set(set.name(), set.value());
    } else if (input instanceof Input.PeerPortOpened opened) {
      peer = opened.endpoint().on(machine);
    } else {
      return false;
    }
    return true;
  }

  /** Returns how peers reach this node, or null if it has no peer port. */
  public @Nullable PeerEndpoint peer() {
    return peer;
  }

  public NodeAttributes attributes() {
    return attributes;
  }

  /** Returns the resources that the application has code for, as it declares them. */
  public SortedMap<String, ResourceDefinition> declared() {
    return Collections.unmodifiableSortedMap(declared);
  }

  /**
   * Returns the definition of a resource in the cluster, or else the one that this node declares.
   */
  public ResourceDefinition definition(String id) {
    ResourceDefinition known = documents.effective().definitions().get(id);
    if (known == null) {
      known = declared.get(id);
    }
    return known == null ? ResourceDefinition.ofDefaults(id) : known;
  }

  /** Returns the declared services whose code keeps checkpoints. */
  public Set<String> withCheckpoints() {
    return Sets.intersection(withCheckpoints, declared.keySet());
  }

  /** Returns the jobs that the application has turned off. */
  public Set<String> turnedOff() {
    return Sets.difference(turnedOff, declared.keySet());
  }

  /** Returns how often the declared resources have changed, so that nobody has to compare them. */
  public long declarations() {
    return declarations;
  }

  public void declare(ResourceDefinition definition) {
    put(definition);
    declarations++;
  }

  private void put(ResourceDefinition definition) {
    declared.put(definition.id(), definition);
    clones.remove(definition.id());
    if (definition.cloning() != null && definition.agent() == null) {
      clones.put(definition.id(), ResourceKind.of(definition));
    }
  }

  public void withdraw(String resource) {
    declared.remove(resource);
    clones.remove(resource);
    withCheckpoints.remove(resource);
    turnedOff.remove(resource);
    declarations++;
  }

  /** Returns the kinds that this node's Java code is written for. */
  public DeclaredKinds kinds() {
    return new DeclaredKinds(version, clones);
  }

  /** Returns the Java services that this node must not start, because another kind is in force. */
  @SuppressWarnings("ReferenceEquality") // Comparing all kinds would take too long.
  public Set<String> misfits() {
    KindsInForce inForce = documents.effective().kinds();
    if (inForce != compared || declarations != comparedDeclarations) {
      compared = inForce;
      comparedDeclarations = declarations;
      misfits = inForce.misfits(kinds(), this::hasCode);
    }
    return misfits;
  }

  private boolean hasCode(String id) {
    ResourceDefinition own = declared.get(id);
    return own != null && own.agent() == null;
  }

  /** Returns the Java services that this node can run. Its report names the other resources. */
  public SortedSet<String> code() {
    return ImmutableSortedSet.copyOf(
        Sets.difference(Sets.filter(declared.keySet(), this::hasCode), misfits()));
  }

  /** Returns why nothing can run on this node, or null if it can. */
  public @Nullable String obstacle() {
    return obstacle;
  }

  /** Returns why no companion guards this node; empty if one does, null if that is not known. */
  public @Nullable String unguarded() {
    return unguarded;
  }

  /** Returns why a pause of this JVM is not covered; empty if it is, null if that is not known. */
  public @Nullable String uncovered() {
    return uncovered;
  }

  /** Returns why each fencing device of this node cannot be used; empty if it can. */
  public SortedMap<String, String> devices() {
    return Collections.unmodifiableSortedMap(devices);
  }

  /** Returns why devices of the application can report success while a host runs on, by id. */
  public SortedMap<String, String> unreliableDevices() {
    return Collections.unmodifiableSortedMap(unreliableDevices);
  }

  /** Adds a device that can be used, unless it is known. */
  public void addDevice(String id) {
    devices.putIfAbsent(id, "");
  }

  public void setDevice(String id, String problem) {
    devices.put(id, problem);
  }

  public void removeDevice(String id) {
    devices.remove(id);
  }
}
