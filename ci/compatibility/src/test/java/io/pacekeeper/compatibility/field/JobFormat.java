package io.pacekeeper.compatibility.field;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.jobs.engine.Completion;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.LedgerText;
import io.pacekeeper.store.json.JsonWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** What a job stores as text: the {@code values} and the {@code ledger} of its checkpoints. */
record JobFormat() implements Format<JobFormat.Job> {
  private static final String ENGINE = "io.pacekeeper.jobs.engine.";
  private static final String FAILURE = "job.failure";
  private static final String RUN =
      "dueTime attempt node began ended result cause requested causes";

  /** The columns of each kind of line in a ledger. */
  private static final Map<String, String> COLUMNS =
      Map.of(
          "run", RUN,
          "failure", RUN,
          "open", "first last count reason attempts requested schedule trueReason",
          "unlisted", "first last count",
          "off", "from until",
          "skipped", "first last count",
          "dropped", "first last count",
          "marks", "latest exactlyOnce restoredAt withholdsUntil onTimeAt readsDueTime");

  record Job(JobStatus status, JobLedger ledger, Object bookkeeping, boolean once, Instant done) {}

  @Override
  public Job read(ObjectNode stored) {
    Map<String, String> values = Trees.reader(stored).texts("values");
    List<String> ledger = Trees.reader(stored).textArray("ledger");
    JobStatus status = JobStatus.of(values).orElseThrow();
    return new Job(
        status,
        LedgerText.parse(ledger),
        Internals.call(ENGINE + "JobBookkeeping", "in", ledger),
        (boolean) Internals.call(ENGINE + "Completion", "beganExactlyOnce", values),
        Completion.isUnreported(status, values) ? status.last().dueTime() : null);
  }

  @Override
  public ObjectNode write(Job read) {
    Map<String, String> values = new TreeMap<>();
    ((Map<?, ?>) Internals.call(ENGINE + "Completion", "saveOf", read.status(), read.once()))
        .forEach((key, value) -> values.put((String) key, (String) value));
    if (read.done() != null) {
      values.putAll(new Completion(read.done()).toCheckpoints());
    }
    values.values().removeIf(String::isEmpty); // As in the store.
    List<String> ledger = new ArrayList<>(LedgerText.lines(read.ledger()));
    ledger.add((String) Internals.callOn(read.bookkeeping(), "line"));
    return Trees.editable(
        JsonWriter.empty().texts("values", values).textArray("ledger", ledger).node());
  }

  @Override
  public ObjectNode named(ObjectNode stored) {
    ObjectNode named = stored.deepCopy();
    ObjectNode setbacks = named.putObject("setbacks");
    String[] parts = stored.path("values").path(FAILURE).asText().split("\t", -1);
    if (stored.path("values").has(FAILURE)) {
      named.withObjectProperty("values").put(FAILURE, parts[0]);
    }
    for (int i = 1; i < parts.length; i++) {
      String[] pair = parts[i].split("=", 2);
      setbacks.put(pair[0], pair[1]);
    }
    ArrayNode ledger = named.putArray("ledger");
    for (JsonNode line : stored.path("ledger")) {
      String[] cells = line.asText().split("\t", -1);
      String[] columns = COLUMNS.get(cells[0]).split(" ", -1);
      ObjectNode row = ledger.addObject().putObject(cells[0]);
      for (int i = 1; i < cells.length; i++) {
        if (!List.of("", "0", "false").contains(cells[i])) {
          row.put(columns[i - 1], cells[i]);
        }
      }
    }
    return named;
  }

  @Override
  public ObjectNode stored(ObjectNode named) {
    ObjectNode stored = named.deepCopy();
    StringJoiner failure = new StringJoiner("\t").add(named.path("values").path(FAILURE).asText());
    stored
        .remove("setbacks")
        .properties()
        .forEach(field -> failure.add(field.getKey() + "=" + field.getValue().asText()));
    stored.withObjectProperty("values").put(FAILURE, failure.toString());
    ArrayNode ledger = stored.putArray("ledger");
    for (JsonNode row : named.path("ledger")) {
      String kind = row.fieldNames().next();
      StringJoiner line = new StringJoiner("\t").add(kind);
      for (String column : COLUMNS.get(kind).split(" ", -1)) {
        line.add(row.get(kind).path(column).asText(column.equals("attempts") ? "0" : ""));
      }
      ledger.add(line.toString());
    }
    return stored;
  }
}
