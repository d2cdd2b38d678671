package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Changes over HTTP, on a real application. The starters of both versions of Spring Boot run this.
 */
@Timeout(120)
@Tag("slow")
class AdminEndpointTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String USER_HEADER = "X-User";

  private static EmbeddedZooKeeper server;
  private static ConfigurableApplicationContext context;
  private static HaNode node;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    Resource ledger() {
      return Resource.whileOpen("ledger", activation -> () -> {}).build();
    }

    @Bean
    Resource replica() {
      return Resource.of("replica", Replica::new).promotable(clone -> {}).build();
    }

    @Bean
    Resource report() {
      return Job.fixedRate(
              "report",
              Duration.ofDays(1),
              run -> {
                if (run.attempt() < 3) {
                  throw new IOException("no disk");
                }
              })
          .build();
    }

    /** Stands for Spring Security, which sets the principal of a request in the same way. */
    @Bean
    Filter login() {
      return (request, response, chain) ->
          chain.doFilter(
              new HttpServletRequestWrapper((HttpServletRequest) request) {
                @Override
                public @Nullable Principal getUserPrincipal() {
                  String user = getHeader(USER_HEADER);
                  return user == null ? null : () -> user;
                }
              },
              response);
    }
  }

  private static final class Replica implements ResourceAgent {
    @Override
    public void start(Activation activation) {}

    @Override
    public void promote(Activation activation) {}

    @Override
    public void demote() {}

    @Override
    public void stop() {}
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    server = new EmbeddedZooKeeper(folder);
    server.start();
    context =
        new SpringApplicationBuilder(Application.class)
            .run(
                "--server.port=0",
                "--pacekeeper.servers=" + server.connectString(),
                "--pacekeeper.node=node1",
                "--pacekeeper.companion=off",
                "--pacekeeper.startup-delay=0s",
                "--management.endpoints.web.exposure.include=pacekeeper,pacekeeperadmin",
                "--management.endpoint.pacekeeperadmin.access=unrestricted");
    node = context.getBean(HaNode.class);
    await().atMost(Duration.ofMinutes(1)).until(() -> node.isActive("ledger"));
  }

  @AfterAll
  static void stop() {
    context.close();
    server.close();
  }

  @Test
  void aGetPreviewsAndChangesNothing() throws Exception {
    assertThat(send(request("?verb=disable&resource=ledger")))
        .startsWith("200 {\"preview\":[")
        .containsIgnoringCase("stop");
    assertThat(node.status().resources().get(0).stoppedClaims()).isEmpty();
  }

  @Test
  void aPostChangesTheClusterInTheNameOfTheUser() throws Exception {
    String disable =
        "{'verb':'disable','resource':'ledger','reason':'audit','lasting':'1h','wait':'30s'}";

    assertThat(send(post(disable).header(USER_HEADER, "ann"))).contains("\"changed\":true");

    assertThat(node.isActive("ledger")).isFalse();
    assertThat(node.status().resources().get(0).stoppedClaims())
        .singleElement()
        .satisfies(claim -> {
          assertThat(claim.owner() + ": " + claim.reason()).isEqualTo("ann: audit");
          assertThat(claim.until()).isNotNull();
        });
    assertThat(send(post("{'verb':'enable','resource':'ledger','everybody':true,'wait':'30s'}")))
        .startsWith("200 ");
    assertThat(node.isActive("ledger")).isTrue();
  }

  @Test
  void aSwitchoverTakesANodeAndTheOptionsOfAMove() throws Exception {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> send(post("{'verb':'switchover','resource':'replica','node':'node1'}")),
            answer -> answer.contains("already promoted on node1"));

    assertThat(send(post("{'verb':'switchover','resource':'replica'}")))
        .startsWith("409 ")
        .contains("cannot be promoted on any node but node1");
    String sticky =
        "{'verb':'switchover','resource':'replica','node':'node1','sticky':true,'lasting':'1h'}";
    assertThat(send(post(sticky)))
        .startsWith("200 ")
        .contains("cli-prefer-replica keeps it there until")
        .doesNotContain("pk resource clear");
  }

  @Test
  void theOpenDueTimeOfAJobIsShownAndRun() throws Exception {
    HttpRequest.Builder history = actuator("pacekeeper/report/history");
    String shown =
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> send(history), answer -> answer.contains("\"openCount\":1"));
    assertThat(shown).contains("\"causes\":[\"java.io.IOException: no disk\"]");
    String due = shown.replaceAll(".*\"first\":\"(.*?)\".*", "$1");

    assertThat(send(post("{'verb':'runJob','resource':'report','open':true,'wait':'30s'}")))
        .startsWith("503 ")
        .contains("no disk");
    assertThat(send(post("{'verb':'runJob','resource':'report','due':'" + due + "','wait':'30s'}")))
        .startsWith("200 ")
        .contains("attempt 3: succeeded");

    assertThat(send(history)).contains("\"openCount\":0");
    assertThat(send(actuator("pacekeeper/ledger/history"))).startsWith("404 ");
  }

  @Test
  void aUserCannotNameAnotherAuthor() throws Exception {
    assertThat(send(post("{'verb':'cleanupAll','author':'bob'}").header(USER_HEADER, "ann")))
        .startsWith("400 ")
        .contains("leave out the parameter author");
  }

  @Test
  void usersWithLongNamesThatBeginAlikeAreDifferentOwners() throws Exception {
    String unit = "OU=" + "a".repeat(99);
    String disable = "{'verb':'disable','resource':'ledger'}";

    assertThat(send(post(disable).header(USER_HEADER, unit + ",CN=ann"))).startsWith("200 ");
    assertThat(send(post(disable).header(USER_HEADER, unit + ",CN=bob"))).startsWith("200 ");

    assertThat(node.status().resources().get(0).stoppedClaims()).hasSize(2);
    assertThat(send(post("{'verb':'enable','resource':'ledger','everybody':true,'wait':'30s'}")))
        .startsWith("200 ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'verb':'move','resource':'ledger','nod':'node2'}        | 400 | not take the parameter nod
          {'verb':'move','resource':'ledger','lasting':'1h'}       | 400 | not take the parameter lasting
          {'verb':'move','resource':'ledger','sticky':'yes'}       | 400 | must be true or false
          {'verb':'move','resource':'ledger','node':null}          | 400 | must have exactly one value
          {'verb':'enable','resource':'ledger','everybody':true,'owner':'ann'} | 400 | parameter owner
          {'verb':'standby','node':'node1','wait':'soon'}          | 400 | parameter wait is invalid
          {'verb':'standby'}                                       | 400 | parameter node is missing
          {'verb':'rebalance','maxMoves':-1}                       | 400 | must be a whole number
          {'verb':'runJob','resource':'report','due':'noon'}       | 400 | must be a time
          {'verb':'runJob','resource':'report','due':'2026-03-01T02:00:00Z','open':true} | 400 | either
          {'verb':'fence','node':'node1'}                          | 400 | unknown verb
          {'verb':'restart','resource':'ledgr'}                    | 404 | ledger
          {'verb':'move','resource':'ledger'}                      | 409 | ledger
          """)
  void aWrongRequestIsRefusedAndChangesNothing(String body, int status, String problem)
      throws Exception {
    ClusterStatus.Change before = node.status().lastChange();

    assertThat(send(post(body))).startsWith(status + " {\"problem\":").contains(problem);
    assertThat(node.status().lastChange()).isEqualTo(before);
  }

  @Test
  void aFormOfAnotherWebSiteCannotMakeAChange() throws Exception {
    HttpRequest.Builder form =
        request("?verb=standby&node=node1").POST(HttpRequest.BodyPublishers.noBody());

    assertThat(send(form)).startsWith("415 ");
    assertThat(send(form.header("Content-Type", "text/plain"))).startsWith("415 ");
  }

  @Test
  void everyChangeOfClusterAdminIsAVerb() throws Exception {
    for (Method method : ClusterAdmin.class.getMethods()) {
      if (Change.class.isAssignableFrom(method.getReturnType())) {
        assertThat(send(request("?verb=" + method.getName()))).doesNotContain("unknown verb");
      }
    }
  }

  @Test
  void tooManyRequestsAtOnceAreRefused() {
    // Each request makes the next one before it ends.
    List<Integer> statuses = new ArrayList<>();
    AtomicReference<AdminEndpoint> endpoint = new AtomicReference<>();
    Runnable call =
        () -> statuses.add(endpoint.get().preview(SecurityContext.NONE, Map.of()).getStatus());
    InvocationHandler busy =
        (proxy, method, arguments) -> {
          call.run();
          throw new IllegalStateException("the node is not started");
        };
    endpoint.set(
        new AdminEndpoint(
            (HaNode)
                Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {HaNode.class}, busy)));

    call.run();
    call.run();

    assertThat(statuses).hasSize(18).startsWith(429, 503).filteredOn(one -> one == 429).hasSize(2);
  }

  @Test
  void openingAllEndpointsDoesNotTurnItOn() {
    new WebApplicationContextRunner()
        .withUserConfiguration(PacekeeperAutoConfiguration.Actuator.class)
        .withBean(HaNode.class, () -> node, bean -> bean.setDestroyMethodName(""))
        .withPropertyValues(
            "management.endpoints.web.exposure.include=*",
            "management.endpoints.access.default=UNRESTRICTED")
        .run(all ->
            assertThat(all)
                .hasSingleBean(PacekeeperEndpoint.class)
                .doesNotHaveBean(AdminEndpoint.class));
  }

  private static HttpRequest.Builder post(String json) {
    return request("")
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
  }

  private static HttpRequest.Builder request(String query) {
    return actuator("pacekeeperadmin" + query);
  }

  private static HttpRequest.Builder actuator(String path) {
    String port = context.getEnvironment().getProperty("local.server.port");
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + path));
  }

  private static String send(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> answer = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body();
  }
}
