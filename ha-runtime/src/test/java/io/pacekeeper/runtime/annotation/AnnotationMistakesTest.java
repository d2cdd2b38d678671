package io.pacekeeper.runtime.annotation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The message for each mistake in an annotation. */
class AnnotationMistakesTest {
  private static final String CONVERSIONS =
      ": change its type, for asynchronous work with mono.toFuture(), flux.then().toFuture(),"
          + " toCompletionStage() of a Future in Vert.x or a Single in RxJava,"
          + " subscribeAsCompletionStage() of a Uni in Mutiny, or"
          + " scope.future { } in Kotlin";
  private static final String RESULTS = ", and must return void or a CompletionStage" + CONVERSIONS;
  private static final String MONITOR_RESULTS =
      ", and must return boolean, void or a CompletionStage<Boolean>" + CONVERSIONS;

  /** A correct class. The others differ from it in one respect. */
  public static class Right {
    @Start
    public void begin() {}

    @Stop
    public void end() {}
  }

  public static class NoAnnotation {}

  @HaResource("a b")
  public static class BadName extends Right {}

  @HaResource("r")
  public static class NoStart {
    @Stop
    public void end() {}
  }

  @HaResource("r")
  public static class NoStop {
    @Start
    public void begin() {}
  }

  @HaResource("r")
  public static class TwoStarts extends Right {
    @Start
    public void beginAgain(Activation activation) {}
  }

  @HaResource("r")
  public static class TwoMonitors extends Right {
    @Monitor(interval = "1s")
    public void one() {}

    @Monitor(interval = "1s")
    @Monitor(interval = "2s")
    public void two() {}
  }

  @HaResource("r")
  public static class WrongStartParameter {
    @Start
    public void begin(String name) {}

    @Stop
    public void end() {}
  }

  @HaResource("r")
  public static class WrongStopParameter {
    @Start
    public void begin() {}

    @Stop
    public void end(String why) {}
  }

  @HaResource("r")
  public static class WrongMonitorParameter extends Right {
    @Monitor(interval = "1s")
    public boolean well(int depth, String name) {
      return true;
    }
  }

  @HaResource("r")
  public static class WrongMonitorType extends Right {
    @Monitor(interval = "1s")
    public String well() {
      return "well";
    }
  }

  @HaResource("r")
  public static class StartReturns {
    @Start
    public boolean begin() {
      return true;
    }

    @Stop
    public void end() {}
  }

  @HaResource("r")
  public static class PrivateStart {
    @Start
    @SuppressWarnings("UnusedMethod")
    private void begin() {}

    @Stop
    public void end() {}
  }

  @HaResource("r")
  public static class PackagePrivateStop {
    @Start
    public void begin() {}

    @Stop
    void end() {}
  }

  @HaResource("r")
  public static class StaticMonitor extends Right {
    @Monitor(interval = "1s")
    public static boolean well() {
      return true;
    }
  }

  @HaResource("r")
  public static class StopReturnsAFuture {
    @Start
    public void begin() {}

    @Stop
    public Future<Void> end() {
      return new CompletableFuture<>();
    }
  }

  @HaResource("r")
  public static class MonitorReturnsAStage extends Right {
    @Monitor(interval = "1s")
    public CompletableFuture<String> well() {
      return new CompletableFuture<>();
    }
  }

  @HaResource("r")
  public static class StartReturnsAPublisher {
    @Start
    public Flow.Publisher<Void> begin() {
      return subscriber -> {};
    }

    @Stop
    public void end() {}
  }

  @HaResource("r")
  public static class GarbledTimeout {
    @Start(timeout = "soon")
    public void begin() {}

    @Stop
    public void end() {}
  }

  @HaResource("r")
  public static class NegativeTimeout {
    @Start
    public void begin() {}

    @Stop(timeout = "-2s")
    public void end() {}
  }

  @HaResource("r")
  public static class ZeroTimeout {
    @Start(timeout = "0s")
    public void begin() {}

    @Stop
    public void end() {}
  }

  @HaResource("r")
  public static class ZeroInterval extends Right {
    @Monitor(interval = "0ms")
    public void well() {}
  }

  @HaResource(value = "r", failureTimeout = "a day")
  public static class GarbledFailureTimeout extends Right {}

  @HaResource(value = "r", migrationThreshold = -1)
  public static class NegativeThreshold extends Right {}

  @HaResource("r")
  @Location(node = "node1", rule = "zone eq west", score = 1)
  public static class LocationWithBoth extends Right {}

  @HaResource("r")
  @Location(score = 1)
  public static class LocationWithNeither extends Right {}

  @HaResource("r")
  @Location(rule = "zone is west", score = 1)
  public static class UnknownOperator extends Right {}

  @HaResource("r")
  @Location(node = "node1", score = 1)
  @Location(node = "no/node", score = 1)
  public static class BadNodeName extends Right {}

