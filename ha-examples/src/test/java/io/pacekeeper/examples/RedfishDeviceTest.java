package io.pacekeeper.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.testkit.FencingDeviceContract;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The device alone. Most tests come from the contract. */
@Tag("slow")
class RedfishDeviceTest extends FencingDeviceContract {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final FakeBoard board = new FakeBoard();

  @AfterEach
  void closeTheBoard() {
    board.close();
  }

  @Override
  protected FencingDevice newDevice() {
    return new RedfishDevice(FakeBoard.LOGIN);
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
  void anAcceptedRequestIsNoSuccessWhileTheHostHasPower() {
    board.jam();
    FutureTask<FencingResult> call = new FutureTask<>(() -> newDevice().off(target()));
    new Thread(call).start();

    try {
      assertThatThrownBy(() -> call.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
    } finally {
      call.cancel(true);
    }
  }

  @Test
  void aHostIsSwitchedOnAlsoIfItIsStillPoweringOffOrHasPower() throws Exception {
    board.beginPoweringOff();

    assertThat(newDevice().on(target()).isSuccess()).isTrue();
    assertThat(newDevice().on(target()).isSuccess()).isTrue();

    assertThat(board.timesSwitchedOff()).isOne();
    assertThat(board.isOff()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"error": {"message": "See below", "@Message.ExtendedInfo": [{"MessageId": "X", "Message": "Locked"}]}} | Locked
          {"error": {"message": "See below", "@Message.ExtendedInfo": [{"MessageId": "Base.1.0.Busy"}]}} | Base.1.0.Busy
          {"error": {"message": "Read-only login"}} | Read-only login
          <h1>Bad request</h1> | <h1>Bad request</h1>
          """)
  void aRefusalHasTheReasonOfTheBoard(String body, String reason) {
    board.refuse(body);

    assertThatThrownBy(() -> newDevice().off(target()))
        .hasMessageEndingWith("answers with status 400: " + reason);
  }

  @Test
  void theMonitorFindsAWrongPassword() throws Exception {
    assertThat(newDevice().monitor(target()).isSuccess()).isTrue();

    assertThatThrownBy(() -> new RedfishDevice("admin:wrong").monitor(target()))
        .hasMessageEndingWith("answers with status 401");
  }

  @Test
  void theMonitorFindsABoardThatCannotCutThePower() {
    board.announce("");

    assertThatThrownBy(() -> newDevice().monitor(target())).hasMessageContaining("no reset action");
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 302, 307, 308})
  void aRedirectWithinTheBoardIsFollowed(int status) throws Exception {
    board.redirect(status);
    board.announce("/redfish/v1/Systems/1/Actions/ComputerSystem.Reset");
    FencingTarget host = new FencingTarget("node1", board.system().replaceAll("/$", ""), TIMEOUT);

    assertThat(newDevice().monitor(host).isSuccess()).isTrue();
    assertThat(newDevice().off(host).isSuccess()).isTrue();
    assertThat(board.isOff()).isTrue();
  }

  @Test
  void aRedirectToAnotherBoardIsRefused() {
    try (FakeBoard other = new FakeBoard()) {
      board.redirectTo(other.system());

      assertThatThrownBy(() -> newDevice().off(target()))
          .hasMessageContaining("redirects to " + other.system());
      assertThat(other.requests()).isZero();
    }
  }

  @Test
  void aCircleOfRedirectsEnds() {
    board.redirectTo(board.system());

    assertThatThrownBy(() -> newDevice().off(target())).hasMessageContaining("status 307");
    assertThat(board.requests()).isBetween(2, 10);
  }

  @Test
  void theRequestGoesToNoOtherBoard() throws Exception {
    try (FakeBoard other = new FakeBoard()) {
      other.silence();
      board.announce(other.system() + "Actions/ComputerSystem.Reset/");

      newDevice().off(target());
    }

    assertThat(board.isOff()).isTrue();
  }
}
