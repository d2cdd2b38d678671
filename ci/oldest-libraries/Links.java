import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.invoke.MethodType;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the output of {@code javap -v}, and names the members of libraries that the class path
 * lacks.
 */
final class Links {
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?:Method|Field)ref .*// ((?:com/google/common|tools/jackson|org/apache/curator|org/apache/zookeeper(?!/server))/[^.]+)\\.(.+)");

  /** The code catches the error if this one is missing. */
  private static final Pattern OPTIONAL = Pattern.compile("Testable\\.closeSocket");

  public static void main(String[] args) throws IOException {
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    String file = "";
    int found = 0;
    int missing = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher reference = REFERENCE.matcher(line);
      if (line.startsWith("Classfile ")) {
        file = line.substring(line.lastIndexOf('/') + 1);
      } else if (reference.find() && !OPTIONAL.matcher(line).find()) {
        if (exists(reference.group(1), reference.group(2))) {
          found++;
        } else {
          missing++;
          System.err.printf(
              "[ERROR] %s needs %s.%s%n", file, reference.group(1), reference.group(2));
        }
      }
    }
    System.out.printf("%d references link, and %d do not%n", found, missing);
    System.exit(found > 0 && missing == 0 ? 0 : 1);
  }

  private static boolean exists(String owner, String member) {
    try {
      Class<?> type = Class.forName(owner.replace('/', '.'), false, Links.class.getClassLoader());
      Stream<String> constructors =
          Stream.of(type.getDeclaredConstructors())
              .map(one -> signature("\"<init>\"", void.class, one.getParameterTypes()));
      return Stream.concat(constructors, members(type)).anyMatch(member::equals);
    } catch (ClassNotFoundException e) {
      return false;
    }
  }

  private static Stream<String> members(Class<?> type) {
    Class<?> parent = type.isInterface() ? Object.class : type.getSuperclass();
    return Stream.of(
            Stream.of(type.getDeclaredMethods())
                .map(one -> signature(one.getName(), one.getReturnType(), one.getParameterTypes())),
            Stream.of(type.getDeclaredFields())
                .map(one -> one.getName() + ":" + one.getType().descriptorString()),
            Stream.of(type.getInterfaces()).flatMap(Links::members),
            Stream.ofNullable(parent).flatMap(Links::members))
        .flatMap(some -> some);
  }

  private static String signature(String name, Class<?> result, Class<?>[] parameters) {
    return name + ":" + MethodType.methodType(result, parameters).descriptorString();
  }
}