  static Stream<Arguments> mistakes() {
    return Stream.of(
        arguments(
            new NoAnnotation(), "NoAnnotation has no @HaResource: annotate it, or give a Resource"),
        arguments(
            NoAnnotation.class,
            "NoAnnotation is a class: give an object of it, such as new NoAnnotation()"),
        arguments(
            Resource.whileRunning("r", () -> {}),
            "a Resource.Builder is not a resource yet: call its build()"),
        arguments(
            new BadName(),
            "BadName: @HaResource: the name of a resource has 1 to 128 letters, digits, dots,"
                + " dashes and underscores, and begins with a letter or a digit, but it is 'a b'"),
        arguments(
            new NoStart(),
            "NoStart has no method with @Start: put it on the public method that makes the resource"
                + " active"),
        arguments(
            new NoStop(),
            "NoStop has no method with @Stop: put it on the public method that makes the resource"
                + " inactive"),
        arguments(
            new TwoStarts(),
            "Right.begin() and TwoStarts.beginAgain(Activation) both have @Start: remove it from"
                + " one of them"),
        arguments(
            new TwoMonitors(),
            "TwoMonitors.one() and TwoMonitors.two() both have @Monitor: remove it from one"
                + " of them, and repeat it on the other for more intervals"),
        arguments(
            new WrongStartParameter(),
            "WrongStartParameter.begin(String) has @Start and may have no parameter but one"
                + " Activation: change its parameters"),
        arguments(
            new WrongStopParameter(),
            "WrongStopParameter.end(String) has @Stop and may have no parameter but one"
                + " Activation: change its parameters"),
        arguments(
            new WrongMonitorParameter(),
            "WrongMonitorParameter.well(int, String) has @Monitor and may have no parameter but"
                + " one Activation: change its parameters"),
        arguments(
            new WrongMonitorType(),
            "WrongMonitorType.well() has @Monitor but returns a String" + MONITOR_RESULTS),
        arguments(
            new StartReturns(), "StartReturns.begin() has @Start but returns a boolean" + RESULTS),
        arguments(
            new PrivateStart(),
            "PrivateStart.begin() has @Start but cannot be called: make it public"),
        arguments(
            new PackagePrivateStop(),
            "PackagePrivateStop.end() has @Stop but cannot be called: make it public"),
        arguments(
            new StaticMonitor(),
            "StaticMonitor.well() has @Monitor but is static: make it a method of the object"),
        arguments(
            new StopReturnsAFuture(),
            "StopReturnsAFuture.end() has @Stop but returns a Future" + RESULTS),
        arguments(
            new MonitorReturnsAStage(),
            "MonitorReturnsAStage.well() has @Monitor and must return a CompletionStage<Boolean>:"
                + " end its stage with thenApply(result -> true)"),
        arguments(
            new StartReturnsAPublisher(),
            "StartReturnsAPublisher.begin() has @Start but returns a Publisher" + RESULTS),
        arguments(
            new GarbledTimeout(),
            "GarbledTimeout.begin(): @Start: 'soon' is not a duration: write a number and a unit,"
                + " such as 500ms, 20s, 5min or 1h 30min"),
        arguments(
            new NegativeTimeout(),
            "NegativeTimeout.end(): @Stop: '-2s' is negative: write a duration of zero or longer"),
        arguments(
            new ZeroTimeout(),
            "ZeroTimeout.begin(): @Start: a timeout must be longer than zero, but it is 0s"),
        arguments(
            new ZeroInterval(),
            "ZeroInterval.well(): @Monitor: a monitor's interval must be longer than zero, but it"
                + " is 0s"),
        arguments(
            new GarbledFailureTimeout(),
            "GarbledFailureTimeout: @HaResource: failureTimeout: 'a day' is not a duration: write a"
                + " number and a unit, such as 500ms, 20s, 5min or 1h 30min"),
        arguments(
            new NegativeThreshold(),
            "NegativeThreshold: @HaResource: resource r: migrationThreshold must be 0 (none) or"
                + " more, but it is -1"),
        arguments(
            new LocationWithBoth(),
            "LocationWithBoth: @Location: a location names either a node or a rule, but it has"
                + " both"),
        arguments(
            new LocationWithNeither(),
            "LocationWithNeither: @Location: a location names either a node or a rule, but it has"
                + " neither"),
        arguments(
            new UnknownOperator(),
            "UnknownOperator: @Location: the rule 'zone is west' has the unknown operator 'is': use"
                + " eq, ne, lt, lte, gt, gte, defined or not_defined"),
        arguments(
            new BadNodeName(),
            "BadNodeName: @Location: the name of a node has 1 to 128 letters, digits, dots, dashes"
                + " and underscores, and begins with a letter or a digit, but it is 'no/node'"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aMistakeIsOneSentenceThatNamesTheClassAndTheMember(Object resource, String sentence) {
    assertThatThrownBy(() -> AnnotatedResource.of(resource))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .extracting(e -> e.getMessage().replace(AnnotationMistakesTest.class.getName() + "$", ""))
        .isEqualTo(sentence);
  }
}
