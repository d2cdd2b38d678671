package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.constraint.ExtendedConstraint;
import io.pacekeeper.core.constraint.RuleLocation;
import io.pacekeeper.core.constraint.RuleText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a CIB becomes. It needs neither a cluster nor agents. */
class ClusterImportTest {
  private static final String APP = unit("app");
  private static final String PROMOTABLE =
      "<clone id='c'><meta_attributes id='m'><nvpair id='p' name='promotable' value='true'/></meta_attributes>%s</clone>";

  @TempDir Path folder;

  @Test
  void aRuleStaysARuleAndItsTransientAttributeIsNamed() throws IOException {
    ImportedCluster imported =
        read(
            APP,
            """
            <rsc_location id='l' rsc='app'><rule id='r' score='-INFINITY' boolean-op='or'>
              <expression id='e' attribute='pingd' operation='lt' value='1'/>
              <expression id='f' attribute='pingd' operation='not_defined'/>
            </rule></rsc_location>
            """);

    assertThat(locations(imported))
        .containsExactly("app STARTED -1000000 pingd lt 1 or not_defined pingd");
    assertThat(imported.cib().unsupported()).isEmpty();
    assertThat(imported.cib().differences()).anyMatch(line -> line.contains("uses pingd"));
  }

  @Test
  void eachRuleKeepsItsScoreAndRoleForGroupsAndClones() throws IOException {
    ImportedCluster imported =
        read(
            "<group id='g'>"
                + APP
                + unit("log")
                + "</group>"
                + PROMOTABLE.formatted(
                    "<primitive id='db' class='ocf' provider='pacemaker' type='Stateful'/>"),
            """
            <rsc_location id='l' rsc-pattern='.*'>
              <rule id='r' score='50' role='Promoted'><expression id='e' attribute='#uname' operation='eq' value='b'/></rule>
              <rule id='s' score='-INFINITY'><expression id='f' attribute='zone' operation='ne' value='west'/></rule>
            </rsc_location>
            """);

    assertThat(locations(imported))
        .containsExactlyInAnyOrder(
            "g STARTED -1000000 zone ne west",
            "db STARTED -1000000 zone ne west",
            "db PROMOTED 50 #uname eq b");
    assertThat(imported.cib().differences()).noneMatch(line -> line.contains("a rule uses"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
"""
score='1' | date_expression operation='lt' end='08:00' | invalid date
score='1' | expression attribute='os' operation='eq' value='os' value-source='param' | value-source
score='1' | expression attribute='#is_dc' operation='eq' value='true' | #is_dc
score='1' | expression attribute='zone' operation='eq' value='far west' | not one word
""")
  void anyOtherRuleIsNamedAndLeftOut(String score, String expression, String reason)
      throws IOException {
    ImportedCluster imported =
        read(
            APP,
            "<rsc_location id='l' rsc='app'><rule id='r' %s><%s id='e'/></rule></rsc_location>"
                .formatted(score, expression));

    assertThat(locations(imported)).isEmpty();
    assertThat(imported.cib().unsupported())
        .singleElement()
        .asString()
        .contains("constraint l: its rule r is left out", reason);
  }

  @Test
  void aLocationAdmitsAWholeGroupToAnAsymmetricCluster() throws IOException {
    ImportedCluster imported =
        read(
            "<cluster_property_set id='o'><nvpair id='s' name='symmetric-cluster' value='false'/></cluster_property_set>",
            "<group id='g'>" + APP + unit("log") + "</group>",
            "<rsc_location id='l' rsc='g' node='a' score='5'/>");

    assertThat(imported.config().constraints())
        .map(one -> one.resource() + " " + one.location().score())
        .containsExactly("app 5", "log 0");
  }

  @Test
  void whatIsNotCarriedOverIsNamed() throws IOException {
    ImportedCluster imported =
        read(
"""
<clone id='all'><primitive id='app' class='systemd' type='app' description='x'>
  <meta_attributes id='m'><nvpair id='v' name='invented' value='1'/></meta_attributes>
  <instance_attributes id='i'><nvpair id='w' name='port' value='1'/></instance_attributes>
  <operations>
    <op id='o' name='monitor' interval='5s' on-fail='fence' interval-origin='02:00'/>
    <op id='p' name='monitor' interval='0' timeout='1m'/>
    <op id='q' name='reload' interval='0' timeout='1m'/>
  </operations>
</primitive></clone>
""",
"""
<rsc_location id='l' rsc-pattern='a.*' node='a' score='5' resource-discovery='never' colour='red'/>
<rsc_ticket id='t' rsc='all' rsc-instance='0' ticket='site'/>
""");

    assertThat(imported.cib().differences().toString())
        .contains(
            "description of app",
            "invented of app",
            "port of app",
            "interval-origin",
            "monitor with interval 0",
            "operation reload",
            "on-fail=fence on the monitor of app",
            "all is named app-clone",
            "pattern of l");
    assertThat(imported.cib().unsupported().toString())
        .contains("colour", "resource-discovery=never", "t: it names one instance");
  }

  @Test
  void rulesInOtherPlacesAreNamed() throws IOException {
    String rule =
        "<rule id='%1$s' score='0'><date_expression id='%1$s-e' operation='lt' end='2030-01-01'/></rule>";
    ImportedCluster imported =
        read(
            "<group id='g'><meta_attributes id='m'>%s<nvpair id='p' name='priority' value='1'/></meta_attributes>%s</group>"
                .formatted(rule.formatted("r"), APP),
            "<rsc_location id='l' rsc='g' node='a' score='-INFINITY'><lifetime>%s</lifetime></rsc_location>"
                .formatted(rule.formatted("s")));

    assertThat(locations(imported)).isEmpty();
    assertThat(imported.cib().unsupported().toString()).contains("rule of m", "has a lifetime");
  }

  @ParameterizedTest
  @CsvSource({
    "heartbeat, pgsql, sync, true, false",
    "heartbeat, pgsql, none, false, false",
    "heartbeat, rabbitmq-cluster, none, false, true",
    "heartbeat, redis, none, true, false",
    "heartbeat, redis, none, false, false",
    "pacemaker, controld, none, false, true"
  })
  void anAgentThatNeedsPacemakerIsNamedAndKept(
      String provider, String type, String mode, boolean promotable, boolean named)
      throws IOException {
    String resource =
        "<primitive id='db' class='ocf' provider='%s' type='%s'><instance_attributes id='i'><nvpair id='v' name='rep_mode' value='%s'/></instance_attributes></primitive>"
            .formatted(provider, type, mode);

    ImportedCluster imported = read(promotable ? PROMOTABLE.formatted(resource) : resource, "");

    assertThat(imported.cib().unsupported())
        .filteredOn(line -> line.contains(type + " needs "))
        .hasSize(named ? 1 : 0);
    assertThat(imported.config().administered().resources()).containsKey("db");
  }

  @Test
  void agentsThatThisHostLacksAreNamed() throws IOException {
    ImportedCluster imported =
        read(
            """
            <primitive id='app' class='ocf' provider='shop' type='Absent'/>
            <primitive id='power' class='stonith' type='fence_absent'>
              <instance_attributes id='i'><nvpair id='v' name='pcmk_host_list' value='a'/></instance_attributes>
            </primitive>
            """,
            "");

    assertThat(imported.cib().unsupported().toString())
        .contains(
            "agent of app: ocf:shop:Absent is not installed",
            "agent of power: fence_absent is not installed");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "10, 1"})
  void onlyTheDefaultDepthOfAMonitorIsSupported(int depth, int unsupported) throws IOException {
    String resource =
        "<primitive id='app' class='systemd' type='app'><operations><op id='o' name='monitor' interval='10s'><instance_attributes id='i'><nvpair id='d' name='depth' value='%s'/></instance_attributes></op></operations></primitive>"
            .formatted(depth);

    assertThat(read(resource, "").cib().unsupported()).hasSize(unsupported);
  }

  private static String unit(String id) {
    return "<primitive id='%1$s' class='systemd' type='%1$s'/>".formatted(id);
  }

  private static List<String> locations(ImportedCluster imported) {
    assertThat(imported.config().constraints()).isEmpty();
    List<String> rules = new ArrayList<>();
    imported
        .config()
        .overrides()
        .forEach((holder, all) ->
            all.forEach((name, value) -> {
              if (ExtendedConstraint.orNull(name, value) instanceof RuleLocation one) {
                rules.add(
                    "%s %s %s %s"
                        .formatted(holder, one.role(), one.score(), RuleText.format(one.rule())));
              }
            }));
    return rules;
  }

  private ImportedCluster read(String resources, String constraints) throws IOException {
    return read("", resources, constraints);
  }

  private ImportedCluster read(String options, String resources, String constraints)
      throws IOException {
    String cib =
        """
        <cib validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0'><configuration>
        <crm_config>%s</crm_config>
        <nodes>
          <node id='1' uname='a'><instance_attributes id='n'><nvpair id='z' name='zone' value='west'/></instance_attributes></node>
          <node id='2' uname='b'/>
        </nodes>
        <resources>%s</resources><constraints>%s</constraints></configuration><status/></cib>
        """
            .formatted(options, resources, constraints);
    return CibFile.read(
        Files.writeString(folder.resolve("cib.xml"), cib), Instant.parse("2026-06-01T00:00:00Z"));
  }
}
