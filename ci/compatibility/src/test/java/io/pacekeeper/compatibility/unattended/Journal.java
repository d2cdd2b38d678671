package io.pacekeeper.compatibility.unattended;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A file to which the services of all JVMs append what happens to them, in that order. */
record Journal(Path file) {
  enum Event {
    START,
    MONITOR,
    STOP
  }

  /** A line, with the time on the host's monotonic clock. */
  record Entry(long nanos, Event event, String service, String node, long token) {
    static Entry parse(String line) {
      String[] words = line.split(" ", -1);
      return new Entry(
          Long.parseLong(words[0]),
          Event.valueOf(words[1]),
          words[2],
          words[3],
          Long.parseLong(words[4]));
    }
  }

  void write(Event event, String service, String node, long token) throws IOException {
    String line = "%s %s %s %s %s\n".formatted(System.nanoTime(), event, service, node, token);
    Files.writeString(file, line, CREATE, APPEND);
  }

  /** Returns the start of each service that is active. Fails if one ever was active twice. */
  Map<String, Entry> active() throws IOException {
    Map<String, Entry> active = new TreeMap<>();
    Map<String, Long> tokens = new HashMap<>();
    for (Entry entry : entries()) {
      Entry start = active.get(entry.service());
      if (entry.event() == Event.START) {
        assertThat(start).as("active at %s", entry).isNull();
        assertThat(entry.token())
            .as("the token of %s", entry)
            .isGreaterThan(tokens.getOrDefault(entry.service(), 0L));
        tokens.put(entry.service(), entry.token());
        active.put(entry.service(), entry);
      } else {
        assertThat(start).as("active at %s", entry).returns(entry.token(), Entry::token);
        if (entry.event() == Event.STOP) {
          active.remove(entry.service());
        }
      }
    }
    return active;
  }

  /** Returns the time between the last two monitors of a service in its present activation. */
  Duration monitorInterval(String service) throws IOException {
    Entry start = active().get(service);
    assertThat(start).as("the start of %s", service).isNotNull();
    List<Long> times =
        entries().stream()
            .filter(entry -> entry.event() == Event.MONITOR && entry.service().equals(service))
            .filter(entry -> entry.token() == start.token())
            .map(Entry::nanos)
            .toList();
    assertThat(times).as("the monitors of %s", service).hasSizeGreaterThan(1);
    return Duration.ofNanos(times.get(times.size() - 1) - times.get(times.size() - 2));
  }

  /** Returns the longest time for which a service was stopped and then started again. */
  Duration maxGap(String service) throws IOException {
    long longest = 0;
    Entry stop = null;
    for (Entry entry : entries()) {
      if (entry.service().equals(service) && entry.event() == Event.STOP) {
        stop = entry;
      } else if (entry.service().equals(service) && entry.event() == Event.START && stop != null) {
        longest = Math.max(longest, entry.nanos() - stop.nanos());
      }
    }
    return Duration.ofNanos(longest);
  }

  private List<Entry> entries() throws IOException {
    String text = Files.exists(file) ? Files.readString(file) : "";
    // The last line may be only half there.
    return text.substring(0, text.lastIndexOf('\n') + 1).lines().map(Entry::parse).toList();
  }
}
