package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;

/**
 * The distribution's Chromium, without a window. A test that needs it is skipped where it is
 * missing.
 */
final class Browser implements AutoCloseable {
  final ChromeDriver driver;

  Browser() {
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(program("chromium"))
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--hide-scrollbars",
                // The page has to work offline.
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost");
    if ("root".equals(System.getProperty("user.name"))) {
      options.addArguments("--no-sandbox"); // Chromium does not start as root without it.
    }
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(program("chromedriver"))
                .build(),
            options);
    resize(1440, 900);
  }

  /** Finds a program, or skips the test. */
  static File program(String name) {
    Optional<File> found =
        Stream.of(String.valueOf(System.getenv("PATH")).split(File.pathSeparator, -1))
            .map(folder -> new File(folder, name))
            .filter(File::canExecute)
            .findFirst();
    assumeTrue(found.isPresent(), name + " is not installed");
    return found.orElseThrow();
  }

  void open(PageServer server) {
    driver.get("http://localhost:" + server.port() + "/");
  }

  void logIn(PageServer server, String user) {
    logIn(server, user, "Healthy");
  }

  void logIn(PageServer server, String user, String headline) {
    open(server);
    sees("#login", "Log in");
    type(user, Keys.TAB, Shop.password(user), Keys.ENTER);
    sees("#health", headline);
  }

  /** Types where the focus is. */
  void type(CharSequence... keys) {
    driver.switchTo().activeElement().sendKeys(keys);
  }

  WebElement find(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  void sees(String selector, String... texts) {
    eventually(() -> assertThat(find(selector).getText()).contains(texts));
  }

  void click(String selector) {
    eventually(() -> {
      WebElement control = find(selector + ":enabled:not([aria-disabled=true])");
      // The driver does not scroll to a control that a banner covers.
      driver.executeScript("arguments[0].scrollIntoView({block: 'nearest'})", control);
      control.click();
    });
  }

  void focus(String selector) {
    eventually(() -> driver.executeScript("arguments[0].focus()", find(selector)));
    hasFocusOn(selector);
  }

  void hasFocusOn(String selector) {
    eventually(() -> assertThat(driver.switchTo().activeElement()).isEqualTo(find(selector)));
  }

  /** Presses keys as a person does, without first giving the focus to anything. */
  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  void has(String selector) {
    eventually(() -> find(selector));
  }

  void lacks(String selector) {
    eventually(() -> assertThat(driver.findElements(By.cssSelector(selector))).isEmpty());
  }

  /** Holds back the page's requests for a path, until {@link #release}. */
  void hold(String path) {
    driver.executeScript(
        """
        const [path, real] = [arguments[0], fetch];
        const released = new Promise(resolve => { window.release = resolve; });
        window.fetch = (url, options) =>
          (url === path ? released : Promise.resolve()).then(() => real(url, options));
        """,
        path);
  }

  void release() {
    driver.executeScript("release()");
  }

  void resize(int width, long height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  long number(String script) {
    return ((Number) Objects.requireNonNull(driver.executeScript("return " + script))).longValue();
  }

  static void eventually(ThrowingRunnable check) {
    await()
        .atMost(Duration.ofSeconds(30))
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .untilAsserted(check);
  }

  @Override
  public void close() {
    driver.quit();
  }
}
