package io.pacekeeper.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.programs.ChildJvm;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** The web page in Chromium, as Spring Boot serves it below the actuator's path. */
@Tag("slow")
class ShopPageTest {
  private static final Pattern PORT = Pattern.compile("Tomcat started on port (\\d+)");

  @AutoClose("quit")
  private final ChromeDriver browser = chromium();

  @Test
  void anOperatorPausesAndResumesTheReportAndSeesEachResult(@TempDir Path folder) throws Exception {
    try (ChildJvm shop =
        ChildJvm.startOn(
            System.getProperty("java.class.path"),
            folder.resolve("log"),
            ShopApplication.class,
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--pacekeeper.standalone-folder=" + folder.resolve("cluster"),
            "--management.pacekeeper.page.allow-changes=true")) {
      patiently()
          .failFast(() -> assertThat(shop.process().isAlive()).as(shop.output()).isTrue())
          .until(() -> shop.output().contains("Started ShopApplication"));
      String port = PORT.matcher(shop.output()).results().findFirst().orElseThrow().group(1);
      browser.get("http://localhost:" + port + "/actuator/pacekeeper-page");
      sees("#resource-tenants", "Started: 64");

      click("[title='Pause report?']");
      click("#action .primary[aria-disabled=false]");
      sees("#results .result", "Done Pause report", "report is now paused");

      click("[title='Resume report?']");
      sees("#action", "Requested by");
      click("#action .primary[aria-disabled=false]");
      sees("#results .result", "Done Resume report", "report is no longer paused");
    }
  }

  private void click(String selector) {
    patiently().untilAsserted(() -> browser.findElement(By.cssSelector(selector)).click());
  }

  private void sees(String selector, String... texts) {
    patiently()
        .untilAsserted(() ->
            assertThat(browser.findElement(By.cssSelector(selector)).getText()).contains(texts));
  }

  private static ConditionFactory patiently() {
    return await().atMost(Duration.ofMinutes(2)).ignoreExceptions();
  }

  private static ChromeDriver chromium() {
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(program("chromium"))
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-background-networking",
                "--window-size=1440,1600",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost");
    if ("root".equals(System.getProperty("user.name"))) {
      options.addArguments("--no-sandbox"); // Chromium does not start as root without it.
    }
    return new ChromeDriver(
        new ChromeDriverService.Builder().usingDriverExecutable(program("chromedriver")).build(),
        options);
  }

  private static File program(String name) {
    Optional<File> found =
        Stream.of(String.valueOf(System.getenv("PATH")).split(File.pathSeparator, -1))
            .map(folder -> new File(folder, name))
            .filter(File::canExecute)
            .findFirst();
    assumeTrue(found.isPresent(), name + " is not installed");
    return found.orElseThrow();
  }
}
