package io.pacekeeper.lab.day;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What docs/administration.md shows at a terminal is part of the tested day. */
class AdministrationPageTest {
  private static final Path PAGE =
      Path.of("").toAbsolutePath().getParent().resolve("docs/administration.md");

  @Test
  void everyExampleIsPartOfTheDay() throws IOException {
    List<DayPage.Step> day = steps(AdministratorsDayTest.PAGE);
    List<DayPage.Step> examples = steps(PAGE);

    assertThat(examples).hasSizeGreaterThan(20);
    assertThat(examples)
        .allMatch(example -> day.stream().anyMatch(step -> shows(step, example)), "in the day");
  }

  /** An example may leave out lines of the output, and say so by three dots. */
  private static boolean shows(DayPage.Step step, DayPage.Step example) {
    List<String> shown = example.output().stream().filter(line -> !line.equals("...")).toList();
    return step.command().equals(example.command())
        && Varying.replaced(step.output()).containsAll(Varying.replaced(shown));
  }

  private static List<DayPage.Step> steps(Path page) throws IOException {
    return DayPage.of(Files.readAllLines(page)).steps();
  }
}
