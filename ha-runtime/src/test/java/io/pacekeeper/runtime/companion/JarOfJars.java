package io.pacekeeper.runtime.companion;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Builds a jar that contains the companion's jars as nested jars, as an application's executable
 * jar does.
 */
final class JarOfJars {
  private static final Pattern NEEDED = Pattern.compile("/(ha-|slf4j-api)[^/]*$");

  private JarOfJars() {}

  /** Writes the outer jar to {@code file}, and returns the URLs of the nested jars. */
  static List<String> make(Path file) throws IOException {
    List<String> addresses = new ArrayList<>();
    try (ZipOutputStream outer = new ZipOutputStream(Files.newOutputStream(file))) {
      outer.setLevel(Deflater.NO_COMPRESSION);
      for (Path path : needed()) {
        String name = "lib/" + addresses.size() + ".jar";
        outer.putNextEntry(new ZipEntry(name));
        outer.write(content(path));
        addresses.add("jar:" + file.toUri() + "!/" + name + "!/");
      }
    }
    return addresses;
  }

  /** Writes the companion's jars as plain files into a folder, and returns their paths. */
  static List<String> beside(Path folder) throws IOException {
    List<String> files = new ArrayList<>();
    for (Path path : needed()) {
      files.add(Files.write(folder.resolve(files.size() + ".jar"), content(path)).toString());
    }
    return files;
  }

  private static List<Path> needed() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .map(Path::of)
        .filter(path -> Files.isDirectory(path) || NEEDED.matcher(path.toString()).find())
        .filter(Files::exists)
        .toList();
  }

  private static byte[] content(Path path) throws IOException {
    return Files.isDirectory(path) ? pack(path) : Files.readAllBytes(path);
  }

  private static byte[] pack(Path folder) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream jar = new ZipOutputStream(bytes);
        Stream<Path> files = Files.walk(folder)) {
      jar.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        jar.putNextEntry(new ZipEntry(folder.relativize(file).toString()));
        Files.copy(file, jar);
      }
    }
    return bytes.toByteArray();
  }
}
