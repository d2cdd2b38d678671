package io.pacekeeper.desugar;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Every kind of lambda and of record. The tests compare its results before and after the rewrite.
 */
@SuppressWarnings({ // The odd code is what the tests are about.
  "ArrayRecordComponent",
  "IdentityBinaryExpression",
  "ReturnValueIgnored",
  "UnnecessaryLambda",
  "UnnecessaryStringBuilder"
})
public final class Samples implements Callable<List<Object>> {
  private final List<Object> seen = new ArrayList<>();

  record Empty() {}

  record All(boolean z, byte b, short s, char c, int i, long j, float f, double d, String text) {}

  record Letters(char[] letters) {}

  interface Greeter {
    private String name() {
      return "interface";
    }

    default Supplier<String> greeting() {
      return () -> name();
    }
  }

  private final class Inner implements Greeter {
    Supplier<String> secret() {
      return Samples.this::secret;
    }
  }

  @Override
  public List<Object> call() {
    lambdas(7L, 0.5, "text");
    conversions();
    records();
    return seen;
  }

  private String secret() {
    return "secret";
  }

  private void lambdas(long wide, double real, String text) {
    BiFunction<String, Integer, String> capturing = (a, b) -> a + b + wide + real + text + secret();
    Function<String, StringBuilder> constructor = StringBuilder::new;
    IntFunction<int[]> array = int[]::new;
    Function<List<String>, Integer> ofInterface = List::size;
    Function<String, List<String>> varargs = Arrays::asList;
    Consumer<Object> dropsItsResult = seen::add;
    Supplier<String> serializable = (Supplier<String> & Serializable) () -> text;
    dropsItsResult.accept(capturing.apply("a", 1));
    seen.add(constructor.apply("built").toString());
    seen.add(array.apply(3).length);
    seen.add(ofInterface.apply(varargs.apply("one")));
    seen.add(new Inner().secret().get() + new Inner().greeting().get());
    seen.add(serializable instanceof Serializable);
    seen.add(constant() == constant());
  }

  private static Runnable constant() {
    return () -> {};
  }

  @SuppressWarnings("unchecked") // The wrong argument is the point.
  private void conversions() {
    LongSupplier widens = "text"::length;
    DoubleSupplier unboxesAndWidens = List.of(3).iterator()::next;
    ToLongFunction<Character> widensAnArgument = Long::valueOf;
    Function<Integer, Object> boxes = Integer::toUnsignedLong;
    LongConsumer boxesAnArgument = seen::add;
    LongConsumer dropsALong = Long::reverse;
    seen.add(widens.getAsLong());
    seen.add(unboxesAndWidens.getAsDouble());
    seen.add(widensAnArgument.applyAsLong('a'));
    seen.add(boxes.apply(-1));
    boxesAnArgument.accept(5);
    dropsALong.accept(5);
    Function<String, String> ofText = String::valueOf;
    try {
      seen.add(((Function<Object, String>) (Object) ofText).apply(1));
    } catch (ClassCastException expected) {
      seen.add("refused");
    }
  }

  private void records() {
    record Local(Object value) {}
    List<Object> all =
        new ArrayList<>(List.of(new Empty(), new Empty(), new Local(null), new Local("x")));
    for (int differs = -2; differs < 9; differs++) {
      all.add(
          new All(
              differs == 0,
              (byte) (differs == 1 ? -1 : 1),
              (short) (differs == 2 ? -2 : 2),
              differs == 3 ? 'x' : 'y',
              differs == 4 ? -4 : 4,
              differs == 5 ? 1L << 40 : 0,
              differs == 6 ? 1 : Float.NaN,
              differs == 7 ? -0.0 : 0.0,
              differs == 8 ? null : new StringBuilder("text").toString()));
    }
    for (Object one : all) {
      seen.add(List.of(one.toString(), one.hashCode(), all.stream().map(one::equals).toList()));
    }
    seen.add(new Letters(new char[] {'a'}).toString().startsWith("Letters[letters=[C@"));
  }

  /** Returns a lambda that throws. */
  public static Runnable failing() {
    return () -> {
      throw new IllegalStateException("in a lambda");
    };
  }
}
