package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;

/**
 * The {@code pk} of this version, run in this JVM.
 *
 * <p>Its main method ends the JVM, and a JVM for each command would take a second each. So this
 * calls what the main method calls, which applications cannot see.
 */
record Pk(Map<String, String> store) {
  private static final Class<?>[] PARAMETERS = {
    Map.class, PrintWriter.class, PrintWriter.class, String[].class
  };

  /** Creates one that has the credentials of the recorded cluster. */
  Pk(String zooKeeper, String chroot) {
    this(
        Map.of(
            "PACEKEEPER_ZOOKEEPER",
            zooKeeper,
            "PACEKEEPER_CHROOT",
            chroot,
            "PACEKEEPER_CREDENTIALS",
            Shop.USER + ":" + Shop.PASSWORD));
  }

  /** Creates one for an open ZooKeeper, or for a JDBC URL with its login. */
  Pk(String address) {
    this(Map.of("PACEKEEPER_STORE", address));
  }

  /** Runs a command that has to succeed, and returns what it printed. */
  String run(String... arguments) throws ReflectiveOperationException {
    return run(0, arguments);
  }

  /** Runs a command that has to end with a certain status, and returns what it printed. */
  String run(int status, String... arguments) throws ReflectiveOperationException {
    Map<String, String> environment = new HashMap<>(store);
    environment.put("PACEKEEPER_CLUSTER", Shop.CLUSTER);
    environment.put("PACEKEEPER_NEW_PASSWORD", "a-password-for-somebody-else");
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Method run = Class.forName("io.pacekeeper.cli.Pk").getDeclaredMethod("run", PARAMETERS);
    run.setAccessible(true);
    Object result =
        run.invoke(
            null, environment, new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    assertThat(result).as("pk %s: %s%s", String.join(" ", arguments), out, err).isEqualTo(status);
    return out.toString();
  }
}
