package io.pacekeeper.spring;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.springframework.boot.loader.tools.Library;
import org.springframework.boot.loader.tools.LibraryScope;
import org.springframework.boot.loader.tools.Repackager;

/** Packs the example as Spring Boot's plugins for Maven and Gradle do. */
final class FatJar {
  private static final Pattern FOR_TESTS =
      Pattern.compile(
          "(junit|assertj|loader-tools|spring-boot-test|spring-test|security|kafka|scala|spring-integration|reactor|amqp|rabbit|jms|artemis|activemq|qpid)[^/]*$");

  private FatJar() {}

  /** Returns the jar, with the class path of this JVM except for what only tests need. */
  static Path make(Path folder) throws IOException {
    Path example = Path.of("com/example");
    Path application = folder.resolve("application.jar");
    List<Library> libraries = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
      Path path = Path.of(entry);
      if (Files.isDirectory(path.resolve(example))) {
        pack(path, application);
      } else if (Files.exists(path) && !FOR_TESTS.matcher(entry).find()) {
        Path jar = path;
        if (Files.isDirectory(path)) {
          jar = folder.resolve("module" + libraries.size() + ".jar");
          pack(path, jar);
        }
        libraries.add(new Library(jar.toFile(), LibraryScope.COMPILE));
      }
    }
    Path fat = folder.resolve("fat.jar");
    Repackager repackager = new Repackager(application.toFile());
    repackager.setMainClass("com.example.ledger.LedgerApplication");
    repackager.repackage(
        fat.toFile(),
        callback -> {
          for (Library library : libraries) {
            callback.library(library);
          }
        });
    return fat;
  }

  /** Packs the files of a folder, of this test's own folder only those of the example. */
  private static void pack(Path from, Path to) throws IOException {
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(to));
        Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = from.relativize(file).toString();
        if (!to.endsWith("application.jar") || !name.startsWith("io/")) {
          jar.putNextEntry(new ZipEntry(name));
          Files.copy(file, jar);
        }
      }
    }
  }
}
