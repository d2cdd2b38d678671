package io.pacekeeper.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The file in which the services of all nodes record their starts and stops. Each line is a single
 * append, so it survives a kill of the process. {@link System#nanoTime} is CLOCK_MONOTONIC on
 * Linux, which all processes of the host share.
 */
final class ActivityLog implements Closeable {
  private final FileChannel channel;

  ActivityLog(Path file) throws IOException {
    channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  void started(String node, String service, long token) throws IOException {
    write(new ActivityEntry(System.nanoTime(), node, service, true, token));
  }

  void stopped(String node, String service, long token) throws IOException {
    write(new ActivityEntry(System.nanoTime(), node, service, false, token));
  }

  private void write(ActivityEntry line) throws IOException {
    channel.write(ByteBuffer.wrap((line + "\n").getBytes(UTF_8)));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  /** Returns the complete entries so far, sorted by time. */
  static List<ActivityEntry> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return List.of();
    }
    String text = Files.readString(file);
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .map(ActivityEntry::parse)
        .sorted(Comparator.comparingLong(ActivityEntry::nanos))
        .toList();
  }

  /**
   * Returns the periods in which a service was active, the earliest first.
   *
   * @param deaths the times at which processes were killed, by node
   */
  static List<Stay> stays(
      List<ActivityEntry> lines, Map<String, List<Long>> deaths, String service) {
    List<Stay> stays = new ArrayList<>();
    for (ActivityEntry line : lines) {
      if (!line.service().equals(service)) {
        continue;
      }
      if (line.start()) {
        long death = death(deaths.getOrDefault(line.node(), List.of()), line.nanos());
        stays.add(new Stay(line.node(), line.nanos(), death));
      } else {
        stays.replaceAll(stay -> stay.endsWith(line) ? stay.until(line.nanos()) : stay);
      }
    }
    return stays;
  }

  private static long death(List<Long> deaths, long start) {
    return deaths.stream().filter(death -> death >= start).findFirst().orElse(Long.MAX_VALUE);
  }

  /**
   * A period during which a service was active on a node.
   *
   * @param node the node's name
   * @param from its start
   * @param to its end, or {@link Long#MAX_VALUE} if the service is still active
   */
  record Stay(String node, long from, long to) {
    boolean isOver() {
      return to != Long.MAX_VALUE;
    }

    private boolean endsWith(ActivityEntry stop) {
      return !isOver() && stop.node().equals(node);
    }

    private Stay until(long nanos) {
      return new Stay(node, from, nanos);
    }
  }
}
