package io.pacekeeper.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** Kubernetes accepts the manifests. */
class ManifestsTest {
  private static final Path FOLDER = Path.of("../ha-examples/kubernetes");
  private static final Path SHOP = FOLDER.resolve("shop.yaml");
  private static final String SERVERS = "PACEKEEPER_SERVERS";
  private static final String MODELS = "io.kubernetes.client.openapi.models.V1";

  /** Reads everything but times, which no manifest has. */
  private static final Gson GSON =
      new GsonBuilder()
          .registerTypeAdapter(
              OffsetDateTime.class,
              (JsonDeserializer<OffsetDateTime>) (json, type, context) -> null)
          .create();

  private static final Map<String, String> VERSIONS =
      Map.of(
          "ConfigMap",
          "v1",
          "Deployment",
          "apps/v1",
          "PodDisruptionBudget",
          "policy/v1",
          "Role",
          "rbac.authorization.k8s.io/v1",
          "RoleBinding",
          "rbac.authorization.k8s.io/v1",
          "Service",
          "v1",
          "ServiceAccount",
          "v1",
          "StatefulSet",
          "apps/v1");

  /** Refuses unknown fields, missing ones, and wrong types. */
  private static void check(String manifests) throws ReflectiveOperationException {
    for (Object manifest : new Yaml().loadAll(manifests)) {
      JsonElement json = GSON.toJsonTree(manifest);
      String kind = json.getAsJsonObject().get("kind").getAsString();
      assertThat(json.getAsJsonObject().get("apiVersion").getAsString())
          .isEqualTo(VERSIONS.get(kind));
      Class<?> model = Class.forName(MODELS + kind);
      model.getMethod("validateJsonElement", JsonElement.class).invoke(null, json);
      assertThat(GSON.<Object>fromJson(json, model)).isNotNull();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop.yaml", "shop-deployment.yaml", "zookeeper.yaml", "ensemble.yaml"})
  void everyFieldIsOneOfKubernetes(String name) throws Exception {
    check(Files.readString(FOLDER.resolve(name)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop.yaml", "shop-deployment.yaml"})
  void applyingTheManifestsKeepsTheStoreOfARunningShop(String shop) throws Exception {
    List<JsonObject> applied = manifests("zookeeper.yaml", "ensemble.yaml", shop);
    String moved = "ensemble-0.ensemble:2181";

    assertThat(serversOfTheShop(applied, Map.of())).isEqualTo("zookeeper:2181");
    assertThat(serversOfTheShop(applied, Map.of("shop-store", moved))).isEqualTo(moved);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop.yaml", "shop-deployment.yaml"})
  void aNodeReadsTheCredentialsThatTheManualCreates(String shop) throws Exception {
    Matcher created =
        Pattern.compile("create secret generic (\\S+) --from-file=(\\S+)")
            .matcher(Files.readString(Path.of("../docs/kubernetes.md")));
    assertThat(created.find()).isTrue();

    assertThat(FOLDER.resolve(shop))
        .content()
        .containsPattern("name: credentials\\s+secret:\\s+secretName: " + created.group(1) + "\\s")
        .containsPattern("name: credentials\\s+mountPath: /etc/shop\\s")
        .contains("PACEKEEPER_CREDENTIALS_FILE: /etc/shop/" + created.group(2));
  }

  @Test
  void theEnsembleReplacesNothingOfTheSingleServerAndGetsNoneOfItsRequests() throws Exception {
    assertThat(manifests("zookeeper.yaml", "ensemble.yaml"))
        .extracting(one -> one.get("kind") + " " + name(one))
        .doesNotHaveDuplicates();
    assertThat(FOLDER.resolve("ensemble.yaml")).content().doesNotContain("app: zookeeper");
    assertThat(FOLDER.resolve("zookeeper.yaml")).content().doesNotContain("replicas", "ZOO_");
  }

  /** A drain waits only for readiness, and so does an update in older versions of Kubernetes. */
  @ParameterizedTest
  @ValueSource(strings = {"minReadySeconds", "initialDelaySeconds"})
  void theNextServerEndsOnlyWhenTheCachesHaveForgottenTheOldAddress(String wait) throws Exception {
    int inDns = 30;
    int inAJvm = 30;

    assertThat(number(wait + ": (\\d+)", FOLDER.resolve("ensemble.yaml")))
        .isGreaterThanOrEqualTo(inDns + inAJvm);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop.yaml", "shop-deployment.yaml", "zookeeper.yaml", "ensemble.yaml"})
  void everyContainerRequestsProcessorTime(String name) throws Exception {
    assertThat(manifests(name))
        .filteredOn(one -> one.has("spec") && at(one, "spec").has("template"))
        .flatMap(one -> at(one, "spec", "template", "spec").getAsJsonArray("containers").asList())
        .isNotEmpty()
        .allMatch(one -> at(one.getAsJsonObject(), "resources", "requests").has("cpu"));
  }

  /** As in Kubernetes, the last source of a variable wins, and {@code env} comes last. */
  private static String serversOfTheShop(List<JsonObject> applied, Map<String, String> created) {
    Map<String, String> byConfigMap = new HashMap<>(created);
    JsonObject shop = null;
    for (JsonObject one : applied) {
      if (one.has("data") && at(one, "data").has(SERVERS)) {
        byConfigMap.put(name(one), at(one, "data").get(SERVERS).getAsString());
      } else if (name(one).equals("shop") && one.has("spec") && at(one, "spec").has("template")) {
        shop =
            at(one, "spec", "template", "spec")
                .getAsJsonArray("containers")
                .get(0)
                .getAsJsonObject();
      }
    }
    assertThat(shop.get("env").toString()).doesNotContain(SERVERS);
    String servers = "";
    for (JsonElement source : shop.getAsJsonArray("envFrom")) {
      JsonObject reference = at(source.getAsJsonObject(), "configMapRef");
      String name = reference.get("name").getAsString();
      assertThat(byConfigMap.containsKey(name) || reference.has("optional")).as(name).isTrue();
      servers = byConfigMap.getOrDefault(name, servers);
    }
    return servers;
  }

  private static List<JsonObject> manifests(String... files) throws IOException {
    List<JsonObject> all = new ArrayList<>();
    for (String file : files) {
      for (Object manifest : new Yaml().loadAll(Files.readString(FOLDER.resolve(file)))) {
        all.add(GSON.toJsonTree(manifest).getAsJsonObject());
      }
    }
    return all;
  }

  private static String name(JsonObject manifest) {
    return at(manifest, "metadata").get("name").getAsString();
  }

  private static JsonObject at(JsonObject object, String... path) {
    JsonObject found = object;
    for (String name : path) {
      found = found.getAsJsonObject(name);
    }
    return found;
  }

  @Test
  void aMisspeltFieldIsFound() throws Exception {
    String misspelt =
        Files.readString(SHOP).replace("terminationGracePeriodSeconds", "gracePeriodSeconds");

    assertThatThrownBy(() -> check(misspelt))
        .isInstanceOf(InvocationTargetException.class)
        .cause()
        .hasMessageContaining("The field `gracePeriodSeconds`")
        .hasMessageContaining("`V1PodSpec`");
  }

  @Test
  void aWrongTypeIsFound() throws Exception {
    String wrong = Files.readString(SHOP).replace("replicas: 3", "replicas: three");

    assertThatThrownBy(() -> check(wrong)).hasMessageContainingAll("three", "spec.replicas");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop.yaml", "shop-deployment.yaml"})
  void kubernetesWaitsLongerThanANodeMayNeedToLeave(String name) throws Exception {
    Path file = FOLDER.resolve(name);
    int advised =
        number("With the defaults, (\\d+) s is enough", Path.of("../docs/configuration.md"));
    Duration stop =
        Job.fixedRate("report", Duration.ofDays(1), run -> {})
            .build()
            .definition()
            .stop()
            .timeout();
    NodeOptions node = NodeOptions.DEFAULTS;
    Duration close =
        node.timing()
            .drainTimeout()
            .plus(node.lease().length())
            .plus(stop.multipliedBy(2))
            .plusSeconds(5);
    int preStop = number("preStop:\\s+sleep:\\s+seconds: (\\d+)", file);

    assertThat(number("terminationGracePeriodSeconds: (\\d+)", file)).isEqualTo(advised);
    assertThat(Duration.ofSeconds(advised)).isGreaterThan(close.plusSeconds(preStop));
  }

  @Test
  void thePatchForAnImageWithoutAShellFitsADeployment() throws Exception {
    String patch = Files.readString(FOLDER.resolve("without-shell.yaml"));

    check(patch + "  selector: {}\napiVersion: apps/v1\nkind: Deployment\n");
  }

  private static int number(String pattern, Path file) throws IOException {
    Matcher matcher = Pattern.compile(pattern).matcher(Files.readString(file));
    assertThat(matcher.find()).as(pattern).isTrue();
    return Integer.parseInt(matcher.group(1));
  }
}
