package io.pacekeeper.cli.verify;

import static io.pacekeeper.api.Durations.format;
import static io.pacekeeper.cli.verify.Finding.manual;
import static io.pacekeeper.cli.verify.Finding.ok;
import static io.pacekeeper.cli.verify.Finding.problem;
import static io.pacekeeper.cli.verify.Finding.unchecked;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import io.pacekeeper.api.HaException;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.connection.AnonymousRead;
import io.pacekeeper.zookeeper.connection.EnsembleAnswers;
import io.pacekeeper.zookeeper.connection.EnsembleAnswers.Answer;
import io.pacekeeper.zookeeper.connection.EnsembleAnswers.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The checks of a ZooKeeper ensemble. Every client may read {@code /zookeeper/config}, which lists
 * the servers, and send the four-letter word {@code srvr}. A server shows its settings ({@code
 * conf}) only if its administrator allows that word.
 */
final class ZooKeeperChecks {
  /** A line of {@code /zookeeper/config} for a server that votes: its id and its host. */
  private static final Pattern VOTER =
      Pattern.compile("(?m)^server\\.(\\d{1,18})=(\\[[^]\\s]+]|[^:\\s]+):\\S+:participant");

  private static final Pattern LOOPBACK = Pattern.compile("127\\.[\\d.]+|\\[[0:]+1]");

  private static final Pattern WILDCARD = Pattern.compile("0\\.0\\.0\\.0|\\[[0:]+]");

  /** A silent leader must be given up this long before half the lease: see docs/zookeeper.md. */
  private static final Duration ELECTION_RESERVE = Duration.ofSeconds(5);

  private static final List<Finding> NOT_SHOWN =
      List.of(
          manual(
              "zookeeper-disks",
              "ZooKeeper shows neither autopurge nor forceSync to clients",
              "in each zoo.cfg, set autopurge.purgeInterval, and do not set forceSync=no"),
          manual(
              "connect-string",
              "nodes do not store their connect string",
              "name every server in it"));

  private final EnsembleAnswers answers;
  private final List<Member> members;

  /** The hosts of the servers that vote, by their ids. */
  private final SortedMap<Long, String> voters;

  /** The different lists of voters that the servers have in their settings. */
  private final List<SortedMap<Long, String>> memberships;

  ZooKeeperChecks(EnsembleAnswers answers, List<Member> members) {
    this.answers = answers;
    this.members = members;
    List<SortedMap<Long, String>> settings =
        answers.servers().stream()
            .map(server -> voters(server.answer("conf").text()))
            .filter(named -> !named.isEmpty())
            .toList();
    // After a restart of all servers, one may still serve the old /zookeeper/config.
    this.voters = settings.isEmpty() ? voters(answers.membership().text()) : new TreeMap<>();
    // In a container, a server names itself by the wildcard address.
    for (SortedMap<Long, String> named : settings) {
      named.forEach((id, host) ->
          voters.merge(id, host, (one, other) -> WILDCARD.matcher(one).matches() ? other : one));
    }
    settings.forEach(named ->
        named.replaceAll(
            (id, host) -> WILDCARD.matcher(host).matches() ? voters.getOrDefault(id, host) : host));
    this.memberships = settings.stream().distinct().toList();
  }

  private static SortedMap<Long, String> voters(String text) {
    SortedMap<Long, String> hosts = new TreeMap<>();
    VOTER
        .matcher(text)
        .results()
        .forEach(one -> hosts.put(Long.valueOf(one.group(1)), one.group(2)));
    return hosts;
  }

  private static String machine(String host) {
    return LOOPBACK.matcher(host).matches() ? "localhost" : host;
  }

  /** Asks the servers in the settings and checks their answers. Finds nothing of another store. */
  static List<Finding> ask(StoreSettings settings, List<Member> members) {
    String scheme = settings.provider().scheme();
    if (scheme.equals("standalone")) {
      return List.of(
          problem(
              "servers",
              "the node is standalone, so a second instance would run every service again",
              "connect it to three or five ZooKeeper servers"));
    } else if (!scheme.equals("zookeeper")) {
      return List.of();
    }
    List<String> words = List.of("srvr", "conf");
    return new ZooKeeperChecks(EnsembleAnswers.ask(settings, words, timeout(settings)), members)
        .findings();
  }

  private static Duration timeout(StoreSettings settings) {
    return Objects.requireNonNullElse(
        settings.timeout(), ZooKeeperClusterClient.Builder.DEFAULT_TIMEOUT);
  }

