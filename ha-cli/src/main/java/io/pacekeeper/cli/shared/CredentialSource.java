package io.pacekeeper.cli.shared;

import io.pacekeeper.api.HaException;
import io.pacekeeper.runtime.file.FileProblem;
import io.pacekeeper.runtime.file.TextFile;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.StoreSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads credentials and passwords from a file, the environment or the terminal. Never from an
 * argument, which all users of the host can read.
 */
public final class CredentialSource {
  private static final String NEW_PASSWORD = "PACEKEEPER_NEW_PASSWORD";

  private final Map<String, String> environment;
  private final Prompt prompt;

  CredentialSource(Map<String, String> environment, Prompt prompt) {
    this.environment = environment;
    this.prompt = prompt;
  }

  /**
   * Returns the credentials, or null if there are none.
   *
   * @param file the credentials file from the command line, or null
   * @param ask whether to ask at the terminal
   * @param exact whether trailing white space is part of the password
   * @throws HaException if the credentials cannot be read, or there is no terminal to ask at
   */
  @Nullable Credentials credentials(@Nullable String file, boolean ask, boolean exact) {
    String text = environment.get(Credentials.VARIABLE);
    if (ask) {
      return asked();
    } else if (file == null && text != null) {
      return parsed(Credentials.VARIABLE, text, exact);
    }
    String named =
        file == null ? CommandInput.checked(() -> Credentials.fileIn(environment)) : file;
    if (named == null && exact) {
      throw new HaException(
          "--exact-password needs credentials: use --credentials-file or " + Credentials.VARIABLE);
    }
    return named == null
        ? null
        : parsed("the credentials file " + named, read("credentials", named), exact);
  }

  private static Credentials parsed(String where, String text, boolean exact) {
    Credentials stripped = CommandInput.checked(() -> Credentials.parse(where, text.toCharArray()));
    return exact
        ? Credentials.of(stripped.user(), text.substring(text.indexOf(':') + 1).toCharArray())
        : stripped;
  }

  /**
   * Throws if a new ZooKeeper cluster would be created with a password that ends in white space.
   */
  public static void requireFitForACluster(StoreSettings settings) {
    Credentials given = settings.credentials();
    if (given != null && CommandInput.checked(settings::provider).hasOpenClusters()) {
      requireNoWhiteSpaceAtTheEnd(given.user(), given.password());
    }
  }

  private static void requireNoWhiteSpaceAtTheEnd(String user, char[] password) {
    if (Credentials.endsInWhiteSpace(password)) {
      throw new HaException(
          "nothing changed, because the new password of %s ends in white space, such as a line end: remove that"
              .formatted(user));
    }
  }

  private Credentials asked() {
    String user = prompt.line("User: ");
    char[] password = user == null ? null : prompt.password("Password: ");
    if (user == null || password == null) {
      throw new HaException(
          "cannot ask for credentials without a terminal: put them into a file and use"
              + " --credentials-file");
    }
    if (user.isBlank() || user.contains(":") || password.length == 0) {
      throw new HaException(
          "the user name must not be empty or contain a colon, and the password must not be empty");
    }
    return Credentials.of(user.strip(), password);
  }

  /**
   * Returns a new password.
   *
   * @param user the user who gets it
   * @param file a file with the password, or null. It may hold {@code user:password}, so that it
   *     can also serve as a credentials file
   * @throws HaException if the password cannot be read, or there is no terminal to ask at
   */
  public char[] newPassword(String user, @Nullable String file) {
    String text = file == null ? environment.get(NEW_PASSWORD) : read("password", file).strip();
    String named = user + ":";
    char[] password =
        text == null
            ? askedTwice(user)
            : (text.startsWith(named) ? text.substring(named.length()) : text).toCharArray();
    requireNoWhiteSpaceAtTheEnd(user, password);
    if (password.length == 0 || (text != null && text.contains("\n"))) {
      throw new HaException("the new password of " + user + " must be one line that is not empty");
    }
    return password;
  }

  private char[] askedTwice(String user) {
    char[] once = prompt.password("New password for " + user + ": ");
    char[] again = once == null ? null : prompt.password("Repeat the password: ");
    if (once == null || again == null) {
      throw new HaException(
          "cannot ask for the new password of "
              + user
              + " without a terminal: put it into a file and use --password-file");
    }
    if (!Arrays.equals(once, again)) {
      throw new HaException("the two passwords differ; nothing changed");
    }
    return once;
  }

  private static String read(String what, String file) {
    if (file.isEmpty()) {
      throw new HaException("the name of the " + what + " file is empty: name a file");
    }
    try {
      return TextFile.read(Path.of(file));
    } catch (IOException e) {
      throw new HaException(
          "cannot read the %s file %s: %s".formatted(what, file, FileProblem.reason(e)), e);
    }
  }
}
