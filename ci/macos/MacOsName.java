/** The agent with which {@code ci/fresh --macos} gives a JVM the name of that system. */
public final class MacOsName {
  private MacOsName() {}

  public static void premain(String arguments) {
    System.setProperty("os.name", "Mac OS X");
  }
}
