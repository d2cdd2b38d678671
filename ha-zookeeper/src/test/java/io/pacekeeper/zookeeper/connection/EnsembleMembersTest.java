package io.pacekeeper.zookeeper.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnsembleMembersTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "server.1=localhost:2888:3888:participant;0.0.0.0:2181\nversion=0",
        "server.1=127.0.0.1:2888:3888|[::1]:2888:3888:participant"
      })
  void aStandaloneServerAndAnEnsembleForDevelopmentAreOnLoopback(String config) {
    assertThat(EnsembleMembers.parse(config).areOnLoopback()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "server.1=127.0.0.1:2888:3888:participant\nserver.2=192.0.2.2:2888:3888:observer",
        "server.1=127.0.0.1:2888:3888|192.0.2.1:2888:3888:participant",
        "server.1=[2001:db8::1]:2888:3888:participant",
        "server.1=0.0.0.0:2888:3888:participant"
      })
  void oneOtherAddressPutsAnEnsembleOnTheNetwork(String config) {
    assertThat(EnsembleMembers.parse(config).areOnLoopback()).isFalse();
  }
}
