package io.pacekeeper.jobs;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.MethodResults;
import io.pacekeeper.api.internal.MethodStage;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.api.internal.reflect.ClassAnnotations;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A method with {@link HaJob}, for frameworks that resolve its texts and call it in their own way.
 */
@ToolApi
public final class JobMethod {
  private static final Logger LOG = LoggerFactory.getLogger(Job.class);

  /** Calls the method. */
  @FunctionalInterface
  public interface Call {
    /** Calls the job's method, and returns its result. Rethrows the method's exception. */
    @Nullable Object with(@Nullable Object[] arguments) throws Throwable;
  }

  private final Class<?> type;
  private final Method method;

  private JobMethod(Class<?> type, Method method) {
    this.type = type;
    this.method = method;
  }

  /**
   * Returns the annotated methods of a class and its supertypes. The annotation of an override
   * replaces the inherited one.
   */
  public static List<JobMethod> in(Class<?> type) {
    Map<String, JobMethod> found = new TreeMap<>();
    for (Class<?> owner : new ClassAnnotations(type).types()) {
      for (Method method : owner.getDeclaredMethods()) {
        if (method.isAnnotationPresent(HaJob.class) && !method.isBridge()) {
          boolean inherited = (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0;
          found.merge(
              method.getName()
                  + Arrays.toString(method.getParameterTypes())
                  + (inherited ? "" : owner.getName()),
              new JobMethod(type, method),
              (one, other) -> one.method.getDeclaringClass().isAssignableFrom(owner) ? other : one);
        }
      }
    }
    return List.copyOf(found.values());
  }

  /**
   * Throws if a class with jobs has an annotation that is invalid or would have no effect. Call
   * this method before {@link #resource}.
   */
  public static void requireValid(Class<?> type) {
    JobConstraints.requireValid(type);
  }

  /**
   * Logs a warning for each annotation of a supertype that has no effect on the class's jobs. Call
   * this method once for each class, after {@link #requireValid}.
   */
  public static void warnOfIgnored(Class<?> type) {
    JobConstraints.warnOfIgnored(type);
  }

  static List<Resource> resourcesOf(Object object) {
    Class<?> type = object.getClass();
    if (new ClassAnnotations(type)
        .types().stream()
            .anyMatch(one -> one.getName().equals("org.springframework.aop.SpringProxy"))) {
      throw new IllegalArgumentException(
          type.getName()
              + " is a proxy, which may return before a run has ended: let the Spring Boot starter add its jobs");
    }
    List<JobMethod> methods = in(type);
    if (methods.isEmpty()) {
      throw new IllegalArgumentException(
          type.getName() + " has no method with @HaJob: give an object that has one");
    }
    requireValid(type);
    warnOfIgnored(type);
    for (JobMethod one : methods) {
      if (one.isExactlyOnce() && one.method.getParameterCount() == 0) {
        throw new IllegalArgumentException(
            one + ": @HaJob: exactlyOnce needs run.complete(connection): take a JobRun");
      }
      MethodResults.requireNoAsyncAdvice(type, one.method);
    }
    return methods.stream()
        .flatMap(
            one -> one.resource(text -> text, arguments -> one.invoke(object, arguments)).stream())
        .toList();
  }

  /** Returns the method that has the annotation. */
  public Method method() {
    return method;
  }

  public boolean isExactlyOnce() {
    return method.getAnnotation(HaJob.class).exactlyOnce();
  }

  /** Returns whether the job repeats a run that a crash or a stop has cut short. */
  public boolean repeatsInterrupted() {
    HaJob set = method.getAnnotation(HaJob.class);
    return set.exactlyOnce() || set.repeatInterrupted();
  }

  /** Calls the method of an object, and throws what it throws. */
  public @Nullable Object invoke(Object target, @Nullable Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /**
   * If a job's method has returned a {@link CompletionStage}, waits for that stage and throws its
   * failure. The wait ignores interrupts, because an interrupt would not stop the stage's work.
   */
  public static void await(Method method, @Nullable Object result) throws Throwable {
    if (result instanceof CompletionStage<?> returned) {
      JobRun run = CurrentRun.get();
      MethodStage stage =
          new MethodStage(
              method, returned, run == null ? null : ActivationTimer.ofNode(run.activation()));
      stage.awaitUninterruptibly();
      stage.result();
    }
  }

  /**
   * Returns the job, which may be {@linkplain Resource#isTurnedOff turned off}. Returns nothing for
   * one that is turned off and has no valid id.
   *
   * @param texts resolves the placeholders in a text of the annotation
   * @throws IllegalArgumentException if the method or its annotation is wrong
   */
  public Optional<Resource> resource(UnaryOperator<String> texts, Call call) {
    return resource(texts, set -> JobTiming.of(set, texts), call, job -> job);
  }

  /** The same, with a schedule and settings that replace those of the annotation. */
  public Optional<Resource> resource(
      UnaryOperator<String> texts,
      Function<HaJob, JobTiming> timing,
      Call call,
      UnaryOperator<Job> changes) {
    try {
      requireCallable();
      HaJob set = method.getAnnotation(HaJob.class);
      String id = texts.apply(set.value()).strip();
      return scheduled(id, timing.apply(set), run -> run(call, run))
          .map(job -> limited(job, texts.apply(set.timeout())))
          .map(job ->
              job.catchUp(set.catchUp())
                  .repeatInterrupted(set.repeatInterrupted())
                  .makesUpForEarlier(set.makesUpForEarlier())
                  .retries(set.retries())
                  .retryDelay(duration("retryDelay", texts.apply(set.retryDelay())))
                  .stopTimeout(duration("stopTimeout", texts.apply(set.stopTimeout())))
                  .mayOverlap(set.mayOverlap())
                  .exactlyOnce(set.exactlyOnce()))
          .map(job -> JobConstraints.apply(type, method.getDeclaringClass(), job))
          .map(changes)
          .map(Job::build)
          .or(() -> turnedOff(id));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(this + ": @HaJob: " + e.getMessage(), e);
    }
  }

  private static Optional<Resource> turnedOff(String id) {
    try {
      return Optional.of(Resource.turnedOffJob(id));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty(); // The id may be a placeholder that is set only with the schedule.
    }
  }

  private static Job limited(Job job, String timeout) {
    return timeout.isBlank() ? job : job.timeout(duration("timeout", timeout));
  }

  private void requireCallable() {
    if (MethodResults.isSuspending(method)) {
      throw new IllegalArgumentException("it " + MethodResults.SUSPENDS);
    }
    Class<?> result = method.getReturnType();
    if (!MethodResults.isVoid(result) && !MethodResults.isStage(result)) {
      throw new IllegalArgumentException(
          "it " + MethodResults.refusal(result, "void or a CompletionStage"));
    }
    if (isExactlyOnce() && MethodResults.isStage(result)) {
      throw new IllegalArgumentException(
          "the transaction of exactlyOnce does not cover the threads of a CompletionStage: do the work in the method, and return void");
    }
    if (method.getParameterCount() > 0
        && !List.of(method.getParameterTypes()).equals(List.of(JobRun.class))) {
      throw new IllegalArgumentException(
          "nobody can fill its parameters: take nothing, or a JobRun");
    }
    if (!method.trySetAccessible()) {
      throw new IllegalArgumentException(
          "it cannot be called: open its package to io.pacekeeper.jobs");
    }
  }

  private void run(Call call, JobRun run) throws Exception {
    try {
      await(
          method, call.with(method.getParameterCount() == 0 ? new Object[0] : new Object[] {run}));
    } catch (Exception | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new UndeclaredThrowableException(e);
    }
  }

  private static Optional<Job> scheduled(String id, JobTiming timing, Job.Body body) {
    String cron = timing.cron();
    String zone = timing.zone();
    String rate = timing.fixedRate();
    String delay = timing.fixedDelay();
    if (Stream.of(cron, rate, delay).filter(text -> !text.isEmpty()).count() != 1) {
      throw new IllegalArgumentException("set exactly one of cron, fixedRate and fixedDelay");
    }
    if (Job.turnsOff(cron + rate + delay)) {
      LOG.info("job={} is turned off on this node", id);
      return Optional.empty();
    }
    if (!cron.isEmpty()) {
      return Optional.of(
          zone.isEmpty() ? Job.cron(id, cron, body) : Job.cron(id, cron, zone(zone), body));
    }
    if (!zone.isEmpty()) {
      throw new IllegalArgumentException("only cron has a zone: leave it out");
    }
    return Optional.of(
        rate.isEmpty()
            ? Job.fixedDelay(id, duration("fixedDelay", delay), timing.initialDelay(), body)
            : Job.fixedRate(id, duration("fixedRate", rate), timing.initialDelay(), body));
  }

  private static ZoneId zone(String name) {
    try {
      return ZoneId.of(name);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "there is no zone '" + name + "': write " + inPlaceOf(name), e);
    }
  }

  /** Spring takes these abbreviations. Three are fixed offsets there, which few users mean. */
  private static String inPlaceOf(String zone) {
    return switch (zone) {
      case "EST" -> "America/New_York, or -05:00 for no summer time";
      case "MST" -> "America/Denver, or -07:00 for no summer time";
      case "HST" -> "Pacific/Honolulu";
      default -> ZoneId.SHORT_IDS.getOrDefault(zone, "one such as Europe/Berlin or UTC");
    };
  }

  /** A bare number means milliseconds in Spring, and seconds in the rest of Pacekeeper. */
  private static Duration duration(String name, String text) {
    if (text.strip().matches("\\d+")) {
      throw new IllegalArgumentException(
          "%s has no unit: write %2$sms or %2$ss".formatted(name, text.strip()));
    }
    return Durations.parse(text);
  }

  @Override
  public String toString() {
    return method.getDeclaringClass().getName() + "." + method.getName();
  }
}
