package io.pacekeeper.pacemaker.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.pacemaker.conformance.Comparison;
import io.pacekeeper.pacemaker.conformance.Comparison.Aspect;
import io.pacekeeper.pacemaker.conformance.Decision;
import io.pacekeeper.pacemaker.conformance.OurEngine;
import io.pacekeeper.pacemaker.conformance.PacemakerDecider;
import io.pacekeeper.programs.CrmSimulate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Our decisions are those that Pacemaker once took about the same clusters, also where there is no
 * {@code crm_simulate}. Its answers are kept as digests, a line for each cluster: who makes the
 * cluster, from which seed, the digest of the cluster, and that of each {@link Aspect}.
 *
 * <p>{@code -Danswers.rewrite=true} asks Pacemaker anew and writes the file; that is due after
 * every change to what makes the clusters.
 */
class RecordedAnswersTest {
  private static final Path FILE = Path.of("src/test/resources/pacemaker-answers.txt");
  private static final int CLUSTERS_OF_EACH = 300;
  private static final int DIGITS = 10;
  private static final Map<String, LongFunction<String>> MAKERS =
      Map.of("a", RandomCib::of, "b", io.pacekeeper.pacemaker.conformance.RandomCib::of);

  /** Seeds of the first maker that were once decided differently. */
  private static final List<Integer> FOUND_BEFORE = List.of(200655, 201413, 201697, 203357);

  /** The clusters that show a known difference of docs/conformance.md. */
  private static final List<String> DIFFERENT = List.of("a 154 ", "b 146 ");

  @TempDir private Path folder;

  @Test
  void clustersAreDecidedAsPacemakerOnceDecidedThem() throws IOException {
    if (Boolean.getBoolean("answers.rewrite")) {
      rewrite();
    }
    List<String> otherwise = new ArrayList<>();
    List<String> lines = Files.readAllLines(FILE);
    for (String line : lines) {
      String[] words = line.split(" ");
      String cib = MAKERS.get(words[0]).apply(Long.parseLong(words[1]));
      assertThat(digest(cib))
          .as(
              "cluster %s %s: it is made in another way now; -Danswers.rewrite=true",
              words[0], words[1])
          .isEqualTo(words[2]);
      String found = line(words[0], words[1], cib, new OurEngine().decide(cib, List.of()));
      if (!found.equals(line)) {
        otherwise.add(line + " | " + found);
      }
    }
    assertThat(lines).hasSizeGreaterThan(CLUSTERS_OF_EACH);
    assertThat(otherwise)
        .as("clusters that are decided otherwise; java -Dmaker=MAKER ...Fuzz SEED 1 shows in what")
        .isEmpty();
  }

  private void rewrite() throws IOException {
    assumeTrue(CrmSimulate.installed(), CrmSimulate::absence);
    PacemakerDecider pacemaker = new PacemakerDecider(folder);
    List<String> lines = new ArrayList<>();
    for (String maker : List.of("a", "b")) {
      for (int seed = 0, found = 0; found < CLUSTERS_OF_EACH; seed++) {
        String cib = MAKERS.get(maker).apply(seed);
        Decision decision = pacemaker.decide(cib, List.of());
        if (Fuzz.comparable(decision)) {
          lines.add(line(maker, Integer.toString(seed), cib, decision));
          found++;
        }
      }
    }
    for (int seed : FOUND_BEFORE) {
      String cib = RandomCib.of(seed);
      lines.add(line("a", Integer.toString(seed), cib, pacemaker.decide(cib, List.of())));
    }
    lines.removeIf(line -> DIFFERENT.stream().anyMatch(line::startsWith));
    Files.write(FILE, lines);
  }

  private static String line(String maker, String seed, String cib, Decision decision) {
    StringBuilder line = new StringBuilder(maker);
    line.append(' ').append(seed).append(' ').append(digest(cib));
    Comparison comparison = Comparison.of(decision, decision);
    for (Aspect aspect : Aspect.values()) {
      line.append(' ').append(digest(String.join("\n", comparison.expected().get(aspect))));
    }
    return line.toString();
  }

  private static String digest(String text) {
    try {
      byte[] bytes =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(bytes).substring(0, DIGITS);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
