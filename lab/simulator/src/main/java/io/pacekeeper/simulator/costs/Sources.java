package io.pacekeeper.simulator.costs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * A snapshot of source files and resources, so that the working tree may change during a
 * comparison.
 *
 * @param files the contents by the path from the root of the checkout
 */
record Sources(SortedMap<String, byte[]> files) {
  private static final String RESOURCES = "/src/main/resources/";

  static Sources read(Path root, List<String> folders) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (String folder : folders) {
      try (Stream<Path> paths = Files.walk(root.resolve(folder))) {
        for (Path file : paths.filter(Files::isRegularFile).toList()) {
          String name = root.relativize(file).toString().replace(File.separatorChar, '/');
          if (name.endsWith(".java") || name.contains(RESOURCES)) {
            files.put(name, Files.readAllBytes(file));
          }
        }
      }
    }
    return new Sources(files);
  }

  /** Returns a name that changes with each file, and with the libraries. */
  String fingerprint(String libraries) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(libraries.getBytes(UTF_8));
      files.forEach((name, content) -> {
        digest.update(("\0" + name + "\0").getBytes(UTF_8));
        digest.update(content);
      });
      return HexFormat.of().formatHex(digest.digest(), 0, 8);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /** Compiles into a folder, and returns whether that has succeeded. Errors go to the console. */
  boolean compile(String classPath, Path classes) throws IOException {
    List<JavaFileObject> java = new ArrayList<>();
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      String name = file.getKey();
      if (name.contains(RESOURCES)) {
        Path copy = classes.resolve(name.substring(name.indexOf(RESOURCES) + RESOURCES.length()));
        Files.createDirectories(requireNonNull(copy.getParent()));
        // Two modules may have a list of services with the same name.
        Files.write(copy, file.getValue(), CREATE, APPEND);
      } else {
        java.add(new Text(name, new String(file.getValue(), UTF_8)));
      }
    }
    // A fixed release lets each supported JDK run the classes that another has left.
    List<String> options =
        List.of(
            "--release",
            "25",
            "-proc:none",
            "-parameters",
            "-XDstringConcat=inline",
            "-Xmaxerrs",
            "5",
            "-cp",
            classPath,
            "-d",
            classes.toString());
    return ToolProvider.getSystemJavaCompiler()
        .getTask(null, null, null, options, null, java)
        .call();
  }

  private static final class Text extends SimpleJavaFileObject {
    private final String content;

    Text(String name, String content) {
      super(Path.of("/", name).toUri(), JavaFileObject.Kind.SOURCE);
      this.content = content;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return content;
    }
  }
}
