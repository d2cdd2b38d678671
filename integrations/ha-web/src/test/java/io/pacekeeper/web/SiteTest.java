package io.pacekeeper.web;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.ResourceHandler;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** The site of the manual, as {@code ci/site/run} builds it and a reader uses it. */
@Tag("thorough")
class SiteTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final String FIRST_RESULT = ".md-search-result__link";

  @TempDir private static Path folder;

  @AutoClose("stop")
  private static final Server SERVER =
      new Server(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

  private record Execution(int status, String output) {}

  @BeforeAll
  static void buildAndServe() throws Exception {
    Browser.program("mkdocs");
    String site = folder.resolve("site").toString();
    Execution build = run(ROOT.resolve("ci/site/run").toString(), "--site-dir", site);
    assertThat(build.status()).as(build.output()).isZero();

    ResourceHandler files = new ResourceHandler();
    files.setBaseResourceAsString(site);
    SERVER.setHandler(files);
    SERVER.start();
  }

  @Test
  void aSearchForCronFindsThePageOfJobsWithoutAnotherHost() {
    try (Browser browser = new Browser()) {
      open(browser, "index.html");
      browser.click(".md-search__input");
      browser.sees(".md-search-result__meta", "Type to start searching");

      browser.type("cron");

      browser.sees(FIRST_RESULT, "Scheduled jobs");
      assertThat(requestsToOtherHosts(browser)).isZero();
      browser.find(FIRST_RESULT).click();
      browser.sees(".md-content h1", "Scheduled jobs");
      assertThat(requestsToOtherHosts(browser)).isZero();
    }
  }

  @Test
  void theNavigationLeadsThroughAShelfToAPageOutsideDocs() {
    try (Browser browser = new Browser()) {
      open(browser, "index.html");

      browser.find(".md-tabs").findElement(By.linkText("Reference")).click();
      browser.sees(".md-tabs__link--active", "Reference");
      browser.find(".md-nav--primary a[href$='UPGRADING.html']").click();

      browser.sees(".md-content h1", "Upgrading");
    }
  }

  @Test
  void theSummaryOfTheGuaranteesFitsOnOneScreen() {
    try (Browser browser = new Browser()) {
      open(browser, "guarantees.html");

      String end = "document.getElementById('what-you-can-rely-on').previousElementSibling";
      assertThat(browser.number(end + ".getBoundingClientRect().bottom"))
          .isLessThan(browser.number("innerHeight"));
    }
  }

  @Test
  void theBuildRefusesBrokenLinksAndFilesFromOtherHosts() throws Exception {
    Path copy = folder.resolve("copy");
    assertThat(run(ROOT.resolve("ci/copy-tree").toString(), copy.toString()).status()).isZero();
    Files.writeString(
        copy.resolve("docs/concepts.md"),
        """

        [a](gone.md) [b](../Gone.java) [c](jobs.md#gone) ![d](https://host.invalid/d.png)
        """,
        StandardOpenOption.APPEND);

    Execution build = run(copy.resolve("ci/site/run").toString());

    assertThat(build.status()).isNotZero();
    assertThat(build.output())
        .contains(
            "concepts.html links to gone.md, but there is no such file",
            "concepts.html links to ../Gone.java, but there is no such file",
            "concepts.html links to jobs.html#gone, but there is no such heading",
            "concepts.html loads https://host.invalid/d.png from another host");
  }

  private static void open(Browser browser, String page) {
    browser.driver.get("http://localhost:" + SERVER.getURI().getPort() + "/" + page);
  }

  private static long requestsToOtherHosts(Browser browser) {
    return browser.number(
        "performance.getEntriesByType('resource').filter(it => !it.name.startsWith(origin)).length");
  }

  private static Execution run(String... command) throws IOException, InterruptedException {
    Path log = Files.createTempFile(folder, "run", ".log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(3, MINUTES)).as("%s has ended", command[0]).isTrue();
      return new Execution(process.exitValue(), Files.readString(log));
    } finally {
      process.destroy();
    }
  }
}
