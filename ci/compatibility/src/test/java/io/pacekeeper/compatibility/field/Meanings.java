package io.pacekeeper.compatibility.field;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says where a stored field must arrive. For example, {@code /options/batchLimit=40} must arrive in
 * a record component {@code batchLimit} somewhere below a component {@code options}. That catches a
 * reader and a writer that make the same mistake, such as swapping two fields.
 */
final class Meanings {
  /** Fields that have no place of their own, because they only decide how others are read. */
  private static final Pattern GUARDS =
      Pattern.compile(
          String.join(
              "|",
              ".*/(type|format|sha256)=.*",
              "\\w+/change/.*",
              ".*/onFail=restart",
              "input/.*/operation=fence",
              "node/(standby|maintenance)=.*",
              "lease/(fencing|witnesses/holder)/by=.*",
              "report/(publishingBy|(log|probes|jobs|confirmed)/by)=.*",
              "term/restored/\\w+/(at|term)=.*",
              "checkpoints/turnedOff/\\d+/savedAt=.*"));

  /**
   * The fields whose component has another name or value, as {@code PATTERN -> REPLACEMENT}. They
   * apply in this order. A renamed component needs an entry here, and no new recording.
   */
  private static final List<String> RENAMED =
      List.of(
          "~1 -> /",
          "/demotes=true -> /onFail=demote",
          "/(number|consumed)=\\d+\\.(\\d+)$ -> /$1/number=$2",
          "(/released/\\w+)/token -> $1",
          "^(config/tickets/\\w+)/status -> $1",
          "/stonithAction -> /fencing/action",
          "/stonithTimeout -> /fencing/timeout",
          "/stonithMaxAttempts -> /fencing/maxAttempts",
          "/(concurrent|startup)Fencing -> /fencing/$1",
          "/priorityFencingDelay -> /fencing/priorityDelay",
          "/options/fencing= -> /options/fencing/weakest=",
          "/placementStrategy -> /placement/strategy",
          "/nodeHealth -> /health",
          "^(config/constraints|directives/locations)/\\d+/(node|score|role) -> $1/location/$2",
          "/(resourcesOfFeatureSet5|jobsOfServices) -> /resources",
          "^(declared/resources/\\w+)/role -> $1/targetRole",
          "(/group)?/clone/ -> /cloning/",
          "/noJob=true -> /job=false",
          "(/levels/\\d+)/devices -> $1",
          "/(standby|maintenance)Claims -> /$1",
          "/transientFor -> /transients/incarnation",
          "/transient/ -> /transients/values/",
          "/witnesses/margin -> /margin",
          "/holder/process -> /process",
          "^lease/fencing -> lease/hints",
          "/kept=true -> /host=kept",
          "/(waited|jobsWaited)/time -> /$1",
          "/(waitsEnded|wiped)/time -> /$1At",
          "/newTimeline -> /timeline",
          "/after/\\d+=\\w+  -> /after/resource=",
          "/planned/\\d+/later -> /later",
          "/failed=true -> /cause=failed_start",
          "/halts -> /crashes",
          "/actionCount -> /actions/count",
          "/actionsCopied -> /actions/copied",
          "/actionsGoneUntil -> /actions/goneUntil",
          "^plan/dc -> plan/term",
          "/engineRuns -> /enginePasses",
          "^input/at -> input/now",
          "^backup/protected -> backup/wasProtected",
          "^(backup/users/\\w+)/role -> $1",
          "/values/job.(once|done) -> /$1",
          "/values/job.next -> /status/nextDue",
          "/values/job.retry -> /status/retryAt",
          "/values/job.success -> /status/lastSuccess",
          "/values/job.due -> /status/last/dueTime",
          "/values/job. -> /status/",
          "/setbacks/(thrown|crashed) -> /setbacks/inARow/$1",
          "/setbacks/due. -> /setbacks/ofDueTime/",
          "/setbacks/held -> /setbacks/heldUntil",
          "/setbacks/withheld. -> /setbacks/withheld/",
          "/log/runs -> /log/activations",
          "/ledger/\\d+/run -> /ledger/runs",
          "/ledger/\\d+/failure -> /ledger/lastFailure",
          "/ledger/\\d+/off -> /ledger/turnedOff",
          "/ledger/\\d+/marks -> /bookkeeping",
          "/trueReason -> /reason",
          "=requested$ -> =true");

  private Meanings() {}

  static boolean isGuard(Sample sample, Field field) {
    return GUARDS.matcher(sample.kind() + field).matches();
  }

  /** Recognises the entry of {@link #of} that a field must cause. */
  static Predicate<String> expected(Sample sample, Field field) {
    String text = sample.kind() + field;
    for (String rule : RENAMED) {
      String[] sides = rule.split(" -> ", 2);
      text = text.replaceAll(sides[0], sides[1]);
    }
    String[] sides = text.substring(sample.kind().length() + 1).split("=", 2);
    String path =
        Stream.of(sides[0].split("/", -1))
            .filter(name -> !name.matches("\\d+"))
            .map(name -> "(/[^=]*)?/" + Pattern.quote(name))
            .collect(Collectors.joining());
    return Pattern.compile(path + "(/\\d+)*=(?i)" + Pattern.quote(sides[1])).asMatchPredicate();
  }

  /** Returns each value that was read with its path, as in {@code /nodes/node1=1}. */
  static Set<String> of(Object read) {
    Set<String> entries = new TreeSet<>();
    add("", read, entries);
    return entries;
  }

  private static void add(String path, Object value, Set<String> entries) {
    if (value instanceof Record) {
      for (RecordComponent part : value.getClass().getRecordComponents()) {
        add(path + "/" + part.getName(), Internals.callOn(value, part.getName()), entries);
      }
    } else if (value instanceof Map<?, ?> map && !map.isEmpty()) {
      map.forEach((key, part) -> add(path + "/" + word(key), part, entries));
    } else if (value instanceof Collection<?> parts && !parts.isEmpty()) {
      int index = 0;
      for (Object part : parts) {
        add(path + "/" + index++, part, entries);
      }
    } else {
      entries.add(path + "=" + word(value));
      // Some formats store milliseconds.
      if (value instanceof Instant time) {
        entries.add(path + "=" + time.toEpochMilli());
      } else if (value instanceof Duration length) {
        entries.add(path + "=" + length.toMillis());
      }
    }
  }

  private static String word(Object value) {
    return value instanceof Enum<?> constant
        ? constant.name().toLowerCase(Locale.ROOT)
        : String.valueOf(value);
  }
}
