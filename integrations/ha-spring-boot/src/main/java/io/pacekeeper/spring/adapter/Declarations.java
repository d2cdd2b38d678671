package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.InvalidDefinitionException;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds what the annotations and the properties of a context name, and refuses their mistakes. */
final class Declarations {
  private final ConfigurableApplicationContext context;
  private final ConfigurableListableBeanFactory factory;
  private final boolean hasNode;
  private final IdentityHashMap<Object, String> owners = new IdentityHashMap<>();
  private final Set<String> roles = new HashSet<>();
  private final Set<Library> libraries = EnumSet.noneOf(Library.class);

  final List<Resource> resources = new ArrayList<>();
  final List<Adapter> adapters = new ArrayList<>();

  /** The names of the parts that {@code start()} of the context would let work. */
  final List<String> startedWithTheContext = new ArrayList<>();

  Declarations(ConfigurableApplicationContext context, boolean hasNode) {
    this.hasNode = hasNode;
    this.context = context;
    this.factory = context.getBeanFactory();
    Map<String, Settings> settings = Settings.byId(context.getEnvironment());
    Map<String, String> annotated = annotatedBeans(factory);
    Set<String> ids = new TreeSet<>(settings.keySet());
    ids.addAll(annotated.keySet());
    for (String id : ids) {
      try {
        add(id, settings.getOrDefault(id, Settings.NONE), annotated.get(id));
      } catch (IllegalArgumentException | IllegalStateException e) {
        String problem =
            e instanceof InvalidDefinitionException invalid && invalid.resource().equals(id)
                ? invalid.problem()
                : String.valueOf(e.getMessage());
        throw new InvalidDefinitionException(id, problem, e);
      }
    }
  }

  /** Returns the names of the beans that need an adapter, by resource. Creates the lazy ones. */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  static Map<String, String> annotatedBeans(ConfigurableListableBeanFactory factory) {
    Map<String, String> found = new TreeMap<>();
    for (String name : factory.getBeanNamesForType(Object.class, true, false)) {
      Object made = factory.getSingleton(name);
      Class<?> type =
          made == null || made instanceof FactoryBean ? factory.getType(name, false) : typeOf(made);
      if (type != null && AnnotatedResource.needsAdapter(type)) {
        Object target = Part.targetOf(singleton(factory, name));
        String id = AnnotatedResource.idOf(type);
        String other = found.put(id, name);
        if (other != null && Part.targetOf(factory.getBean(other)) != target) {
          throw new IllegalArgumentException(
              "the beans %s and %s are both the resource %s: give each its own id"
                  .formatted(other, name, id));
        }
      }
    }
    return found;
  }

  private static Class<?> typeOf(Object bean) {
    return ClassUtils.getUserClass(Part.targetOf(bean));
  }

  private static Object singleton(BeanFactory factory, String name) {
    if (!factory.containsBean(name)) {
      throw new IllegalArgumentException("there is no bean '" + name + "': correct the name");
    }
    if (!factory.isSingleton(name) || factory.getBean(name) instanceof ScopedObject) {
      throw new IllegalArgumentException(
          "the bean "
              + name
              + " has several objects, so a stop could miss the one that runs: make it a singleton");
    }
    return factory.getBean(name);
  }

  private void limitPrefetch(Adapter adapter, Settings settings) {
    // A role can get its members later, and an application without a node may lack some.
    boolean needed = settings.role() != null || !hasNode;
    for (Part part : adapter.parts()) {
      needed |= part.limitPrefetch(settings.prefetchLimit());
    }
    if (!needed && settings.maxPrefetch() != null) {
      throw new IllegalArgumentException(
          "it has max-prefetch, but no Rabbit listener: remove the property");
    }
  }

