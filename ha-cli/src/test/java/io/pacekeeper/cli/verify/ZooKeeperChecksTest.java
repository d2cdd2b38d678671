package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.verify.Finding.Result.MANUAL;
import static io.pacekeeper.cli.verify.Finding.Result.OK;
import static io.pacekeeper.cli.verify.Finding.Result.PROBLEM;
import static io.pacekeeper.cli.verify.Finding.Result.UNCHECKED;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.cli.verify.Finding.Result;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.zookeeper.connection.AnonymousRead;
import io.pacekeeper.zookeeper.connection.EnsembleAnswers;
import io.pacekeeper.zookeeper.connection.EnsembleAnswers.Answer;
import io.pacekeeper.zookeeper.connection.EnsembleAnswers.Server;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers have the form that ZooKeeper 3.9.5 gives them. */
class ZooKeeperChecksTest {
  private static final String CONF =
      """
      clientPort=2181
      secureClientPort=-1
      tickTime=2000
      maxClientCnxns=60
      minSessionTimeout=4000
      maxSessionTimeout=40000
      serverId=%s
      initLimit=10
      syncLimit=2
      membership:\s
      """;

  private final List<Server> servers = new ArrayList<>(List.of(server(1), server(2), server(3)));
  private final List<Member> members = new ArrayList<>(List.of(member("node1", "host1", 20)));
  private Answer membership = membership("zk1 zk2 zk3");
  private boolean tls;

  @ParameterizedTest
  @CsvSource({
    "zk1 zk2 zk3, OK",
    "zk1 zk2 zk3 zk4 zk5, OK",
    "[2001:db8:0:0:0:0:0:1] [2001:db8:0:0:0:0:0:2] [2001:db8:0:0:0:0:0:3], OK",
    "zk1 zk2 zk3 observer, OK",
    "zk1, PROBLEM",
    "zk1 zk2 observer, PROBLEM",
    "zk1 zk2 zk3 zk4, PROBLEM",
    "zk1 zk1 zk3, PROBLEM",
    "127.0.0.1 127.0.0.2 127.0.0.3, PROBLEM"
  })
  void anOddNumberOfThreeOrMoreServersVotesOnDifferentHosts(String hosts, Result result) {
    membership = membership(hosts);
    assertThat(results("servers")).startsWith(result);
  }

  @Test
  void theSettingsOfTheServersCountMoreThanAnOldList() {
    membership = membership("zk1 zk1 zk1");
    for (int i = 0; i < 3; i++) {
      String hosts = "zk1 zk2 zk3".replace("zk" + (i + 1), "0.0.0.0");
      answer(i, "conf", CONF.formatted(i + 1) + membership(hosts).text());
    }
    assertThat(findings("servers")).singleElement().asString().contains("OK", "zk1, zk2, zk3");

    answer(2, "conf", CONF.formatted(3) + membership("zk1 zk2 zk4").text());
    assertThat(results("servers")).containsExactly(PROBLEM);

    answer(2, "conf", CONF.formatted(3) + membership("zk1 zk2 zk3 zk4 zk5").text());
    assertThat(results("servers")).startsWith(PROBLEM);
  }

  @Test
  void aSingleServerIsAProblemEvenWithTheDataOfAnEnsemble() {
    servers.subList(1, 3).clear();
    answer(0, "srvr", "Zookeeper version: 3.9.5\nMode: standalone\n");
    assertThat(results("servers")).containsExactly(PROBLEM);
    assertThat(results("sync-limit")).containsExactly(UNCHECKED);
  }

  @Test
  void anUnreadableMembershipIsNotTakenForASingleServer() {
    membership = new Answer("", "ZooKeeper answers NOAUTH");
    assertThat(results("servers")).containsExactly(UNCHECKED);
    assertThat(findings("servers").get(0).text()).endsWith("NOAUTH");
  }

  @Test
  void serversThatWereNotAskedAreNotChecked() {
    assertThat(results("servers")).containsExactly(OK);

    servers.set(2, new Server("another-name-of-zk1:2181", servers.get(0).answers()));

    assertThat(results("servers")).containsExactly(OK, UNCHECKED);
    assertThat(findings("servers").get(1).text()).contains("only 2 of the 3 servers");
  }

  @Test
  void witnessesCarryAShortLeaseThroughAnElection() {
    Witnesses witnesses =
        new Witnesses(
            Duration.ofMinutes(15), Map.of("node2", "run"), Set.of(), Machine.UNKNOWN, "");
    members.set(
        0, new Member("node1", members.get(0).document(), Duration.ofSeconds(3), witnesses));
    set(0, "syncLimit", 5);

    assertThat(results("sync-limit")).containsOnly(OK);
  }

