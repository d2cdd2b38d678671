package io.pacekeeper.core.policy.report;

import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Prints in the format of {@code crm_simulate}. It knows no model of a cluster, so that it serves
 * both a Pacemaker's CIB and a live cluster, which has states and reasons that Pacemaker lacks.
 */
public final class SimulationText {
  /** The note above a cluster in maintenance mode. */
  public static final String MAINTENANCE =
      """

                    *** Resource management is DISABLED ***
        The cluster will not attempt to start, stop or recover services
      """;

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ssXXXXX", Locale.ROOT);

  private final StringBuilder text = new StringBuilder();

  /**
   * A node in the status.
   *
   * @param remark its state, or empty if it is just online or offline
   */
  public record Node(String name, boolean online, String remark) {}

  /**
   * A line of the transition summary.
   *
   * @param suffix what follows the columns, such as the reason
   */
  public record Row(String verb, String name, String details, String suffix) {}

  /**
   * Returns the status of a cluster below a title.
   *
   * @param resources the items of the resources, from depth 2 on
   */
  public static String status(String title, List<Node> nodes, SimulationText resources) {
    SimulationText status = new SimulationText().append(title + ":\n");
    if (!nodes.isEmpty()) {
      status.item(1, "Node List:");
      List<String> online = new ArrayList<>();
      List<String> offline = new ArrayList<>();
      for (Node node : nodes) {
        if (node.remark().isEmpty()) {
          (node.online() ? online : offline).add(node.name());
        } else {
          status.item(2, "Node " + node.name() + ": " + node.remark());
        }
      }
      status.names(2, "Online", online);
      status.names(2, "OFFLINE", offline);
      status.append("\n");
    }
    status.item(1, "Full List of Resources:");
    if (resources.text.isEmpty()) {
      status.item(2, "No resources");
    }
    return status.toString() + resources;
  }

  /** Adds text as it is. */
  public SimulationText append(String more) {
    text.append(more);
    return this;
  }

  /** Adds a list with a title. */
  public void section(String title, List<String> lines) {
    append("\n" + title + ":\n");
    lines.forEach(line -> item(1, line));
  }

  /** Adds an item of a list. */
  public void item(int depth, String line) {
    text.append("  ".repeat(depth)).append("* ").append(line).append('\n');
  }

  /** Adds an item that lists names, unless there are none. */
  public void names(int depth, String title, List<String> names) {
    if (!names.isEmpty()) {
      item(depth, title + ": [ " + String.join(" ", names) + " ]");
    }
  }

  @Override
  public String toString() {
    return text.toString();
  }

  /** Returns remarks as they follow a name or a state; empty if there are none. */
  public static String flags(List<String> flags) {
    return flags.isEmpty() ? "" : " (" + String.join(", ", flags) + ")";
  }

  /** Returns the lines of a transition summary, with columns of at least these widths. */
  public static List<String> table(List<Row> rows, int nameWidth, int detailsWidth) {
    int names = rows.stream().mapToInt(row -> row.name().length()).reduce(nameWidth, Math::max);
    int details =
        rows.stream().mapToInt(row -> row.details().length()).reduce(detailsWidth, Math::max);
    List<String> lines = new ArrayList<>();
    for (Row row : rows) {
      String left = padded(row.verb(), 8) + "   " + padded(row.name(), names);
      String right = " ".repeat(details - row.details().length()) + row.details();
      lines.add(left + "   ( " + right + " )" + row.suffix());
    }
    return lines;
  }

  /** Returns the line of an action that is carried out. */
  public static String resourceAction(String resource, String task, String node) {
    return "Resource action: " + padded(resource, 15) + ' ' + task + " on " + node;
  }

  private static String padded(String word, int width) {
    return word + " ".repeat(Math.max(0, width - word.length()));
  }

  /** Returns the line that says when a recorded decision was made. */
  public static String executionDate(ZonedDateTime date) {
    return "Using the original execution date of: " + DATE.format(date) + '\n';
  }
}
