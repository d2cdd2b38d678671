package io.pacekeeper.spring;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;

/**
 * Guesses the class of a lazy bean from the code of its {@code @Bean} method, because we must not
 * create every lazy bean to see its class. A wrong guess costs a warning, or creates one bean
 * early.
 */
final class LazyBeans {
  private static final Logger LOG = LoggerFactory.getLogger(LazyBeans.class);

  private LazyBeans() {}

  /** Reports each class that the declared type of a singleton hides, with the name of the bean. */
  static void forEachHidden(
      ConfigurableListableBeanFactory factory, BiConsumer<String, Class<?>> action) {
    for (String name : factory.getBeanDefinitionNames()) {
      if (!factory.containsSingleton(name)
          && factory.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
          && definition.isSingleton()) {
        Method method = definition.getResolvedFactoryMethod();
        if (method != null
            && !method.getDeclaringClass().getName().startsWith("org.springframework.")) {
          classesOf(method).forEach(type -> action.accept(name, type));
        }
      }
    }
  }

  private static Set<Class<?>> classesOf(Method method) {
    Set<Class<?>> classes = new LinkedHashSet<>();
    try {
      for (String name : namesIn(method)) {
        Class<?> type = ClassUtils.forName(name, method.getDeclaringClass().getClassLoader());
        if (type != method.getReturnType() && method.getReturnType().isAssignableFrom(type)) {
          classes.add(type);
        }
      }
    } catch (IOException | ClassNotFoundException | RuntimeException | LinkageError e) {
      LOG.debug("The code of {} cannot be read", method, e);
    }
    return classes;
  }

  /** Returns the classes that a method creates, or gets from another method. */
  private static Set<String> namesIn(Method method) throws IOException {
    Set<String> names = new LinkedHashSet<>();
    MethodVisitor calls =
        new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public void visitMethodInsn(
              int opcode, String owner, String name, String descriptor, boolean isInterface) {
            Type result =
                name.equals("<init>") ? Type.getObjectType(owner) : Type.getReturnType(descriptor);
            if (result.getSort() == Type.OBJECT) {
              names.add(result.getClassName());
            }
          }
        };
    ClassVisitor methods =
        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return name.equals(method.getName())
                    && descriptor.equals(Type.getMethodDescriptor(method))
                ? calls
                : null;
          }
        };
    Class<?> owner = method.getDeclaringClass();
    try (InputStream code = owner.getResourceAsStream(ClassUtils.getClassFileName(owner))) {
      if (code != null) {
        new ClassReader(code).accept(methods, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      }
    }
    return names;
  }
}
