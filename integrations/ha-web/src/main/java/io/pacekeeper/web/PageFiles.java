package io.pacekeeper.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files of the page, which are all in this jar. */
final class PageFiles {
  /** Leaves out what is null or empty, as the released answers of the page's routes do. */
  static final ObjectMapper JSON =
      new ObjectMapper().setDefaultPropertyInclusion(JsonInclude.Include.NON_EMPTY);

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
  private static final JsonNode TEXTS = texts();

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
        .matcher(TEXTS.required(key).asText())
        .replaceAll(place -> Matcher.quoteReplacement(values[Integer.parseInt(place.group(1))]));
  }

  private static JsonNode texts() {
    try (InputStream in = PageFiles.class.getResourceAsStream("texts.json")) {
      return JSON.readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
