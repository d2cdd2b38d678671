package io.pacekeeper.examples;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A complete fencing device, which cuts the power of a host through its management board (BMC),
 * using the Redfish protocol. Set each node's fencing port to the Redfish URL of its host on that
 * board. The JVM must trust the certificates of the boards. For a reboot, the cluster calls {@link
 * #off} and then {@link #on}.
 */
public final class RedfishDevice implements FencingDevice {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Set<Integer> REDIRECTS = Set.of(301, 302, 307, 308);
  private static final int MAX_REDIRECTS = 5;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String authorization;

  /**
   * Takes the login as {@code user:password}. A read-only one passes the monitor, but cannot fence.
   */
  public RedfishDevice(String login) {
    authorization =
        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * An accepted request proves nothing, so this waits until the board reports no power. The cluster
   * interrupts it at its timeout, and takes any exception as a failure.
   */
  @Override
  public FencingResult off(FencingTarget host) throws IOException, InterruptedException {
    if (status(host) != PowerState.OFF) {
      post(host, resetAction(host), "{\"ResetType\": \"ForceOff\"}");
    }
    while (status(host) != PowerState.OFF) {
      Thread.sleep(200);
    }
    return FencingResult.succeeded();
  }

  /**
   * Switches the host on. It first waits for a definite power state, because after a timeout of
   * {@link #off} the host may still be powering down.
   */
  @Override
  public FencingResult on(FencingTarget host) throws IOException, InterruptedException {
    while (status(host) == PowerState.UNKNOWN) {
      Thread.sleep(200);
    }
    if (status(host) != PowerState.ON) {
      post(host, resetAction(host), "{\"ResetType\": \"On\"}");
    }
    while (status(host) != PowerState.ON) {
      Thread.sleep(200);
    }
    return FencingResult.succeeded();
  }

  @Override
  public PowerState status(FencingTarget host) throws IOException, InterruptedException {
    return switch (system(host).path("PowerState").asString("")) {
      case "Off" -> PowerState.OFF;
      case "On" -> PowerState.ON;
      default -> PowerState.UNKNOWN; // A host that is "PoweringOff" may still run.
    };
  }

  @Override
  public boolean monitorsEachHost() {
    return true;
  }

  /** Finds a wrong address or password, or a missing action, before a host is lost. */
  @Override
  public FencingResult monitor(FencingTarget host) throws IOException, InterruptedException {
    resetAction(host);
    return status(host) == PowerState.UNKNOWN
        ? FencingResult.failed(host.port() + " reports neither On nor Off")
        : FencingResult.succeeded();
  }

  /** Each board announces its own address. Only the path counts, so the login stays with it. */
  private URI resetAction(FencingTarget host) throws IOException, InterruptedException {
    String target = system(host).at("/Actions/#ComputerSystem.Reset/target").asString("");
    if (target.isEmpty()) {
      throw new IOException(host.port() + " has no reset action: give the address of a system");
    }
    URI system = URI.create(host.port());
    return URI.create(
        system.getScheme()
            + "://"
            + system.getRawAuthority()
            + system.resolve(target).getRawPath());
  }

  private JsonNode system(FencingTarget host) throws IOException, InterruptedException {
    try {
      return JSON.readTree(send(request(host, URI.create(host.port()))));
    } catch (JacksonException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private void post(FencingTarget host, URI address, String json)
      throws IOException, InterruptedException {
    send(
        request(host, address)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json)));
  }

  private HttpRequest.Builder request(FencingTarget host, URI address) {
    return HttpRequest.newBuilder(address)
        .header("Authorization", authorization)
        .timeout(host.timeout());
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    // HttpClient would follow a redirect to any host, and turn a POST into a GET at 301 and 302.
    for (int i = 0; i < MAX_REDIRECTS && REDIRECTS.contains(response.statusCode()); i++) {
      response = http.send(request.uri(redirect(response)).build(), BodyHandlers.ofString());
    }
    if (response.statusCode() / 100 != 2) {
      String status = response.uri() + " answers with status " + response.statusCode();
      String reason = reason(response.body());
      throw new IOException(reason.isEmpty() ? status : status + ": " + reason);
    }
    return response.body();
  }

  /** Another board must not get the login, and its power state says nothing about this host. */
  private static URI redirect(HttpResponse<?> response) throws IOException {
    URI from = response.uri();
    URI to = response.headers().firstValue("Location").map(from::resolve).orElse(from);
    if (!origin(to).equalsIgnoreCase(origin(from))) {
      throw new IOException(
          from + " redirects to " + to + ": if that is the host's board, give that address");
    }
    return to;
  }

  private static String origin(URI address) {
    int standard = "https".equalsIgnoreCase(address.getScheme()) ? 443 : 80;
    int port = address.getPort() < 0 ? standard : address.getPort();
    return address.getScheme() + "://" + address.getHost() + ":" + port;
  }

  /**
   * Extracts the most specific message from a Redfish error. The cluster keeps only 300 characters
   * of a reason, and the body often begins with a generic message.
   */
  private static String reason(String body) {
    try {
      JsonNode error = JSON.readTree(body).path("error");
      JsonNode first = error.path("@Message.ExtendedInfo").path(0);
      return Stream.of(first.path("Message"), first.path("MessageId"), error.path("message"))
          .filter(JsonNode::isString)
          .map(JsonNode::asString)
          .findFirst()
          .orElse(body.strip());
    } catch (JacksonException notJson) {
      return body.strip();
    }
  }

  /** Any node may have to call the device, so every node registers it, with all hosts. */
  static void register(NodeBuilder<?> node, String login, List<String> systems) {
    FencingDeviceDefinition.Builder boards =
        FencingDeviceDefinition.builder("redfish").timeout(Duration.ofSeconds(20));
    for (int i = 0; i < systems.size(); i++) {
      boards.host("node" + (i + 1), systems.get(i));
    }
    node.fencingDevice(boards.build(), new RedfishDevice(login));
  }

  /**
   * Arguments: ZooKeeper servers, node name, a file with {@code user:password}, and the systems of
   * node1, node2 and so on: {@code localhost:2181 node1 login https://board1/redfish/v1/Systems/1
   * https://board2/redfish/v1/Systems/1}.
   */
  public static void main(String[] args) throws IOException {
    ZooKeeperNode.Builder builder =
        ZooKeeperNode.builder(args[0])
            .cluster("shop")
            .node(args[1])
            // The default would leave a board only about 5 s until the lease ends.
            .sessionTimeout(Duration.ofSeconds(6))
            .resource(Resource.whileOpen("ledger", activation -> () -> {}).build());
    // Some editors begin a file with a byte order mark.
    String login = Files.readString(Path.of(args[2])).replace("\uFEFF", "").strip();
    register(builder, login, List.of(args).subList(3, args.length));
    try (HaNode node = builder.join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
