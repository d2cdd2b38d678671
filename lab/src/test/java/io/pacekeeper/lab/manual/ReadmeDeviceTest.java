package io.pacekeeper.lab.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.testkit.FencingDeviceContract;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The README's fencing device compiles as it is shown, and keeps the contract of a device. */
@Tag("slow")
class ReadmeDeviceTest extends FencingDeviceContract {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern DEVICE =
      Pattern.compile("## A fencing device\n.*?```java\n(.*?)```", Pattern.DOTALL);

  private static Class<? extends FencingDevice> shown;

  private final RedfishBoard board = new RedfishBoard();

  @BeforeAll
  static void compileTheDevice(@TempDir Path folder) throws IOException, ClassNotFoundException {
    Matcher block = DEVICE.matcher(Files.readString(Path.of("../README.md")));
    assertThat(block.find()).as("the README shows a device").isTrue();
    Path source = Files.writeString(folder.resolve("PowerOff.java"), block.group(1));
    String[] arguments = {
      "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString()
    };
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output, true);
    int status = ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments);
    assertThat(status).as("javac: %s", output).isZero();

    URL[] classes = {folder.toUri().toURL()};
    try (var loader = new URLClassLoader(classes, ReadmeDeviceTest.class.getClassLoader())) {
      shown = loader.loadClass("PowerOff").asSubclass(FencingDevice.class);
    }
  }

  @AfterEach
  void closeTheBoard() {
    board.close();
  }

  @Override
  protected FencingDevice newDevice() throws ReflectiveOperationException {
    return shown.getConstructor(String.class).newInstance(RedfishBoard.LOGIN);
  }

  @Override
  protected FencingTarget target() {
    return new FencingTarget("node1", board.system(), TIMEOUT);
  }

  @Override
  protected FencingTarget unknownTarget() {
    return new FencingTarget("node9", board.system() + "9", TIMEOUT);
  }

  @Override
  protected boolean isOff() {
    return board.isOff();
  }

  @Override
  protected int timesSwitchedOff() {
    return board.timesSwitchedOff();
  }

  @Override
  protected void silence() {
    board.silence();
  }

  @Test
  void aBoardThatLagsIsAskedOnce() {
    board.lag();

    assertSwitchesOff();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PoweringOff", "Paused"})
  void aHostThatHangsIsSwitchedOff(String state) {
    board.hangIn(state);

    assertSwitchesOff();
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 308})
  void aRedirectWithinTheBoardIsFollowed(int status) {
    board.redirect(status);

    assertSwitchesOff();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void noOtherBoardGetsThePassword(boolean redirects) {
    try (RedfishBoard other = new RedfishBoard()) {
      if (redirects) {
        board.redirectTo(other.system());
      } else {
        board.announce(other.system());
      }

      assertThatThrownBy(() -> newDevice().off(target())).hasMessageContaining(other.system());
      assertThat(other.requests()).isZero();
    }
  }

  @Test
  void aCircleOfRedirectsEnds() {
    board.redirectTo(board.system());

    assertThatThrownBy(() -> newDevice().off(target())).hasMessageContaining("redirects");
  }

  private void assertSwitchesOff() {
    assertTimeoutPreemptively(
        TIMEOUT, () -> assertThat(newDevice().off(target()).isSuccess()).isTrue());
    assertThat(board.isOff()).isTrue();
  }
}
