package io.pacekeeper.core.cib;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.core.document.ConfigDocument;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import org.junit.jupiter.api.Test;

/** Spring Boot's class loader throws an ordinary exception once its jar was overwritten. */
class BrokenClassLoaderTest {
  @Test
  void aClassThatCannotBeLoadedIsNotTakenForABadConfig() throws Exception {
    URL[] core = {EffectiveResources.class.getProtectionDomain().getCodeSource().getLocation()};
    try (URLClassLoader loader =
        new URLClassLoader(core, getClass().getClassLoader()) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.equals(StartOrder.class.getName())) {
              throw new UncheckedIOException(new IOException("the jar was overwritten"));
            }
            return name.startsWith(EffectiveResources.class.getPackageName())
                ? findClass(name)
                : super.loadClass(name, resolve);
          }
        }) {
      Method of =
          loader
              .loadClass(EffectiveResources.class.getName())
              .getMethod("of", ConfigDocument.class);

      assertThatThrownBy(() -> of.invoke(null, ConfigDocument.EMPTY))
          .hasCauseInstanceOf(UncheckedIOException.class);
    }
  }
}
