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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Our decisions are those that Pacemaker once took about the same clusters, also where there is no
 * {@code crm_simulate}. Its answers are kept as digests, a line for each cluster: its seed or file,
 * the digest of the cluster, and that of each {@link Aspect}.
 *
 * <p>{@code -Danswers.rewrite=true} asks Pacemaker anew and writes the file; that is due after
 * every change to what makes the clusters.
 */
class RecordedAnswersTest {
  private static final Path FILE = Path.of("src/test/resources/pacemaker-answers.txt");
  private static final int SEEDS = 600;
  private static final int DIGITS = 10;

  /** Clusters that were once decided differently. They are files, which outlast a new generator. */
  private static final Path FOUND_BEFORE = Path.of("src/test/resources/found-before");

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
      String cib = cluster(words[0]);
      assertThat(digest(cib))
          .as("cluster %s: it is made in another way now; -Danswers.rewrite=true", words[0])
          .isEqualTo(words[1]);
      String found = line(words[0], cib, new OurEngine().decide(cib, List.of()));
      if (!found.equals(line)) {
        otherwise.add(line + " | " + found);
      }
    }
    assertThat(lines).hasSizeGreaterThan(SEEDS * 9 / 10);
    assertThat(otherwise)
        .as("clusters that are decided otherwise; Fuzz SEED 1, or One FILE, shows in what")
        .isEmpty();
  }

  private void rewrite() throws IOException {
    assumeTrue(CrmSimulate.installed(), CrmSimulate::absence);
    PacemakerDecider pacemaker = new PacemakerDecider(folder);
    List<String> lines = new ArrayList<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      String cib = RandomCib.of(seed);
      Decision decision = pacemaker.decide(cib, List.of());
      if (Fuzz.comparable(decision)) {
        lines.add(line(Integer.toString(seed), cib, decision));
      }
    }
    try (Stream<Path> files = Files.list(FOUND_BEFORE)) {
      for (String name : files.map(file -> file.getFileName().toString()).sorted().toList()) {
        String cib = cluster(name);
        lines.add(line(name, cib, pacemaker.decide(cib, List.of())));
      }
    }
    Files.write(FILE, lines);
  }

  private static String cluster(String name) throws IOException {
    return name.endsWith(".xml")
        ? Files.readString(FOUND_BEFORE.resolve(name))
        : RandomCib.of(Long.parseLong(name));
  }

  private static String line(String name, String cib, Decision decision) {
    StringBuilder line = new StringBuilder(name).append(' ').append(digest(cib));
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