  /** The rows of "When a server freezes" in docs/zookeeper.md, and one tick more. */
  @ParameterizedTest
  @CsvSource({
    "10, 1, PROBLEM",
    "20, 5, OK",
    "20, 6, PROBLEM",
    "30, 10, OK",
    "30, 11, PROBLEM",
    "60, 25, OK",
    "60, 26, PROBLEM"
  })
  void aSilentLeaderIsGivenUpInTimeForTheShortestLease(int lease, int seconds, Result result) {
    members.clear();
    members.addAll(List.of(member("node1", "host1", 90), member("node2", "host2", lease)));
    set(0, "tickTime", 1000);
    set(0, "syncLimit", seconds);
    assertThat(results("sync-limit")).startsWith(result);
  }

  @Test
  void theSampleConfigurationOfOneServerGetsBothRemedies() {
    set(1, "syncLimit", 5);

    assertThat(results("sync-limit")).containsExactly(OK, PROBLEM, OK);
    assertThat(findings("sync-limit").get(1).subjects()).containsExactly("zk2:2181");
    assertThat(findings("sync-limit").get(1).remedy())
        .isEqualTo("set syncLimit=2, or give the nodes a lease of 30s or longer");
  }

  @Test
  void settingsThatCannotBeReadAreNotCheckedAndTheReasonIsNamed() {
    answer(0, "conf", "conf is not executed because it is not in the whitelist.\n");
    servers.get(1).answers().put("conf", new Answer("", "connection refused"));
    answer(2, "conf", "HTTP/1.1 400 Bad Request\n");

    assertThat(results("sync-limit")).containsExactly(UNCHECKED, UNCHECKED, UNCHECKED);
    assertThat(results("connections")).containsExactly(UNCHECKED, UNCHECKED, UNCHECKED);
    assertThat(findings("sync-limit").get(0).remedy()).contains("conf to 4lw.commands.whitelist");
    assertThat(findings("sync-limit").get(1).text()).endsWith("connection refused");
    assertThat(results("tls")).startsWith(MANUAL, UNCHECKED);
    assertThat(results("servers")).as("all were asked").containsExactly(OK);
  }

  @Test
  void withoutNodesThereIsNothingToCompareWith() {
    members.clear();
    assertThat(results("sync-limit")).containsOnly(UNCHECKED);
    assertThat(results("connections")).containsOnly(UNCHECKED);
  }

  @Test
  void theFullestHostNeedsTwoConnectionsForEachNodeAndOneMore() {
    members.addAll(List.of(member("node2", "host1", 20), member("node3", "host2", 20)));
    set(0, "maxClientCnxns", 4);
    set(1, "maxClientCnxns", 5);
    set(2, "maxClientCnxns", 0);
    assertThat(results("connections")).containsExactly(PROBLEM, OK, OK);
  }

  @Test
  void onlyAServerWithoutAPlainPortNeedsNoFirewall() {
    set(0, "clientPort", -1);
    answer(2, "conf", "conf is not executed because it is not in the whitelist.\n");
    assertThat(results("tls")).containsOnly(MANUAL);
    tls = true;
    assertThat(results("tls")).containsExactly(OK, MANUAL, UNCHECKED);
  }

  private static Answer membership(String hosts) {
    StringBuilder text = new StringBuilder();
    int id = 0;
    for (String host : hosts.split(" ", -1)) {
      String type = host.equals("observer") ? "observer" : "participant";
      text.append("server.%s=%s:2888:3888:%s;0.0.0.0:2181\n".formatted(++id, host, type));
    }
    return new Answer(text + "version=0", null);
  }

  private static Server server(int id) {
    Map<String, Answer> answers = new HashMap<>();
    answers.put("srvr", new Answer("Zookeeper version: 3.9.5\nMode: follower\n", null));
    answers.put("conf", new Answer(CONF.formatted(id), null));
    return new Server("zk" + id + ":2181", answers);
  }

  private static Member member(String name, String host, int leaseSeconds) {
    MemberDocument document =
        new MemberDocument("run", host, 2, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>());
    return new Member(name, document, Duration.ofSeconds(leaseSeconds), Witnesses.NONE);
  }

  private void answer(int server, String word, String text) {
    servers.get(server).answers().put(word, new Answer(text, null));
  }

  private void set(int server, String setting, int value) {
    String conf = servers.get(server).answer("conf").text();
    answer(server, "conf", conf.replaceFirst(setting + "=.*", setting + "=" + value));
  }

  private List<Result> results(String check) {
    return findings(check).stream().map(Finding::result).toList();
  }

  private List<Finding> findings(String check) {
    return new ZooKeeperChecks(new EnsembleAnswers(tls, membership, servers), members)
        .findings().stream().filter(finding -> finding.check().equals(check)).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "REFUSED, OK",
    "ALLOWED, PROBLEM",
    "ALLOWED_WITH_CERTIFICATE, MANUAL",
    "UNANSWERED, UNCHECKED"
  })
  void aClusterIsProtectedOnlyIfEveryServerRefusesAStranger(
      AnonymousRead second, Finding.Result result) {
    assertThat(ZooKeeperChecks.credentials(Map.of("a:1", AnonymousRead.REFUSED, "b:1", second)))
        .extracting(Finding::result)
        .containsExactly(result);
  }
}
