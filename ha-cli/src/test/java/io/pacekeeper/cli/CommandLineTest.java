package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.cli.shared.ExitStatus;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What needs no cluster: how a command is understood, and what is said if it is not. */
class CommandLineTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "statsu | pk: unknown command 'statsu' (did you mean status?); see pk --help",
        "node stanby node1 | pk: unknown command 'stanby' (did you mean standby?); see pk node"
            + " --help",
        "resource why ledger | pk: unknown command 'why'; see pk resource --help",
        "status --jsno | pk: unknown option '--jsno' (did you mean --json?); see pk status --help",
        "status all | pk: unknown command 'all'; see pk status --help",
        "node | pk: missing command, one of: standby, unstandby, maintenance, unmaintenance,"
            + " attribute, utilization; see pk node --help",
        "node standby | pk: name one or more nodes, or use --all; see pk node standby --help",
        "resource debug begin ledger | pk: unknown operation 'begin'; operations: monitor, stop;"
            + " see pk resource debug --help",
        "resource update ledger start timeout=1m"
            + " | pk: expected the word op after the resource, not 'start'; see pk resource update --help",
        "token rise | pk: unknown command 'rise' (did you mean raise?); see pk token --help",
        "token raise --above last | pk: invalid token 'last': write a number such as 4294967306, or"
            + " its two parts such as 1.10; see pk token raise --help",
        "token raise --above 99999999999.1 | pk: invalid token '99999999999.1': write a number such"
            + " as 4294967306, or its two parts such as 1.10; see pk token raise --help",
        "token raise 1.10 | pk: unexpected argument '1.10'; see pk token raise --help",
        "demo --cluster shop | pk: pk demo starts its own ZooKeeper and cluster, and cannot use"
            + " another one; see pk --help",
        "status --cluster | pk: missing required parameter for option '--cluster' (NAME); see pk"
            + " status --help",
      })
  void whatIsNotUnderstoodIsSaidInOneLine(String arguments, String refusal) {
    PkCall call = PkCall.pk(Map.of(), arguments.split(" "));

    assertThat(call.err()).isEqualTo(refusal + "\n");
    assertThat(call.status()).isEqualTo(ExitStatus.NOT_UNDERSTOOD);
    assertThat(call.out()).isEmpty();
  }

  @Test
  void withoutACommandOneIsAskedFor() {
    PkCall call = PkCall.pk(Map.of());

    assertThat(call.err())
        .startsWith("pk: missing command, one of: demo, ")
        .contains(", config, ")
        .endsWith("; see pk --help\n");
    assertThat(call.status()).isEqualTo(ExitStatus.NOT_UNDERSTOOD);
  }

  @Test
  void helpNamesTheCommandsAndTheOptions() {
    PkCall call = PkCall.pk(Map.of(), "--help");

    assertThat(call.out())
        .contains("demo", "status", "node", "resource", "token", "--zookeeper", "--timeout");
    assertThat(call.status()).isEqualTo(ExitStatus.DONE);
    assertThat(PkCall.pk(Map.of(), "node", "standby", "--help").out())
        .contains("NODE", "--cluster");
  }

  @Test
  void anUnreadableTimeoutIsNamed() {
    PkCall call = PkCall.pk(Map.of(), "status", "--timeout", "soon");

    assertThat(call.err())
        .isEqualTo(
            "pk: invalid duration 'soon' for --timeout: write it like 500ms, 20s, 5m, 2h or 7d\n");
    assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
  }

  @Test
  void aMissingCredentialsFileIsNamed() {
    PkCall call = PkCall.pk(Map.of("PACEKEEPER_CREDENTIALS_FILE", "/nowhere/login"), "status");

    assertThat(call.err())
        .isEqualTo("pk: cannot read the credentials file /nowhere/login: no such file\n");
    assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
  }

  @Test
  void serversThatCannotBeUnderstoodAreDescribed() {
    PkCall call = PkCall.pk(Map.of(), "status", "--zookeeper", "here:there");

    assertThat(call.err())
        .startsWith("pk: the ZooKeeper servers")
        .contains("a port that is no number")
        .hasLineCount(1);
    assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
  }
}
