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
 * @param folder the cgroup's folder, which contains files such as {@code cpu.stat}
 */
record CpuLimit(Path folder) {
  /**
   * A snapshot of a cgroup's CPU limit and its throttling counters.
   *
   * @param periods how many scheduling periods have passed
   * @param throttled in how many of these periods the cgroup has used up its quota
   */
  record Reading(double cores, long periods, long throttled) {}

  /**
   * Returns the cgroups that limit this process's CPU time. Parent cgroups are included, because
   * the kernel counts throttling only in the cgroup that sets the limit. The list is empty outside
   * Linux.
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
        // In a container, the mount may show only a subtree of the cgroups. The field at index 3 is
        // the root of that subtree, and the next field is the mount point.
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
   * Returns the path of this process's cgroup in a mounted hierarchy, or null if the mount has no
   * CPU controller.
   *
   * @param mount the mount's type, source and options, from {@code /proc/self/mountinfo}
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

  /**
   * Returns the current limit and counters, or null if the cgroup has no limit or is unreadable.
   */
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

  /** Reads as ISO-8859-1, because the paths of unrelated mounts need not be valid UTF-8. */
  private static List<String> lines(Path file) throws IOException {
    return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
  }
}
