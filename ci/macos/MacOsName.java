/** The agent with which {@code ci/fresh --macos} gives a JVM the name of that system. */
public final class MacOsName {
  private MacOsName() {}

  public static void premain(String arguments) throws ClassNotFoundException {
    // The JDK may choose this code by the name, and has only that of its own system.
    Class.forName("jdk.net.ExtendedSocketOptions");
    System.setProperty("os.name", "Mac OS X");
  }
}
