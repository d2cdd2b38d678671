package io.pacekeeper.store.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.api.status.Diagnosis;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes a status, an explanation or a history as JSON, in the form that {@code pk} prints and the
 * web page reads. Each component of a record is a field, also if it is null, so a new component
 * needs no edit here. Times are ISO 8601, and constants are in lower case.
 *
 * <p>The actuator does not use this form. It returns the records to Spring, which writes them with
 * the application's own mapper and settings, and programs rely on what that gives: constants in
 * upper case, and the {@code details} of a node as an object of their own.
 *
 * <p>This class loads Jackson's {@code ObjectMapper}, which is slow to start and too large for a
 * companion. So the stored documents and the text that {@code pk} prints must not depend on it.
 */
@ToolApi
public final class StatusJson {
  private static final ObjectWriter WRITER =
      JsonMapper.builder()
          // A method such as isBlocked() is no field.
          .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
          .addModule(
              new SimpleModule()
                  .addSerializer(Instant.class, ToStringSerializer.instance)
                  .addSerializer(Enum.class, new StdDelegatingSerializer(new LowerCase())))
          .addMixIn(ClusterStatus.class, StatusForm.class)
          .addMixIn(ClusterStatus.NodeStatus.class, NodeForm.class)
          .addMixIn(ClusterStatus.Activity.class, ActivityForm.class)
          .addMixIn(Explanation.class, ExplanationForm.class)
          .addMixIn(Explanation.NodeCase.class, VerdictForm.class)
          .addMixIn(Explanation.Promotion.class, PromotionForm.class)
          .addMixIn(Warning.class, WarningForm.class)
          .addMixIn(InstanceCount.class, CountForm.class)
          .addMixIn(Explanation.Term.class, ScoreForm.class)
          .build()
          .writer();

  private StatusJson() {}

  /** Returns a record or a JSON tree on one line. */
  public static String line(Object value) {
    return write(WRITER, value);
  }

  /** Returns a record or a JSON tree on as many lines as are readable. */
  public static String pretty(Object value) {
    return write(WRITER.withDefaultPrettyPrinter(), value);
  }

  private static String write(ObjectWriter writer, Object value) {
    try {
      return writer.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  // Where the released form differs from the records. Fields without a given place come last.

  @JsonPropertyOrder({
    "stack",
    "health",
    "diagnosis",
    "problems",
    "dc",
    "lastUpdated",
    "lastChange",
    "resourcesConfigured",
    "maintenanceMode",
    "maintenanceClaims",
    "stopAllResources",
    "nodes",
    "resources",
    "instances"
  })
  interface StatusForm {
    @JsonProperty
    ClusterStatus.Health health();

    @JsonProperty
    @JsonSerialize(converter = OrNull.class)
    Optional<Diagnosis> diagnosis();

    @JsonProperty
    List<String> problems();
  }

  interface NodeForm {
    @JsonUnwrapped
    ClusterStatus.NodeDetails details();
  }

  @JsonPropertyOrder({"node", "phase", "role"})
  interface ActivityForm {
    @JsonProperty
    String fencingTokenText();
  }

  @JsonPropertyOrder({"resource", "assignedTo", "summary", "remedy"})
  interface ExplanationForm {}

  @JsonPropertyOrder({"node", "score", "verdict", "remedy"})
  interface VerdictForm extends ScoreForm {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    Explanation.@Nullable Promotion promotion();
  }

  @JsonIgnoreProperties("obstacle")
  @JsonPropertyOrder({"score", "verdict", "remedy"})
  interface PromotionForm extends VerdictForm {}

  @JsonIgnoreProperties({"cause", "remedy", "heldBack"})
  interface WarningForm {}

  @JsonIgnoreProperties("cause")
  interface CountForm {}

  interface ScoreForm {
    @JsonSerialize(converter = ScoreText.class)
    int score();
  }

  static final class OrNull extends StdConverter<Optional<Diagnosis>, @Nullable Diagnosis> {
    @Override
    public @Nullable Diagnosis convert(Optional<Diagnosis> diagnosis) {
      return diagnosis.orElse(null);
    }
  }

  static final class ScoreText extends StdConverter<Integer, String> {
    @Override
    public String convert(Integer score) {
      return Score.format(score);
    }
  }

  /** Jackson's own feature for this depends on the default locale. */
  private static final class LowerCase extends StdConverter<Enum<?>, String> {
    @Override
    public String convert(Enum<?> constant) {
      return constant.name().toLowerCase(Locale.ROOT);
    }
  }
}
