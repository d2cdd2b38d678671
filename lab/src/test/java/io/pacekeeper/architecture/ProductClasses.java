package io.pacekeeper.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.core.importer.Locations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The classes of all modules without their tests. Reading them takes seconds, so it is done once.
 */
final class ProductClasses {
  static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(location -> !location.contains("/io/pacekeeper/programs/"))
          .importLocations(
              Locations.ofPackage("io.pacekeeper").stream()
                  .map(ProductClasses::asCompiled)
                  .toList());

  private ProductClasses() {}

  /** In a desugared class, ArchUnit would overlook all that a lambda does. */
  private static Location asCompiled(Location packaged) {
    Matcher jar = Pattern.compile("/(ha-[a-z]+)-[^/]+\\.jar").matcher(packaged.asURI().toString());
    Path classes = Path.of("..", jar.find() ? jar.group(1) : "none", "target", "classes");
    return Files.isDirectory(classes)
        ? Location.of(classes.toAbsolutePath().normalize())
        : packaged;
  }
}
