package io.pacekeeper.runtime.health;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cgroup of Linux, version 1 or 2, that limits the CPU time of its processes.
 *
 * @param folder holds the files of the cgroup
 */
record CpuLimit(Path folder) {
  /**
   * The state of a limit.
   *
   * @param periods how often the cgroup has been given its quota
   * @param throttled in how many of these periods it has used the quota up
   */
  record Reading(double cores, long periods, long throttled) {}

  /**
   * Returns the limits of this process, also those of the cgroups above its own: the kernel counts
   * throttling only where the limit is set. There are none on other systems.
   *
   * @param root the folder that holds {@code proc} and {@code sys}
   */
  static List<CpuLimit> ofThisProcess(Path root) {
    List<CpuLimit> limits = new ArrayList<>();
    try {
      List<String> groups = lines(root.resolve("proc/self/cgroup"));
      for (String mount : lines(root.resolve("proc/self/mountinfo"))) {
        List<String> fields = List.of(mount.split(" ", -1));
        Path own = ownGroup(groups, fields.subList(fields.indexOf("-") + 1, fields.size()));
        // In a container, the mount may show only a part of the tree.
        if (own != null && own.startsWith(fields.get(3))) {
          Path top = root.resolve(fields.get(4).substring(1));
          Path folder = top.resolve(Path.of(fields.get(3)).relativize(own));
          for (; folder != null && folder.startsWith(top); folder = folder.getParent()) {
            CpuLimit limit = new CpuLimit(folder);
            if (limit.read() != null) {
              limits.add(limit);
            }
          }
        }
      }
    } catch (IOException | RuntimeException e) {
      // A node must start even where it cannot see its cgroups.
    }
    return limits;
  }

  /**
   * Returns the cgroup of this process in a mount, or null if the mount cannot limit the CPU.
   *
   * @param mount its type, source and options
   */
  private static @Nullable Path ownGroup(List<String> groups, List<String> mount) {
    boolean version1 = mount.get(0).equals("cgroup") && hasCpu(mount.get(2));
    if (version1 || mount.get(0).equals("cgroup2")) {
      for (String group : groups) {
        List<String> parts = List.of(group.split(":", 3));
        if (version1 ? hasCpu(parts.get(1)) : parts.get(1).isEmpty()) {
          return Path.of(parts.get(2));
        }
      }
    }
    return null;
  }

  private static boolean hasCpu(String controllers) {
    return List.of(controllers.split(",", -1)).contains("cpu");
  }

  /** Returns the state, or null if the cgroup has no limit now, or cannot be read. */
  @Nullable Reading read() {
    try {
      List<String> quota =
          Files.exists(folder.resolve("cpu.max"))
              ? List.of(value("cpu.max").split(" ", -1))
              : List.of(value("cpu.cfs_quota_us"), value("cpu.cfs_period_us"));
      if (quota.get(0).equals("max") || quota.get(0).equals("-1")) {
        return null;
      }
      List<String> stat = lines(folder.resolve("cpu.stat"));
      return new Reading(
          Double.parseDouble(quota.get(0)) / Double.parseDouble(quota.get(1)),
          count(stat, "nr_periods "),
          count(stat, "nr_throttled "));
    } catch (IOException | RuntimeException e) {
      return null;
    }
  }

  private String value(String file) throws IOException {
    return lines(folder.resolve(file)).get(0);
  }

  private static long count(List<String> stat, String key) {
    for (String line : stat) {
      if (line.startsWith(key)) {
        return Long.parseLong(line.substring(key.length()));
      }
    }
    return 0;
  }

  /** The name of some other mount need not be UTF-8. */
  private static List<String> lines(Path file) throws IOException {
    return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
  }
}
