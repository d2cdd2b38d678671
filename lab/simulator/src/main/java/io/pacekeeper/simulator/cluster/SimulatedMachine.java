package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.ReportDocument.Machine;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** One machine with its addresses and its agent folder. It answers as {@code ha-agents} does. */
public final class SimulatedMachine {
  /** What keeps its probes from seeing the addresses. */
  public enum Trouble {
    NONE,
    /** The agent lacks a right, or rejects its parameters. */
    DENIED,
    /** The agent says "error", also to the stop that follows a probe. */
    BROKEN,
    /** The agent says "error", and a stop helps. */
    STALE,
    /** The agent says "not installed" of an address that is there. */
    MISSING
  }

  public final String node;
  final Set<String> addresses = new TreeSet<>();
  public Trouble trouble = Trouble.NONE;

  /** Whether a device or an administrator has falsely said that it is off. */
  boolean liedAbout;

  /** The last process that has locked the agent folder; null if the folder has no list. */
  @Nullable String holder;

  /** What the list in the agent folder names. */
  private final Set<String> listed = new TreeSet<>();

  private final String hardware;
  private int boot;

  SimulatedMachine(String node, int number) {
    this.node = node;
    this.hardware = node + "#" + number;
  }

  Machine identity() {
    return new Machine(hardware, hardware + "." + boot, "net");
  }

  void add(String address) {
    listed.add(address);
    addresses.add(address);
  }

  /** Ends an operation, and returns what its agent says. */
  Input.OperationReturned end(Effect.RunOperation operation) {
    String address = operation.resource();
    boolean stops = operation.operation() == Operation.STOP;
    if (operation.callback() instanceof Callback.Probe probe) {
      stops = probe.stops();
      if (trouble == Trouble.DENIED
          || trouble == Trouble.BROKEN
          || (trouble == Trouble.STALE && !stops)) {
        return failed(operation);
      }
      if (trouble == Trouble.MISSING && addresses.contains(address)) {
        return stops || listed.contains(address)
            ? failed(operation)
            : found(operation, Found.MISSING);
      }
    }
    if (stops) {
      addresses.remove(address);
    }
    if (addresses.contains(address)) {
      listed.add(address);
      return found(operation, Found.STARTED);
    }
    listed.remove(address);
    return found(operation, Found.STOPPED);
  }

  private Input.OperationReturned failed(Effect.RunOperation probe) {
    boolean stops = new Callback.Probe(true).equals(probe.callback());
    Found found = listed.contains(probe.resource()) && !stops ? Found.FAILED : Found.UNKNOWN;
    Recovery recovery = trouble == Trouble.DENIED ? Recovery.ELSEWHERE : Recovery.HERE;
    return new Input.OperationReturned(
        probe.id(), "its agent is " + trouble, null, new AgentResult(found, recovery));
  }

  private static Input.OperationReturned found(Effect.RunOperation operation, Found found) {
    return new Input.OperationReturned(
        operation.id(), null, null, new AgentResult(found, Recovery.HERE));
  }

  /** Stops what the list names, as a companion does. */
  void stopListed() {
    addresses.removeAll(listed);
    listed.clear();
  }

  void loseFolder() {
    listed.clear();
    holder = null;
  }

  void reboot() {
    loseFolder();
    addresses.clear();
    boot++;
  }

  @Override
  public String toString() {
    return hardware;
  }
}