  /** Checks that each server refuses a client without credentials. Takes another store's word. */
  static List<Finding> credentials(ClusterClient client, StoreSettings settings) {
    boolean open = client.isOpen();
    return client instanceof ZooKeeperClusterClient zooKeeper && !open
        ? credentials(zooKeeper.access().readAnonymously(timeout(settings)))
        : List.of(ClusterChecks.credentials(open));
  }

  static List<Finding> credentials(Map<String, AnonymousRead> reads) {
    List<Finding> doubts =
        reads.entrySet().stream()
            .filter(read -> read.getValue() != AnonymousRead.REFUSED)
            .map(read -> credentials(read.getValue()).about(read.getKey()))
            .toList();
    return doubts.isEmpty() ? List.of(credentials(AnonymousRead.REFUSED)) : doubts;
  }

  private static Finding credentials(AnonymousRead read) {
    return switch (read) {
      case REFUSED -> ClusterChecks.credentials(false);
      case ALLOWED ->
          problem(
              "credentials",
              "the server lets a client without credentials read the cluster",
              "remove skipACL from its settings and restart it; if it has none, run pk access protect");
      case ALLOWED_WITH_CERTIFICATE ->
          manual(
              "credentials",
              "certificates have roles, so pk cannot try a client without one",
              "make sure that the server does not have skipACL");
      case UNANSWERED ->
          unchecked(
              "credentials",
              "the server has not answered a client without credentials",
              "repair the server or the connection to it");
    };
  }

  /** Checks that no znode of a protected cluster is open, as after an interrupted protection. */
  static List<Finding> accessLists(ClusterClient client) {
    if (!(client instanceof ZooKeeperClusterClient zooKeeper) || client.isOpen()) {
      return List.of();
    }
    try {
      int differing = zooKeeper.access().differing().size();
      return List.of(
          differing == 0
              ? ok("access-lists", "every znode has the access list of the roles")
              : problem(
                  "access-lists",
                  "znodes whose access list does not match the roles: " + differing,
                  "run pk access protect"));
    } catch (HaException e) {
      return List.of(
          unchecked("access-lists", String.valueOf(e.getMessage()), "run pk verify as an admin"));
    }
  }

  /** Runs all checks. */
  List<Finding> findings() {
    List<Finding> findings = new ArrayList<>();
    findings.add(size());
    findings.addAll(serversNotAsked());
    for (Server server : answers.servers()) {
      findings.add(syncLimit(server).about(server.address()));
      findings.add(connections(server).about(server.address()));
      findings.add(tls(server).about(server.address()));
    }
    findings.addAll(NOT_SHOWN);
    return findings;
  }

  private Finding size() {
    String remedy = "run three or five servers, each on a host of its own";
    String failure = answers.membership().failure();
    // A single server that has the data of an ensemble still lists its former peers.
    if (answers.servers().stream().anyMatch(ZooKeeperChecks::isAlone)
        || (failure == null && answers.membership().text().isBlank())) {
      return problem("servers", "ZooKeeper is a single server, and all stops with it", remedy);
    } else if (memberships.size() > 1) {
      return problem(
          "servers",
          "the servers disagree about who votes: %s, or %s"
              .formatted(memberships.get(0), memberships.get(1)),
          "put the same server lines into each zoo.cfg, and restart the servers one at a time");
    } else if (voters.isEmpty()) {
      return unchecked(
          "servers",
          "/zookeeper/config cannot be read: "
              + Objects.requireNonNullElse(failure, "it names no server"),
          "repair the connection or the access list, or count the servers in zoo.cfg");
    } else if (voters.size() < 3 || voters.size() % 2 == 0) {
      return problem(
          "servers",
          "the number of servers that vote is %s, and only %s of them may fail"
              .formatted(voters.size(), (voters.size() - 1) / 2),
          remedy);
    } else if (voters.values().stream().map(ZooKeeperChecks::machine).distinct().count()
        < voters.size()) {
      return problem(
          "servers", "servers share a host: " + String.join(", ", voters.values()), remedy);
    }
    return ok(
        "servers",
        "%s servers vote: %s".formatted(voters.size(), String.join(", ", voters.values())));
  }

