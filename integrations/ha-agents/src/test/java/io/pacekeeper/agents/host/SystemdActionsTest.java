package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.agents.SystemdUnit;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.runtime.external.AgentFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A script stands in for systemctl. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class SystemdActionsTest {
  @TempDir Path folder;
  private ScriptedHost host;

  @BeforeEach
  void open() {
    host = new ScriptedHost(folder);
  }

  @AfterEach
  void close() {
    host.close();
  }

  @ParameterizedTest
  @CsvSource({
    "loaded,active,STARTED",
    "loaded,inactive,STOPPED",
    "loaded,failed,STOPPED",
    "not-found,inactive,MISSING",
    "masked,inactive,MISSING",
    "not-found,active,STARTED"
  })
  void aProbeReadsTheStateOfTheUnit(String load, String active, Found found) throws Exception {
    assertThat(host.run(unit(load, active, ""), new Callback.Probe())).isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource({"START,inactive,''", "STOP,active,''", "STOP,deactivating,''", "STOP,inactive,17"})
  void theStateDecidesAndNotTheExitStatus(Operation operation, String active, String job) {
    host.timeout = Duration.ofMillis(500);

    assertThatThrownBy(() -> host.run(unit("loaded", active, job), operation))
        .isInstanceOf(AgentFailure.class);
  }

  @Test
  void aUnitIsStartedAndStopped() throws Exception {
    host.run(unit("loaded", "active", ""), Operation.START);
    host.run(unit("loaded", "inactive", ""), Operation.STOP);

    assertThat(host.lines("calls"))
        .containsExactly("daemon-reload", "start", "show", "daemon-reload", "stop", "show");
    assertThat(override("web.service")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "web,web.service,true",
    "php8.2-fpm,php8.2-fpm.service,true",
    "db@15.service,db@15.service,true",
    "data.mount,data.mount,false"
  })
  void aStartedUnitIsOrderedBeforeTheNodeAndDoesNotRestartItself(
      String name, String unit, boolean service) throws Exception {
    unit("loaded", "active", "");

    host.run(Resource.of("web", SystemdUnit.of(name)), Operation.START);

    assertThat(override(unit))
        .content()
        .matches(
            "\\[Unit]\nBefore=\\S+\\.service\n" + (service ? "\\[Service]\nRestart=no\n" : ""));
  }

  @ParameterizedTest
  @CsvSource({
    "0::/system.slice/shop.service,shop.service",
    "1:name=systemd:/system.slice/system-shop.slice/shop@1.service/jvm,shop@1.service",
    "0::/user.slice/user-0.slice/user@0.service/app.slice/a.service,pacekeeper.service",
    "0::/,pacekeeper.service"
  })
  void theNodeFindsItsOwnUnit(String controlGroup, String unit) {
    assertThat(UnitOverride.serviceOf("2:cpu:/other.service\n" + controlGroup + "\n"))
        .isEqualTo(unit);
  }

  @Test
  void aUnitThatIsTakenOverGetsItsFileOnceIfItIsManaged() throws Exception {
    host.run(unit("loaded", "active", "").managed(false), new Callback.Probe());
    assertThat(override("web.service")).doesNotExist();

    host.run(unit("loaded", "active", ""), new Callback.Probe());
    host.run(unit("loaded", "active", ""), Operation.MONITOR);
    assertThat(override("web.service")).exists();
    assertThat(host.lines("calls")).containsOnlyOnce("daemon-reload");

    host.run(unit("loaded", "inactive", ""), new Callback.Probe());
    assertThat(override("web.service")).doesNotExist();
  }

  @Test
  void aUnitThatOutlastsTheNodeLosesItsFile() throws Exception {
    host.run(unit("loaded", "active", ""), Operation.START);

    host.close();

    assertThat(override("web.service")).doesNotExist();
    assertThat(host.lines("calls")).endsWith("start", "show", "daemon-reload");
  }

  @Test
  void aFileThatCannotBeWrittenKeepsNoUnitFromStartingOrStopping() throws Exception {
    Files.createFile(folder.resolve("web.service.d"));

    host.run(unit("loaded", "active", ""), Operation.START);
    host.run(unit("loaded", "inactive", ""), Operation.STOP);

    assertThat(host.lines("calls")).containsExactly("start", "show", "stop", "show");
  }

  @Test
  void aReloadThatHasFailedIsRepeated() throws Exception {
    host.run(scripted("echo ActiveState=active; [ $1 != daemon-reload ]"), Operation.START);
    host.run(unit("loaded", "active", ""), Operation.MONITOR);

    assertThat(host.lines("calls")).endsWith("show", "daemon-reload");
  }

  @ParameterizedTest
  @CsvSource({
    "ActiveState=activating,active,STARTED",
    "ActiveState=deactivating,inactive,STOPPED",
    "Job=17,failed,STOPPED"
  })
  void aUnitThatIsChangingIsWaitedFor(String first, String last, Found found) throws Exception {
    Resource.Builder web =
        scripted(
            "echo LoadState=loaded; echo ActiveState=%s; [ -e asked ] || echo %s; touch asked"
                .formatted(last, first));

    assertThat(host.run(web, new Callback.Probe())).isEqualTo(found);
    assertThat(host.lines("calls")).startsWith("show", "show");
  }

  @ParameterizedTest
  @CsvSource({"MONITOR,echo ActiveState=activating", "MONITOR,exec sleep 60", "STOP,exec sleep 60"})
  void theWaitEndsWithTheTimeout(Operation operation, String script) {
    host.timeout = Duration.ofMillis(300);

    assertThatThrownBy(() -> host.run(scripted(script), operation))
        .hasMessageStartingWith("timed out");
  }

  @Test
  @Tag("slow")
  void aFailureOfSystemctlProvesNothingUnlessThereIsNoSystemd() throws Exception {
    host.timeout = Duration.ofSeconds(3);

    assertThatThrownBy(() -> host.run(scripted("echo no bus >&2; exit 1"), new Callback.Probe()))
        .hasMessage("timed out: no bus");
    assertThat(
            host.run(
                scripted("echo not been booted with systemd >&2; exit 1"), new Callback.Probe()))
        .isEqualTo(Found.MISSING);
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "MONITOR,show,Failed to get properties: Connection reset by peer",
    "STOP,show,Failed to connect to bus: Connection refused",
    "STOP,stop,words that no version has used yet",
    "START,show,Failed to get properties: Connection timed out",
    "START,start,Failed to connect to bus: No such file or directory",
    "START,start,Failed to start web.service: Transport endpoint is not connected",
    "START,start,Warning! D-Bus connection terminated.",
    "START,daemon-reload,Failed to reload daemon: Connection reset by peer"
  })
  void aCallThatSystemdDoesNotAnswerIsRepeated(Operation operation, String verb, String error)
      throws Exception {
    Files.writeString(folder.resolve("state"), operation == Operation.START ? "failed" : "active");
    Resource.Builder web =
        scripted(
            """
            if [ $1 = %s ] && [ $(grep -c $1 calls) -le 2 ]; then echo '%s' >&2; exit 1; fi
            case $1 in
              start) echo active >state ;;
              stop) echo inactive >state ;;
              show) echo LoadState=loaded; echo ActiveState=$(cat state) ;;
            esac
            """
                .formatted(verb, error));

    host.run(web, operation);

    assertThat(host.lines("calls")).filteredOn(verb::equals).hasSize(3);
    assertThat(host.lines("state"))
        .containsExactly(operation == Operation.STOP ? "inactive" : "active");
  }

  @Test
  void aStartThatTheUnitHasFailedIsNotRepeated() throws Exception {
    Resource.Builder web =
        scripted(
            """
            [ $1 != start ] || { echo Job for web.service failed >&2; exit 1; }
            echo LoadState=loaded; echo ActiveState=failed
            """);

    assertThatThrownBy(() -> host.run(web, Operation.START))
        .hasMessage("error: Job for web.service failed");
    assertThat(host.lines("calls")).containsOnlyOnce("start");
  }

  private Path override(String unit) {
    return folder.resolve(unit + ".d/zz-pacekeeper.conf");
  }

  private Resource.Builder unit(String load, String active, String job) throws IOException {
    return scripted(
        "echo LoadState=%s; echo ActiveState=%s; echo Job=%s".formatted(load, active, job));
  }

  private Resource.Builder scripted(String script) throws IOException {
    host.install("systemd:web", script);
    return Resource.of("web", SystemdUnit.of("web.service")).stop(host.timeout, OnFail.FENCE);
  }
}
