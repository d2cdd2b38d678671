package io.pacekeeper.core.promise;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Whom a node wants as its witnesses. Safety does not depend on the choice.
 *
 * @param listed their incarnations, by node
 * @param unreached the nodes that were passed over because they do not answer
 * @param contacts the incarnations to keep asking
 * @param dcIsSilent whether the DC is among the unreached
 */
public record WitnessChoice(
    Map<String, String> listed, Set<String> unreached, Set<String> contacts, boolean dcIsSilent) {
  /** Before any peer is known. */
  public static final WitnessChoice NOBODY = new WitnessChoice(Map.of(), Set.of(), Set.of(), false);

  private static final int WITNESSES = 3;

  /** Keeps the messages linear when a firewall drops them all. */
  private static final int CONTACTS = 6;

  /**
   * Chooses the DC, and then the oldest members in other zones and on other hosts. Without the DC
   * it lists nobody, because the DC could not revoke such a lease in time.
   */
  static WitnessChoice of(Collection<Peer> peers, String self, String dc) {
    List<Peer> rest = new ArrayList<>(peers);
    List<Peer> chosen = new ArrayList<>();
    Comparator<Peer> preference =
        Comparator.<Peer, Boolean>comparing(peer -> !peer.incarnation.equals(dc))
            .thenComparingInt(peer -> closeness(peer, chosen))
            .thenComparingLong(peer -> peer.joined);
    Map<String, String> listed = new TreeMap<>();
    Set<String> unreached = new TreeSet<>();
    Set<String> contacts = new TreeSet<>();
    while (chosen.size() < WITNESSES && contacts.size() < CONTACTS && !rest.isEmpty()) {
      Peer next = Collections.min(rest, preference);
      rest.remove(next);
      if (!next.incarnation.equals(self)) {
        contacts.add(next.incarnation);
      }
      if (next.isSilent()) {
        unreached.add(next.node);
      } else {
        chosen.add(next);
      }
      if (next.isReached()) {
        listed.put(next.node, next.incarnation);
      }
    }
    boolean withDc = self.equals(dc) || listed.containsValue(dc);
    for (Peer peer : peers) {
      if (peer.incarnation.equals(dc) && peer.isSilent()) {
        // The others may be silent only because they miss the DC, too.
        return new WitnessChoice(Map.of(), Set.of(peer.node), contacts, true);
      }
    }
    return new WitnessChoice(withDc ? listed : Map.of(), unreached, contacts, false);
  }

  /** Returns how likely a peer is to be lost together with one of the others. */
  private static int closeness(Peer peer, List<Peer> others) {
    boolean zone = others.stream().anyMatch(other -> Objects.equals(other.zone, peer.zone));
    boolean host =
        others.stream().anyMatch(other -> other.document.sharesMachineWith(peer.document));
    return (host ? 2 : 0) + (zone ? 1 : 0);
  }
}
