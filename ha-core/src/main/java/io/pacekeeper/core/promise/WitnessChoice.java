package io.pacekeeper.core.promise;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * The peers that a node wants as its witnesses, which extend its lease while the store is down. Any
 * choice of witnesses is safe. Containers with the same Linux boot id count as one host.
 *
 * @param listed the incarnations of the chosen witnesses, by node name
 * @param unreached the nodes that were skipped because they do not answer
 * @param contacts the incarnations of the peers to keep sending messages to
 * @param dcIsSilent whether the DC does not answer
 * @param confined whether the node and all chosen peers are in one zone or on one host, because the
 *     peers elsewhere do not answer
 */
public record WitnessChoice(
    Map<String, String> listed,
    Set<String> unreached,
    Set<String> contacts,
    boolean dcIsSilent,
    boolean confined) {
  /** Before any peer is known. */
  public static final WitnessChoice NOBODY =
      new WitnessChoice(Map.of(), Set.of(), Set.of(), false, false);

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
        return new WitnessChoice(Map.of(), Set.of(peer.node), contacts, true, false);
      }
    }
    List<Peer> group =
        peers.stream()
            .filter(peer -> chosen.contains(peer) || peer.incarnation.equals(self))
            .toList();
    List<Peer> silent = peers.stream().filter(peer -> unreached.contains(peer.node)).toList();
    boolean confined =
        isConfined(group, silent, Peer::sharesZoneWith)
            || isConfined(group, silent, Peer::sharesMachineWith);
    return new WitnessChoice(withDc ? listed : Map.of(), unreached, contacts, false, confined);
  }

  private static boolean isConfined(
      List<Peer> group, List<Peer> silent, BiPredicate<Peer, Peer> together) {
    return !group.isEmpty()
        && group.stream().allMatch(peer -> together.test(peer, group.get(0)))
        && silent.stream().anyMatch(peer -> !together.test(peer, group.get(0)));
  }

  /** Returns how likely a peer is to be lost together with one of the others. */
  private static int closeness(Peer peer, List<Peer> others) {
    boolean zone = others.stream().anyMatch(peer::sharesZoneWith);
    boolean host = others.stream().anyMatch(peer::sharesMachineWith);
    return (host ? 2 : 0) + (zone ? 1 : 0);
  }
}
