package io.pacekeeper.cli.access;

import static io.pacekeeper.cli.advice.Advice.advised;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Who is let in by the commands, and how that is changed, in a cluster of two nodes. */
@Tag("slow")
class AccessCommandTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir static Path folder;
  private static EmbeddedZooKeeper zooKeeper;
  private static HaNode node1;
  private static HaNode node2;
  private static String shop;

  @BeforeAll
  static void startCluster() throws Exception {
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
    shop = file("shop", "shop:secret\n");
    node1 = builder("shop", "node1").credentialsFile(Path.of(shop)).join();
    node2 = builder("shop", "node2").credentialsFile(Path.of(shop)).join();
  }

  @AfterAll
  static void stopCluster() {
    node2.close();
    node1.close();
    zooKeeper.close();
  }

  private static String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static PkCall pk(String... arguments) {
    return pk(Map.of(), arguments);
  }

  private static PkCall pk(Map<String, String> environment, String... arguments) {
    return PkCall.pk(with(environment), arguments);
  }

  private static Map<String, String> with(Map<String, String> environment) {
    Map<String, String> all = new HashMap<>(environment);
    all.put("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString());
    all.put("PACEKEEPER_CLUSTER", all.getOrDefault("PACEKEEPER_CLUSTER", "shop"));
    return all;
  }

  private static PkCall as(String file, String... arguments) {
    return pk(
        Stream.concat(Stream.of(arguments), Stream.of("--credentials-file", file))
            .toArray(String[]::new));
  }

  private static void assertRefused(PkCall call, String refusal) {
    assertThat(call.err()).startsWith("pk: ").contains(refusal).hasLineCount(1);
    assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(call.out()).isEmpty();
  }

  private static ZooKeeperNode.Builder builder(String cluster, String node) {
    return ZooKeeperNode.builder(zooKeeper.connectString())
        .cluster(cluster)
        .node(node)
        .companion(Companion.OFF)
        .startupDelay(Duration.ZERO)
        .resource(Resource.of("ledger", Idle::new).build());
  }

  /** Somebody at a terminal who answers so, one answer after the other. */
  private static PkCall asked(List<String> answers, String... arguments) {
    return PkCall.answering(answers, with(Map.of()), arguments);
  }

  @Test
  void aNodeWarnsOfALineEndInItsPasswordAndPkCanReplaceThatPassword() throws Exception {
    Logger log = (Logger) LoggerFactory.getLogger(ZooKeeperNode.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    log.addAppender(lines);
    log.setLevel(Level.WARN);
    try {
      builder("echoed", "node1").credentials("shop", "old\n".toCharArray()).join().close();
    } finally {
      log.detachAppender(lines);
      log.setLevel(null);
    }
    assertThat(lines.list)
        .anyMatch(line -> line.getFormattedMessage().matches(".*white space.*--exact-password.*"));
    String old = file("echoed", "shop:old\n");
    String next = file("next", "shop2:new\n");
    assertRefused(as(old, "access", "list", "--cluster=echoed"), "no role");

    PkCall grant =
        as(
            old,
            "access",
            "grant",
            "node",
            "shop2",
            "--password-file=" + next,
            "--cluster=echoed",
            "--exact-password");

    assertThat(grant.out()).startsWith("shop2 is now a node");
    assertThat(as(next, "access", "revoke", "shop", "--cluster=echoed").out())
        .startsWith("shop no longer has a role");
  }

  @Test
  void pkSetsNoPasswordThatEndsInWhiteSpace() throws Exception {
    String refusal = "ends in white space";
    String[] grant = {"access", "grant", "observer", "eve", "--credentials-file", shop};
    builder("unlocked", "node1").join().close();

    assertRefused(pk(Map.of("PACEKEEPER_NEW_PASSWORD", "secret\r"), grant), refusal);
    assertRefused(asked(List.of("secret ", "secret "), grant), refusal);
    assertRefused(as(shop, "cluster", "setup", "next", "node1", "--exact-password"), refusal);
    assertRefused(as(shop, "access", "protect", "--cluster=unlocked", "--exact-password"), refusal);
  }

  @Test
  void anEmptyVariableForCredentialsIsRefusedByName() {
    for (String name : List.of("PACEKEEPER_CREDENTIALS", "PACEKEEPER_CREDENTIALS_FILE")) {
      assertRefused(pk(Map.of(name, ""), "status"), name + " ");
    }
  }

  @Test
  void aCarriageReturnFromAScriptIsWarnedOfAndShown() {
    assertThat(as(shop, "resource", "enable", "ledger\r").err())
        .contains("Windows line ends", "ledger\\u000D");
  }

  @Test
  void anOutputThatCannotBeWrittenIsAFailure() throws Exception {
    File full = new File("/dev/full");
    assumeTrue(full.exists(), "this system has no device that is always full");
    ProcessBuilder pk =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Pk.class.getName(),
            "config",
            "show",
            "--credentials-file=" + shop);
    pk.environment().putAll(with(Map.of()));
    Path errors = folder.resolve("errors");

    Process process = pk.redirectOutput(full).redirectError(errors.toFile()).start();

    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(ExitStatus.FAILED);
    assertThat(errors).content().contains("the output is incomplete");
  }

  @Test
  void runningNodesProveThatTheyHoldTheCredentials() {
    PkCall call = as(shop, "host", "auth", "node2", "node1");

    assertThat(call.err()).isEmpty();
    assertThat(call.status()).isEqualTo(ExitStatus.DONE);
    assertThat(call.out()).contains("node1: Authorized\n", "node2: Authorized\n").hasLineCount(2);
  }

  @Test
  @Tag("thorough")
  void whoeverDoesNotAnswerIsNamedBesideThoseWhoDo() {
    PkCall call = as(shop, "host", "auth", "node1", "node9");

    assertThat(call.out()).isEqualTo("node1: Authorized\n");
    assertThat(call.err())
        .startsWith("pk: node9: no JVM with this name was found: start it")
        .hasLineCount(1);
    assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
  }

  @Test
  @Tag("thorough")
  void withoutCredentialsOrWithOthersNothingIsSeenAndNothingChanged() throws Exception {
    String wrong = file("wrong", "shop:guess");
    for (String[] command :
        new String[][] {
          {"status"},
          {"node", "standby", "node1"},
          {"resource", "explain", "ledger"},
          {"access", "list"},
          {"access", "grant", "admin", "eve"},
          {"access", "revoke", "shop"},
          {"access", "protect"},
          {"host", "auth", "node1"},
          {"fence", "history"}
        }) {
      if (!command[0].equals("access") || !command[1].equals("protect")) {
        assertRefused(pk(command), "permission denied for cluster shop");
      } else {
        assertRefused(pk(command), "credentials");
      }
      assertRefused(
          as(wrong, command),
          "the credentials have no role in it: check the user and the password");
    }
    assertThat(as(shop, "access", "list").out()).contains("node      digest:shop\n");
    assertThat(as(shop, "status").out()).doesNotContain("online, standby");
  }

  @Test
  void rolesAreGivenShownHeededAndTaken() throws Exception {
    String anna = file("anna", "anna:sesame");
    String olga = file("olga", "olga:tulip");
    PkCall admin =
        as(
            shop,
            "access",
            "grant",
            "admin",
            "anna",
            "--password-file",
            file("anna-password", "sesame\n"));
    assertThat(admin.err()).isEmpty();
    assertThat(admin.out())
        .startsWith("anna is now an admin; ")
        .endsWith(" access lists rewritten\n")
        .hasLineCount(1);
    PkCall operator =
        pk(
            Map.of("PACEKEEPER_CREDENTIALS", "anna:sesame", "PACEKEEPER_NEW_PASSWORD", "tulip"),
            "access",
            "grant",
            "operator",
            "olga");
    assertThat(operator.out()).startsWith("olga is now an operator; ");
    assertThat(as(anna, "access", "list").out())
        .isEqualTo("node      digest:shop\nadmin     digest:anna\noperator  digest:olga\n");

    assertThat(as(olga, "node", "standby", "node2").status()).isEqualTo(ExitStatus.DONE);
    assertThat(as(olga, "node", "unstandby", "node2").status()).isEqualTo(ExitStatus.DONE);
    assertRefused(as(olga, "access", "list"), "this needs the role admin");
    assertRefused(as(olga, "token", "raise"), "this needs the role admin");
    assertRefused(as(anna, "access", "revoke", "anna"), "let another admin do it");

    assertThat(as(anna, "access", "grant", "observer", "olga").err())
        .startsWith("pk: cannot ask for the new password of olga without a terminal");
    assertThat(
            asked(
                    List.of("anna", "sesame", "tulip", "tulip"),
                    "access",
                    "grant",
                    "observer",
                    "olga",
                    "--ask-credentials")
                .out())
        .startsWith("olga is now an observer; ");
    assertThat(as(olga, "status").status()).isEqualTo(ExitStatus.DONE);
    assertRefused(as(olga, "node", "standby", "node2"), "this needs the role operator");
    assertThat(as(anna, "host", "auth", "node1").out()).isEqualTo("node1: Authorized\n");

    assertThat(as(anna, "access", "revoke", "olga").out())
        .startsWith("olga no longer has a role; ");
    assertThat(as(anna, "access", "revoke", "olga").out())
        .isEqualTo("olga had no role; nothing changed\n");
    assertRefused(as(olga, "status"), "permission denied for cluster shop");
    assertThat(as(shop, "access", "revoke", "anna").status()).isEqualTo(ExitStatus.DONE);
    assertThat(as(shop, "access", "list").out()).isEqualTo("node      digest:shop\n");
  }

  /** Who has another password than the nodes believes what stands where they alone may write. */
  @Test
  @Tag("thorough")
  void anAnswerThatOthersCouldHaveWrittenProvesNothing() throws Exception {
    String berta = file("berta", "berta:sesame");
    as(shop, "access", "grant", "admin", "berta", "--password-file", berta);
    assertThat(as(berta, "host", "auth", "node1").out()).isEqualTo("node1: Authorized\n");
    try (ZooKeeper raw = new ZooKeeper(zooKeeper.connectString(), 10_000, event -> {})) {
      raw.addAuthInfo("digest", "shop:secret".getBytes(UTF_8));
      String answers = "/pacekeeper/shop/answers/node1";
      List<ACL> more = new ArrayList<>(raw.getACL(answers, new Stat()));
      more.add(new ACL(Perms.WRITE, new Id("digest", "eve:hash")));
      raw.setACL(answers, more, -1);
    }

    assertThat(as(berta, "host", "auth", "node1").err())
        .isEqualTo("pk: node1: digest:eve may write answers/node1 without the role node\n");

    String warning = as(berta, "access", "list").out();
    assertThat(warning).endsWith("roles: /pacekeeper/shop/answers/node1; run pk access protect\n");
    assertThat(as(berta, advised("pk access protect", warning)).out())
        .isEqualTo("cluster shop is protected; one access list rewritten\n");
    assertThat(as(berta, "host", "auth", "node1").out()).isEqualTo("node1: Authorized\n");
    assertThat(as(shop, "access", "revoke", "berta").status()).isEqualTo(ExitStatus.DONE);
  }

  @Test
  @Tag("thorough")
  void whatCannotBeUsedAsASecretIsNamedAndChangesNothing() throws Exception {
    assertRefused(as(folder.resolve("missing").toString(), "status"), "no such file");
    assertRefused(
        as(file("two-lines", "shop:a\nshop:b"), "status"), "must contain one line: user:password");
    assertRefused(
        pk(Map.of("PACEKEEPER_CREDENTIALS", "only-a-word"), "status"),
        "PACEKEEPER_CREDENTIALS must contain one line: user:password");
    assertRefused(pk("status", "--ask-credentials"), "cannot ask for credentials");
    assertRefused(
        asked(
            List.of("shop", "secret", "one", "two"),
            "access",
            "grant",
            "admin",
            "eve",
            "--ask-credentials"),
        "the two passwords differ; nothing changed");
    assertRefused(
        as(shop, "access", "grant", "admin", "eve", "--password-file", file("empty", "\n")),
        "the new password of eve must be one line that is not empty");
    assertRefused(as(shop, "access", "grant", "admin", "world:anyone"), "scheme is 'world'");
    PkCall role = as(shop, "access", "grant", "boss", "eve");
    assertThat(role.status()).isEqualTo(ExitStatus.NOT_UNDERSTOOD);
    assertThat(role.err()).contains("unknown role 'boss'; roles: node, admin, operator");
    assertThat(as(shop, "access", "list").out()).doesNotContain("eve");
  }

  @Test
  @Tag("thorough")
  void aJvmWithOtherCredentialsIsToldSo() {
    ZooKeeperNode.Builder wrong =
        builder("shop", "node3")
            .joinTimeout(Duration.ofSeconds(3))
            .credentials("shop", "guess".toCharArray());
    assertThat(catchThrowable(wrong::join))
        .hasMessageStartingWith("node3 could not join: permission denied for cluster shop")
        .hasMessageEndingWith(
            "the credentials have no role in it: check the user and the password");
    ZooKeeperNode.Builder none = builder("shop", "node3").joinTimeout(Duration.ofSeconds(3));
    assertThat(catchThrowable(none::join))
        .hasMessageEndingWith("it is protected, and no credentials were given");
  }

  @Test
  @Tag("thorough")
  void anOpenClusterIsProtectedWhenAllItsNodesHoldTheCredentials() {
    Map<String, String> open = Map.of("PACEKEEPER_CLUSTER", "open");
    Map<String, String> known =
        Map.of("PACEKEEPER_CLUSTER", "open", "PACEKEEPER_CREDENTIALS_FILE", shop);
    HaNode first = builder("open", "node1").join();
    try (HaNode second = builder("open", "node2").credentialsFile(Path.of(shop)).join()) {
      assertThat(pk(open, "access", "list").out()).startsWith("The cluster is open: ");
      assertRefused(pk(open, "host", "auth", "node1"), "is open to everybody");
      assertThat(pk(known, "host", "auth", "node1", "node2"))
          .satisfies(call -> assertThat(call.out()).isEqualTo("node2: Authorized\n"))
          .satisfies(
              call -> assertThat(call.err()).contains("node1: its cluster is not protected"));
      assertRefused(
          pk(known, "access", "protect"),
          "nothing changed, because these nodes would be locked out: node1 (");
      assertThat(pk(open, "status").status()).isEqualTo(ExitStatus.DONE);

      first.close();
      first = builder("open", "node1").credentials("shop", "guess".toCharArray()).join();
      assertThat(pk(known, "host", "auth", "node1").err())
          .isEqualTo("pk: node1: it has a different password for shop\n");
      first.close();
      first = builder("open", "node1").credentialsFile(Path.of(shop)).join();
      PkCall done = pk(known, "access", "protect");

      assertThat(done.err()).isEmpty();
      assertThat(done.out()).startsWith("cluster open is now protected; ");
      assertRefused(pk(open, "status"), "no credentials were given");
      assertThat(pk(known, "access", "protect").out()).isEqualTo("cluster open is protected\n");
      assertThat(pk(known, "access", "list").out()).isEqualTo("node      digest:shop\n");
      assertThat(second.name()).isEqualTo("node2");
      await()
          .atMost(TIMEOUT)
          .until(() -> pk(known, "status").out().contains("ledger  Started node"));
    } finally {
      first.close();
    }
  }

  @Test
  void aJvmThatStillHasTheOldPasswordIsNamedAndNotLockedOut() throws Exception {
    String next = file("shop2", "shop2:tulip");
    Map<String, String> old =
        Map.of("PACEKEEPER_CLUSTER", "change", "PACEKEEPER_CREDENTIALS_FILE", shop);
    Map<String, String> fresh =
        Map.of("PACEKEEPER_CLUSTER", "change", "PACEKEEPER_CREDENTIALS_FILE", next);
    try (HaNode node = builder("change", "node1").credentialsFile(Path.of(shop)).join()) {
      assertThat(pk(old, "access", "grant", "node", "shop2", "--password-file", next).err())
          .isEmpty();

      assertRefused(
          pk(fresh, "host", "auth", node.name()),
          "node1: it has the credentials of shop: restart it with the credentials of shop2");
      assertRefused(pk(fresh, "access", "revoke", "shop"), "would be locked out: node1 (");
    }
    try (HaNode node =
        builder("change", "node1")
            .sessionTimeout(Duration.ofSeconds(6))
            .credentialsFile(Path.of(next))
            .join()) {
      assertThat(pk(fresh, "host", "auth", node.name()).out()).isEqualTo("node1: Authorized\n");
      assertThat(pk(fresh, "access", "revoke", "shop").out()).contains("no longer has a role");

      pk(fresh, "access", "grant", "node", "shop", "--password-file", shop);
      assertThat(pk(old, "access", "revoke", "shop2", "--force").out())
          .contains("no longer has a role");
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(pk(old, "status").out()).containsIgnoringCase("unclean"));

      pk(old, "access", "grant", "node", "shop2", "--password-file", next);
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() ->
              assertThat(pk(old, "status").out())
                  .contains("online")
                  .doesNotContainIgnoringCase("unclean"));
    }
  }

  private static final class Idle implements ResourceAgent {
    @Override
    public void start(Activation activation) {}

    @Override
    public void stop() {}
  }
}
