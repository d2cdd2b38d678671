package io.pacekeeper.web;

import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files of the page, which are all in this jar. */
final class PageFiles {
  private static final Pattern NAME = Pattern.compile("[a-z]+\\.(html|css|js|json|svg)");
  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          "text/html",
          "css",
          "text/css",
          "js",
          "text/javascript",
          "json",
          "application/json",
          "svg",
          "image/svg+xml");
  private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");
  private static final JsonObject TEXTS = texts();

  private PageFiles() {}

  static void send(String name, HttpServletResponse response) throws IOException {
    Matcher file = NAME.matcher(name);
    try (InputStream in = file.matches() ? PageFiles.class.getResourceAsStream(name) : null) {
      if (in == null) {
        throw new Refusal(HttpServletResponse.SC_NOT_FOUND, "notFound");
      }
      response.setContentType(TYPES.get(file.group(1)) + ";charset=UTF-8");
      in.transferTo(response.getOutputStream());
    }
  }

  static String text(String key, String... values) {
    return PLACE
        .matcher(JsonReader.of(TEXTS).text(key))
        .replaceAll(place -> Matcher.quoteReplacement(values[Integer.parseInt(place.group(1))]));
  }

  private static JsonObject texts() {
    try (InputStream in = PageFiles.class.getResourceAsStream("texts.json")) {
      return DocumentFormat.parse(Objects.requireNonNull(in).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