  private void add(String id, Settings settings, @Nullable String annotated) {
    Set<String> beans = new LinkedHashSet<>(settings.beans());
    Class<?> type = null;
    if (annotated != null) {
      type = typeOf(factory.getBean(annotated));
      if (Lifecycle.class.isAssignableFrom(type)) {
        beans.add(annotated);
      }
    }
    Set<Listener> listeners = listeners(settings, type);
    if (!hasNode) {
      // A test or a batch job may have only some of the application's beans.
      beans.removeIf(name -> !factory.containsBean(name));
      listeners.removeIf(one -> !one.library().containers(factory).containsKey(one.id()));
      if (beans.isEmpty() && listeners.isEmpty() && settings.role() == null) {
        return;
      }
    }
    List<Part> parts = new ArrayList<>();
    beans.forEach(name -> parts.add(bean(name)));
    listeners.forEach(listener -> parts.addAll(partsOf(listener)));
    LeaderRole role = role(settings.role());
    if (role != null && !parts.isEmpty()) {
      throw new IllegalArgumentException(
          "it has both a role and " + parts.get(0).name + ": make two resources of them");
    }
    if (role == null && parts.isEmpty()) {
      throw new IllegalArgumentException(
          type == null
              ? "it has nothing to run: set beans, kafka-listeners, rabbit-listeners, jms-listeners or role below "
                  + AdaptedResources.PROPERTY
                  + "."
                  + id
              : type.getName()
                  + " has no method with @Start: add @Start and @Stop, implement SmartLifecycle, or add a listener for Kafka, Rabbit or JMS");
    }
    Adapter adapter = new Adapter(parts, role, settings.prefetchLimit());
    limitPrefetch(adapter, settings);
    adapter.parts().forEach(part -> claim(id, part));
    Resource resource = settings.resource(id, adapter);
    if (type != null) {
      resource = AnnotatedResource.adapted(type, resource);
    }
    if (resource.definition().isGloballyUnique()) {
      throw new IllegalArgumentException(
          "its numbered instances would share one bean: write @Start and @Stop methods that take the Activation");
    }
    adapters.add(adapter);
    resources.add(resource);
  }

  private Part bean(String name) {
    if (!(singleton(factory, name) instanceof SmartLifecycle bean)) {
      throw new IllegalArgumentException(
          "the bean " + name + " is no SmartLifecycle: implement that, or use @Start and @Stop");
    }
    return Part.of("the bean " + name, bean);
  }

  private record Listener(Library library, String id) {}

  private Set<Listener> listeners(Settings settings, @Nullable Class<?> annotated) {
    Set<Listener> found = new LinkedHashSet<>();
    for (Library library : Library.values()) {
      settings.listeners(library).forEach(id -> found.add(new Listener(library, id)));
      for (String id : annotated == null ? List.<String>of() : library.idsIn(annotated)) {
        found.add(new Listener(library, context.getEnvironment().resolvePlaceholders(id)));
      }
    }
    return found;
  }

  private List<Part> partsOf(Listener listener) {
    Library library = listener.library();
    if (asyncMethods().stream()
        .flatMap(library::idsThatCall)
        .map(context.getEnvironment()::resolvePlaceholders)
        .anyMatch(listener.id()::equals)) {
      throw new IllegalArgumentException(
          "the %s %s has @Async, so its work could go on after the stop: remove @Async"
              .formatted(library.listener(), listener.id()));
    }
    libraries.add(library);
    return library.parts(factory, listener.id());
  }

  private @Nullable LeaderRole role(@Nullable String name) {
    if (name == null || name.isBlank()) {
      return null;
    } else if (!Part.INTEGRATION) {
      throw new IllegalArgumentException(
          "a role needs spring-integration-core: add that dependency");
    } else if (!roles.add(name)) {
      throw new IllegalArgumentException(
          "the role " + name + " belongs to another resource, too: name it only once");
    }
    asyncMethods().forEach(LeaderRole::warnIfItListens);
    return new LeaderRole(name, context);
  }

  private List<Method> asyncMethods() {
    return Stream.of(factory.getSingletonNames())
        .flatMap(name -> Stream.ofNullable(factory.getSingleton(name)))
        .filter(AopUtils::isAopProxy)
        .flatMap(bean ->
            Stream.of(
                ReflectionUtils.getUniqueDeclaredMethods(
                    typeOf(bean), ReflectionUtils.USER_DECLARED_METHODS)))
        .filter(method ->
            AnnotatedElementUtils.hasAnnotation(method, Async.class)
                || AnnotatedElementUtils.hasAnnotation(method.getDeclaringClass(), Async.class))
        .toList();
  }

  private void claim(String id, Part part) {
    Class<?> type = typeOf(part.lifecycle);
    String other = owners.put(Part.targetOf(part.lifecycle), id);
    if (AnnotatedResource.isResource(type) && !AnnotatedResource.needsAdapter(type)) {
      other = AnnotatedResource.idOf(type);
    }
    if (other != null) {
      throw new IllegalArgumentException(
          part.name + " belongs to the resource " + other + " already: name it only once");
    }
    part.requireIdle();
    if (!(part instanceof ListenerPart listener) || listener.isEndpoint()) {
      startedWithTheContext.add(part.name);
    }
  }

  /** Returns whether the stop of a bean may stop a part. */
  boolean stopsAPart(Object bean) {
    return owners.containsKey(Part.targetOf(bean))
        || libraries.stream().anyMatch(library -> library.registry().isInstance(bean));
  }
}