  /** Names the servers whose settings were not seen, although all that were asked have answered. */
  private List<Finding> serversNotAsked() {
    SortedMap<Long, String> others = new TreeMap<>(voters);
    int silent = 0;
    for (Server server : answers.servers()) {
      Long id = setting(server, "serverId");
      if (id == null) {
        silent++;
      } else {
        others.remove(id);
      }
    }
    return others.size() <= silent || answers.servers().stream().anyMatch(ZooKeeperChecks::isAlone)
        ? List.of()
        : List.of(
            unchecked(
                "servers",
                "pk has asked only %s of the %s servers for their settings"
                    .formatted(voters.size() - others.size() + silent, voters.size()),
                "name every server in --zookeeper"));
  }

  private Finding syncLimit(Server server) {
    Long tick = setting(server, "tickTime");
    Long limit = setting(server, "syncLimit");
    Duration lease =
        members.stream().map(Member::leaseWithPromises).min(Comparator.naturalOrder()).orElse(null);
    if (isAlone(server)) {
      return unchecked("sync-limit", "a single server has no syncLimit", "run an ensemble");
    } else if (tick == null || limit == null) {
      return unanswered("sync-limit", server, "conf");
    } else if (lease == null) {
      return unchecked("sync-limit", "no node is online, so the lease is unknown", "start one");
    }
    Duration silence = Duration.ofMillis(tick).multipliedBy(limit);
    Duration allowed = lease.dividedBy(2).minus(ELECTION_RESERVE);
    String is = "syncLimit * tickTime is " + format(silence);
    if (silence.compareTo(allowed) <= 0) {
      return ok("sync-limit", "%s, which fits a lease of %s".formatted(is, format(lease)));
    }
    long ticks = allowed.toMillis() / Math.max(1, tick);
    return problem(
        "sync-limit",
        "%s: with a lease of %s, a frozen leader can stop all services"
            .formatted(is, format(lease)),
        "%sgive the nodes a lease of %s or longer"
            .formatted(
                ticks < 2 ? "" : "set syncLimit=" + ticks + ", or ",
                format(silence.plus(ELECTION_RESERVE).multipliedBy(2))));
  }

  private Finding connections(Server server) {
    Long limit = setting(server, "maxClientCnxns");
    if (limit == null) {
      return unanswered("connections", server, "conf");
    } else if (limit == 0) {
      return ok("connections", "maxClientCnxns sets no limit");
    }
    Map<String, Long> nodesByHost =
        members.stream().collect(groupingBy(member -> member.document().host(), counting()));
    long needed = 2 * nodesByHost.values().stream().max(Long::compare).orElse(0L);
    String text =
        "maxClientCnxns is %s, and the nodes and companions of one host name need %s"
            .formatted(limit, needed);
    if (members.isEmpty()) {
      return unchecked(
          "connections", "no node is online, so their hosts are unknown", "start them");
    }
    return limit > needed
        ? ok("connections", text)
        : problem("connections", text, "raise it, with some to spare for pk");
  }

  private Finding tls(Server server) {
    Long plainPort = setting(server, "clientPort");
    if (answers.tls() ? plainPort == null : server.answer("conf").failure() != null) {
      return unanswered("tls", server, "conf");
    }
    // ZooKeeper shows -1 for a port that it does not have.
    return answers.tls() && plainPort != null && plainPort < 0
        ? ok("tls", "accepts only TLS")
        : manual(
            "tls",
            "accepts connections without TLS, and pk cannot see a firewall",
            "admit only the cluster's hosts, or set secureClientPort and no clientPort");
  }

  /** Says why the answer to a word lacks what a check needs. */
  private static Finding unanswered(String check, Server server, String word) {
    if (refuses(server, word)) {
      return unchecked(
          check,
          "the server does not allow the command " + word,
          "add %s to 4lw.commands.whitelist in zoo.cfg and restart the server".formatted(word));
    }
    Answer answer = server.answer(word);
    return unchecked(
        check,
        "the command %s has failed: %s"
            .formatted(word, Objects.requireNonNullElse(answer.failure(), "unknown answer")),
        "repair the server or the connection to it");
  }

  private static boolean refuses(Server server, String word) {
    return server.answer(word).text().contains("not in the whitelist");
  }

  private static boolean isAlone(Server server) {
    return server.answer("srvr").text().contains("Mode: standalone");
  }

  /** Returns a number from the answer to {@code conf}, or null if it is not there. */
  private static @Nullable Long setting(Server server, String name) {
    Matcher line =
        Pattern.compile("(?m)^" + name + "=(-?\\d{1,9})$").matcher(server.answer("conf").text());
    return line.find() ? Long.valueOf(line.group(1)) : null;
  }
}
