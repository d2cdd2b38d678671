package io.pacekeeper.benchmarks.outages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** The chart shows what the benchmark has printed. The times here are made up. */
class OutageChartTest {
  private static final String HEADER =
      OutageResults.header(List.of(Setting.DEFAULTS, Setting.LATCH));
  private static final String PEERS = OutageResults.header(List.of(Setting.PEERS));

  @Test
  void allBarsHaveOneScaleAndOnlyZeroIsInvisible() throws Exception {
    assertThat(
            select(
                "//rect[@x]/@width",
                HEADER,
                "| KILL | 0.01 | 0 | 0 | 20.00 | 0 | 0 |",
                "| LEADER_KILLED | 0.00 | 0 | 0 | 40.00 | 0 | 0 |"))
        .containsExactly("1", "145", "0", "290");
  }

  @Test
  void itSaysWherePacekeeperIsSlower() throws Exception {
    assertThat(
            texts(
                HEADER,
                "| KILL | 0.10 | 0 | 0 | 20.00 | 0 | 0 |",
                "| LEAVE | 0.05 | 0 | 0 | 0.04 | 0 | 0 |"))
        .containsSequence("A JVM is killed", "Pacekeeper", "0.10 s", "LeaderLatch", "20.00 s")
        .endsWith("A JVM leaves", "Pacekeeper", "0.05 s, slower", "LeaderLatch", "0.04 s");
  }

  @Test
  void aRepeatedFaultShowsItsRangeAndAnyOverlap() throws Exception {
    assertThat(
            texts(
                PEERS,
                "| KILL | 1.00 | 2 | 0 |",
                "| KILL | 3.00 | 0 | 0 |",
                "| KILL | 2.00 | 0 | 0 |"))
        .endsWith("A JVM is killed", "Pacekeeper, peers", "1.0 to 3.0 s in 3 trials, ran twice");
  }

  @Test
  void severalRunsMakeOneChartThatNamesWhatTheyLack() throws Exception {
    assertThat(
            texts(
                HEADER,
                "| LOSSY_PROMOTION | 60.00 | 0 | 0 | | | |",
                "Commit: abc",
                PEERS,
                "| HOST_AND_LEADER_LOST | 9.00 (all run 3.00 after the election) | 0 | 0 |",
                "| LOSSY_PROMOTION | | | |"))
        .containsSequence("Pacekeeper", "not measured", "Pacekeeper, peers", "9.00 s")
        .endsWith(
            "Pacekeeper",
            "60.00 s",
            "Pacekeeper, peers",
            "not measured: waits for the outage limit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"| KILL | 1.00 |", "| FLOOD | 1.00 | 0 | 0 |", "| KILL | soon | 0 | 0 |"})
  void aDamagedRowIsRefused(String row) {
    assertThatThrownBy(() -> texts(PEERS, row)).hasMessage("cannot read the row " + row);
  }

  @Test
  void aRunWithoutResultsIsRefused() {
    assertThatThrownBy(() -> texts(HEADER)).hasMessage("found no results");
  }

  private static List<String> texts(String... output) throws Exception {
    return select("//text", output);
  }

  private static List<String> select(String path, String... output) throws Exception {
    var svg = new InputSource(new StringReader(OutageChart.draw(List.of(output))));
    var chart = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(svg);
    var found =
        (NodeList)
            XPathFactory.newInstance().newXPath().evaluate(path, chart, XPathConstants.NODESET);
    return IntStream.range(0, found.getLength())
        .mapToObj(i -> found.item(i).getTextContent())
        .toList();
  }
}
