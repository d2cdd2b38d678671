package io.pacekeeper.store;

import io.pacekeeper.runtime.file.FileProblem;
import io.pacekeeper.runtime.file.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A name and a password by which a client authenticates to the store. {@link #toString} shows
 * neither.
 */
public final class Credentials {

  /** The environment variable that holds {@code user:password}. */
  public static final String VARIABLE = "PACEKEEPER_CREDENTIALS";

  /** The environment variable that names a file with {@code user:password}. */
  public static final String FILE_VARIABLE = "PACEKEEPER_CREDENTIALS_FILE";

  private final byte[] token;

  private Credentials(byte[] token) {
    this.token = token;
  }

  /**
   * Creates credentials from a name and a password, which is copied.
   *
   * @throws IllegalArgumentException if the name is empty or has a colon, or the password is empty
   */
  public static Credentials of(String user, char[] password) {
    if (user.isEmpty() || user.contains(":")) {
      // Mask the text after the colon, because it is probably the password.
      throw new IllegalArgumentException(
          "the user of the credentials must have a name without a colon, but it is '%s'"
              .formatted(user.replaceFirst("(?s):.*", ":***")));
    }
    if (password.length == 0) {
      throw new IllegalArgumentException("the password of the user " + user + " is empty");
    }
    var encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(password));
    byte[] name = (user + ":").getBytes(StandardCharsets.UTF_8);
    byte[] token = Arrays.copyOf(name, name.length + encoded.remaining());
    encoded.get(token, name.length, encoded.remaining());
    return new Credentials(token);
  }

  /** Creates credentials from the result of {@link #token}. */
  public static Credentials ofToken(byte[] token) {
    return new Credentials(token.clone());
  }

  /**
   * Parses {@code user:password}, ignoring surrounding white space.
   *
   * @param where the source of the text, which error messages name instead of showing the text
   * @throws IllegalArgumentException if the text is malformed
   */
  public static Credentials parse(String where, char[] text) {
    int from = 0;
    int end = text.length;
    while (end > 0 && Character.isWhitespace(text[end - 1])) {
      end--;
    }
    while (from < end && Character.isWhitespace(text[from])) {
      from++;
    }
    int colon = from;
    boolean oneLine = true;
    for (int i = end - 1; i >= from; i--) {
      colon = text[i] == ':' ? i : colon;
      oneLine &= text[i] != '\n';
    }
    if (colon == from || colon == end - 1 || !oneLine) {
      throw new IllegalArgumentException(where + " must contain one line: user:password");
    }
    char[] password = Arrays.copyOfRange(text, colon + 1, end);
    try {
      return of(new String(text, from, colon - from).strip(), password);
    } finally {
      Arrays.fill(password, ' ');
    }
  }

  /**
   * Reads a file with the single line {@code user:password}.
   *
   * @throws IllegalArgumentException if the file is unreadable or malformed
   */
  public static Credentials read(Path file) {
    if (file.toString().isEmpty()) {
      throw new IllegalArgumentException(
          "the name of the credentials file is empty: name a file, or remove the setting");
    }
    try {
      return parse("the credentials file " + file, TextFile.read(file).toCharArray());
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the credentials file " + file + " cannot be read: " + FileProblem.reason(e), e);
    }
  }

  /**
   * Returns the credentials that these environment variables give, or null.
   *
   * @throws IllegalArgumentException if they are unreadable or malformed
   */
  public static @Nullable Credentials from(Map<String, String> environment) {
    String text = environment.get(VARIABLE);
    if (text != null) {
      return parse(VARIABLE, text.toCharArray());
    }
    String file = fileIn(environment);
    return file == null ? null : read(Path.of(file));
  }

  /**
   * Returns the value of the environment variable {@link #FILE_VARIABLE}, or null if it is not set.
   *
   * @throws IllegalArgumentException if the value is empty, or looks like a password and not a path
   */
  public static @Nullable String fileIn(Map<String, String> environment) {
    String file = environment.get(FILE_VARIABLE);
    if (file != null && file.isBlank()) {
      throw new IllegalArgumentException(
          FILE_VARIABLE + " is empty: set it to a file with user:password, or unset it");
    } else if (file != null && file.matches("(?s)[^/:]{2,}:.+") && !new File(file).exists()) {
      throw new IllegalArgumentException(
          FILE_VARIABLE + " names no file: if it holds user:password itself, use " + VARIABLE);
    }
    return file;
  }

  /** Returns whether a password ends in white space, which {@link #parse} would drop. */
  public static boolean endsInWhiteSpace(char[] password) {
    return password.length > 0 && Character.isWhitespace(password[password.length - 1]);
  }

  /** Returns the name of the user. */
  public String user() {
    return new String(token, 0, colon(), StandardCharsets.UTF_8);
  }

  private int colon() {
    int colon = 0;
    while (token[colon] != ':') {
      colon++;
    }
    return colon;
  }

  /** Returns a copy of the password. */
  public char[] password() {
    int from = colon() + 1;
    var decoded = StandardCharsets.UTF_8.decode(ByteBuffer.wrap(token, from, token.length - from));
    char[] password = new char[decoded.remaining()];
    decoded.get(password);
    return password;
  }

  /** Returns {@code user:password} in UTF-8, as it is sent to the store. */
  public byte[] token() {
    return token.clone();
  }

  @Override
  public String toString() {
    return "Credentials[...]";
  }
}
