package io.pacekeeper.benchmarks.days;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What an instance has logged at the level WARN or ERROR: the message and the stack trace. */
record Warning(Instant time, String text) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Reads logs in the format {@code logstash} of Spring Boot, which may still grow. */
  static List<Warning> readAll(List<Path> logs) throws IOException {
    List<Warning> all = new ArrayList<>();
    for (Path log : logs) {
      String text = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
      for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
        JsonNode event = JSON.readTree(line);
        if (Set.of("WARN", "ERROR").contains(event.required("level").asText())) {
          all.add(
              new Warning(
                  OffsetDateTime.parse(event.required("@timestamp").asText()).toInstant(),
                  event.path("message").asText() + "\n" + event.path("stack_trace").asText()));
        }
      }
    }
    return all;
  }

  /** Returns the times of those that name a job. */
  static List<Instant> naming(String job, List<Warning> warnings) {
    return warnings.stream().filter(one -> one.text.contains(job)).map(Warning::time).toList();
  }
}
